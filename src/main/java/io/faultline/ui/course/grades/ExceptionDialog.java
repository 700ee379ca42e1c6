package io.faultline.ui.course.grades;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.classes.Member;
import io.faultline.course.exams.EndingAttempt;
import io.faultline.course.exams.RunningAttempts;
import io.faultline.ui.course.EndingAttemptList;
import io.faultline.ui.course.Said;
import io.faultline.ui.form.FormError;
import io.faultline.ui.form.FormModal;
import io.faultline.ui.form.FormValues;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Grants or removes an exception, for the learner of a row or for several learners.
@NullMarked
final class ExceptionDialog {

    private final AssignmentServices services;
    private final Assignment assignment;
    private final Optional<LearnerTableRow> learner;
    private final LearnerPicker picker;
    private final ExceptionForm form;

    ExceptionDialog(
            AssignmentServices services,
            Assignment assignment,
            List<LearnerTableRow> rows,
            Optional<LearnerTableRow> learner) {
        this.services = services;
        this.assignment = assignment;
        this.learner = learner;
        picker = new LearnerPicker(
                rows.stream().map(LearnerTableRow::member).filter(Member::isIn).toList());
        form = new ExceptionForm(
                assignment, learner.map(List::of).orElse(rows), services.clock().instant());
    }

    void open(Runnable saved) {
        String title = learner.map(row -> "Exception for " + row.line().name()).orElse("Add exception");
        var dialog = new FormModal(title, "Save exception", form.initial(learner), values -> store(values, saved));
        dialog.confirmWith((values, submit) -> EndingAttemptList.confirm(findEnded(values), submit));
        if (learner.isEmpty()) {
            dialog.addComponentAsFirst(picker);
        }
        dialog.open();
    }

    private List<Member> members() {
        return learner.map(row -> List.of(row.member())).orElseGet(picker::selected);
    }

    private List<PersonId> learnerIds() {
        return members().stream().map(member -> member.person().id()).toList();
    }

    private List<EndingAttempt> findEnded(FormValues values) {
        Set<PersonId> learners = Set.copyOf(learnerIds());
        RunningAttempts running = services.running();
        return switch (form.kind(values)) {
            case EXTENSION ->
                running.endedByExtension(
                        assignment.id(),
                        learners,
                        values.find(ExceptionForm.MINUTES).orElse(0));
            case REMOVE_EXTENSION -> running.endedByExtension(assignment.id(), learners, 0);
            case TIME_LIMIT ->
                running.endedByExtraTime(assignment.classId(), learners, values.get(ExceptionForm.PERCENT));
            case MAKE_UP, REVOKE_MAKE_UP -> List.of();
        };
    }

    private List<FormError> store(FormValues values, Runnable saved) {
        Optional<String> problem = save(values, learnerIds());
        if (problem.isEmpty()) {
            Said.done("The exceptions of " + ExceptionWords.who(members()) + " were updated.");
            saved.run();
        }
        return problem.map(FormError::general).stream().toList();
    }

    private Optional<String> save(FormValues values, List<PersonId> learners) {
        if (learners.isEmpty()) {
            return Optional.of("Select at least one learner.");
        }
        AssignmentId id = assignment.id();
        return switch (form.kind(values)) {
            case EXTENSION -> extend(values, learners);
            case TIME_LIMIT ->
                services.exams().setExtraTime(assignment.classId(), learners, values.get(ExceptionForm.PERCENT));
            case MAKE_UP ->
                services.makeUps()
                        .grant(id, learners, values.get(ExceptionForm.HOURS), values.get(ExceptionForm.REASON));
            case REVOKE_MAKE_UP ->
                services.makeUps().revoke(id, learners) > 0
                        ? Optional.empty()
                        : Optional.of("Select a learner whose make-up has not started.");
            case REMOVE_EXTENSION -> {
                services.extensions().remove(id, Set.copyOf(learners));
                yield Optional.empty();
            }
        };
    }

    private Optional<String> extend(FormValues values, List<PersonId> learners) {
        Optional<Integer> minutes = values.find(ExceptionForm.MINUTES);
        Optional<Integer> attempts = values.find(ExceptionForm.ATTEMPTS);
        if (minutes.isEmpty() && attempts.isEmpty()) {
            return Optional.of("Enter extra time, a number of attempts, or both.");
        }
        var allowances = learners.stream()
                .map(id -> new Allowance(id, minutes.orElse(0), attempts, values.get(ExceptionForm.REASON)))
                .toList();
        return services.extensions().grant(assignment.id(), allowances);
    }
}
