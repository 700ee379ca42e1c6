package io.faultline.ui.course.roster;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.account.person.Role;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.Identity;
import io.faultline.course.classes.Member;
import io.faultline.course.membership.LearnerStatus;
import io.faultline.course.membership.LearnerWork;
import io.faultline.course.membership.MergePreview;
import io.faultline.course.membership.MergeRequest;
import io.faultline.course.membership.RosterMember;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MergePreviewPaneTest {

    @Test
    void conflictsAndGradesAreSpelledOut() {
        RosterMember kept = row(1, "Zoë", new Identity("007", "", "", "A", ""), LearnerStatus.NOT_SIGNED_IN);
        RosterMember merged = row(2, "Zoe L", new Identity("8", "", "", "A", ""), LearnerStatus.HAS_PHRASE);
        var preview = new MergePreview(
                new MergeRequest(
                        new ClassId(1), kept.person().id(), merged.person().id(), false),
                kept,
                merged,
                new LearnerWork(1, 0, 2, 0),
                List.of(new MergePreview.Records("Exceptions", 0, 1, List.of("Exam"))),
                kept.member().identity(),
                List.of(new MergePreview.AssignmentEffect("Exam", 50, result(1, 20), result(1, 45), result(2, 20), 1)));

        assertThat(new MergePreviewPane(preview).getElement().getTextRecursively())
                .contains(
                        "1 assignment attempt, 2 practice attempts and 0 workshops move to Zoë.",
                        "Exceptions: 0 moved, 1 dropped because Zoë already has one for Exam.",
                        "Not kept, because they differ: ID number 8.",
                        "Zoë has not signed in yet",
                        "1 attempt is beyond the limit and will be overridden with 0 points.")
                .containsSubsequence("After the merge", "20 of 50", "45 of 50", "20 of 50", "2 attempts");
    }

    private static MergePreview.Result result(int attempts, int points) {
        return new MergePreview.Result(attempts, Optional.of(BigDecimal.valueOf(points)));
    }

    private static RosterMember row(long id, String name, Identity identity, LearnerStatus status) {
        var person = new Person(new PersonId(id), name, Role.LEARNER);
        return new RosterMember(new Member(person, Instant.EPOCH, identity, Optional.empty()), status);
    }
}
