package io.faultline.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.assignments.AssignmentResult;
import io.faultline.course.assignments.Dates;
import io.faultline.course.audit.AuditEntry;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.CourseClass;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.security.access.AccessDeniedException;

/// Extensions for many learners, weights and copies.
@Tag("database")
@Tag("long")
class AssignmentChangesTest {

    private final CourseRoom room = new CourseRoom().started();
    private final Assignments assignments = room.assignments;
    private final Extensions extensions = room.get(Extensions.class);
    private final Assignment assignment = room.assign(room.plan());
    private final AssignmentId id = assignment.id();

    @AfterEach
    void signOut() {
        room.accounts.actAsNobody();
    }

    @Test
    void aFullClassGetsAnExtensionWithAnAuditEntryEach() {
        List<PersonId> learners = enroll(CourseClass.MOST_MEMBERS);
        assertThat(extensions.grant(
                        id,
                        learners.stream().map(learner -> extra(learner, 4320)).toList()))
                .isEmpty();
        assertThat(assignments.allowances(id)).hasSize(1_000).allMatch(one -> one.extraMinutes() == 4320);
        assertThat(room.audited(AuditKind.ALLOWANCE_GIVEN)
                        .map(entry -> entry.about().learner().orElseThrow()))
                .containsExactlyElementsOf(learners);

        extensions.remove(id, Set.copyOf(learners.subList(1, 1_000)));
        assertThat(assignments.allowances(id)).containsExactly(extra(learners.getFirst(), 4320));
        assertThat(room.audited(AuditKind.ALLOWANCE_TAKEN_BACK)).hasSize(999);
    }

    @Test
    void aSecondExtensionReplacesTheFirstOfThatLearnerOnly() {
        List<PersonId> learners = enroll(2);
        Allowance kept = extra(learners.getLast(), 60);
        Allowance longer = extra(learners.getFirst(), 120);
        assertThat(extensions.grant(id, List.of(extra(learners.getFirst(), 60), kept)))
                .isEmpty();

        assertThat(extensions.grant(id, List.of(longer))).isEmpty();

        assertThat(assignments.allowances(id)).containsExactlyInAnyOrder(longer, kept);
    }

    @Test
    void oneInvalidExtensionRefusesAll() {
        List<PersonId> learners = enroll(2);
        Allowance valid = extra(learners.getFirst(), 60);
        assertThat(extensions.grant(id, List.of(valid, extra(learners.getLast(), -1))))
                .isPresent();
        assertThat(extensions.grant(id, List.of(valid, valid))).isPresent();
        assertThat(extensions.grant(id, List.of())).contains("Select at least one learner.");
        assertThatThrownBy(() -> extensions.grant(id, List.of(valid, extra(new PersonId(9_999), 60))))
                .isInstanceOf(AccessDeniedException.class);
        assertThat(assignments.allowances(id)).isEmpty();
        assertThat(room.audited(AuditKind.ALLOWANCE_GIVEN)).isEmpty();
    }

    @Test
    void weightsChangeTogetherAndOnlyChangesAreAudited() {
        AssignmentId other = room.assign(room.plan()).id();
        ClassId classId = assignment.classId();
        BigDecimal weight = new BigDecimal("2.5");
        assertThat(assignments.changeWeights(classId, Map.of(id, weight, other, new BigDecimal("-1"))))
                .isPresent();
        assertThat(assignments.changeWeights(classId, Map.of(id, new BigDecimal("0.0004"))))
                .isPresent();
        assertThat(assignments.changeWeights(classId, Map.of(id, weight, new AssignmentId(99), weight)))
                .isPresent();
        assertThat(assignments.find(id).weight()).isEqualByComparingTo("1");

        assertThat(assignments.changeWeights(classId, Map.of(id, weight, other, BigDecimal.ONE)))
                .isEmpty();
        assertThat(assignments.find(id).weight()).isEqualByComparingTo(weight);
        assertThat(room.audited(AuditKind.TERMS_CHANGED).map(AuditEntry::became))
                .containsExactly("weight 2.5");
    }

    @Test
    void aCopyHasTheLabTermsAndWeightButNoReleaseCanvasIdOrExceptions() {
        assignments.changeWeights(assignment.classId(), Map.of(id, BigDecimal.TEN));
        assignments.linkCanvas(id, "4711");
        room.get(Extensions.class).grant(id, List.of(extra(enroll(1).getFirst(), 60)));
        room.gradebook.release(id);
        Dates dates = Dates.from(room.accounts.clock.instant().plus(Duration.ofDays(7)));

        Assignment copy = ((AssignmentResult.Done) assignments.duplicate(id, " Resit ", dates)).assignment();
        assertThat(copy)
                .isEqualTo(new Assignment(
                        copy.id(),
                        assignment.classId(),
                        "Resit",
                        assignment.lab(),
                        assignment.mode(),
                        dates,
                        assignment.attempts(),
                        assignment.late(),
                        assignment.seeds(),
                        assignments.find(id).weight(),
                        "",
                        Optional.empty()));
        assertThat(assignments.allowances(copy.id())).isEmpty();
        assertThat(assignments.duplicate(id, "t".repeat(121), dates)).isInstanceOf(AssignmentResult.Refused.class);
    }

    private List<PersonId> enroll(int count) {
        String[] names = IntStream.range(0, count).mapToObj(i -> "Learner " + i).toArray(String[]::new);
        return room.learners(names).stream().map(Person::id).toList();
    }

    private static Allowance extra(PersonId learner, int minutes) {
        return new Allowance(learner, minutes, Optional.empty(), "Power outage.");
    }
}
