package io.faultline.ui.course.roster;

import com.vaadin.flow.spring.annotation.SpringComponent;
import io.faultline.account.person.Person;
import io.faultline.course.RosterMerges;
import io.faultline.course.administration.Courses;
import io.faultline.course.administration.Undo;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.enrollment.RosterMembers;
import io.faultline.course.enrollment.Rosters;
import io.faultline.course.membership.LearnerStatus;
import io.faultline.course.membership.LearnerWork;
import io.faultline.course.membership.RosterChange;
import io.faultline.course.membership.RosterMember;
import io.faultline.course.roster.RosterResult.NewLearner;
import io.faultline.ui.course.Count;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.Question;
import io.faultline.ui.course.Said;
import io.faultline.ui.course.UndoNotice;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// What an instructor can do to the rows of a roster. Each action asks first.
final class RosterActions {

    /// The services behind the actions.
    @SpringComponent
    record Services(Courses courses, Rosters rosters, RosterMembers members, RosterMerges merges, Undo undo) {}

    private final Services services;
    private final CourseClass in;
    private final Consumer<List<NewLearner>> showCodes;

    RosterActions(Services services, CourseClass in, Consumer<List<NewLearner>> showCodes) {
        this.services = services;
        this.in = in;
        this.showCodes = showCodes;
    }

    void add() {
        new AddLearnerDialog(services.rosters(), in, showCodes).open();
    }

    void rename(RosterMember row) {
        new NameCorrection(services.courses(), in, row.person()).open();
    }

    void issueCode(RosterMember row) {
        String effect = row.status() == LearnerStatus.NOT_SIGNED_IN
                ? "The earlier code will stop working."
                : "The learner is signed out, and their recovery phrase will stop working. They get a new phrase "
                        + "when they use the code.";
        new Question(
                        "Issue a new sign-in code for " + row.person().name() + "?",
                        effect + " The code is shown only once.",
                        "Cancel",
                        "Issue code",
                        () -> showCodes.accept(List.of(services.members()
                                .issueCode(in.id(), row.person().id()))))
                .open();
    }

    void issueUnusedCodes(long count) {
        new Question(
                        "Issue new sign-in codes for " + Count.learners(count) + "?",
                        "Everyone who has not signed in yet gets a new code, and their earlier codes stop working.",
                        "Cancel",
                        "Issue codes",
                        () -> showCodes.accept(services.members().issueUnusedCodes(in.id())))
                .open();
    }

    void merge(RosterMember row) {
        List<RosterMember> candidates = services.members().list(in.id()).stream()
                .filter(other -> other.member().isIn()
                        && !other.person().id().equals(row.person().id()))
                .sorted(Comparator.comparing(other -> other.person().name(), String.CASE_INSENSITIVE_ORDER))
                .toList();
        if (candidates.isEmpty()) {
            Said.done("There is no other enrolled learner to merge into.");
        } else {
            new MergeDialog(services.merges(), services.undo(), in, row, candidates).open();
        }
    }

    void remove(RosterMember row) {
        Person learner = row.person();
        LearnerWork work = services.members().countWork(in.id(), learner.id());
        CourseClass now = services.courses().access(in.id()).courseClass();
        String rejoin = now.rosterOnly() || !now.isOpen()
                ? ""
                : "Anyone with the class code can still join under another name. ";
        new Question(
                        "Remove " + learner.name() + " from the class?",
                        "The learner is signed out and can no longer sign in. Their work is kept: "
                                + WorkSummary.of(work) + ". You can re-enroll them later. " + rejoin + UndoNotice.HINT,
                        "Cancel",
                        "Remove learner",
                        () -> remove(learner))
                .open();
    }

    private void remove(Person learner) {
        RosterChange change = services.members().remove(in.id(), learner.id());
        Desk.again();
        switch (change) {
            case RosterChange.Done(long id) -> UndoNotice.show(services.undo(), id, learner.name() + " was removed.");
            case RosterChange.Refused(var reason) -> Said.done(reason);
        }
    }

    void reenroll(RosterMember row) {
        Optional<String> refusal =
                services.members().reenroll(in.id(), row.person().id());
        Desk.again();
        Said.done(refusal.orElse(row.person().name() + " was re-enrolled."));
    }
}
