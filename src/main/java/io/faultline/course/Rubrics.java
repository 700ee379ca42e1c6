package io.faultline.course;

import static io.faultline.course.classes.ClassPermission.MANAGE;
import static io.faultline.course.classes.ClassPermission.VIEW;

import io.faultline.account.CurrentPerson;
import io.faultline.account.access.ForInstructors;
import io.faultline.account.access.ForSignedIn;
import io.faultline.course.access.Audit;
import io.faultline.course.access.Audit.Note;
import io.faultline.course.access.Teaching;
import io.faultline.course.assignments.AssignedAttempt;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.assignments.EditedRubrics;
import io.faultline.course.assignments.ManualQuestion;
import io.faultline.course.assignments.QuestionRubric;
import io.faultline.course.assignments.RubricEdit;
import io.faultline.course.assignments.RubricPreview;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditSubject;
import io.faultline.course.classes.CourseId;
import io.faultline.course.store.AssignedAttempts;
import io.faultline.course.store.AssignmentTables;
import io.faultline.course.store.MarkTables;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.lab.RubricItem;
import io.faultline.lab.Step;
import io.faultline.source.ProblemException;
import io.faultline.workbench.library.Labs;
import io.faultline.workbench.model.AttemptId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Service;

/// Edits the rubrics of an assignment. An edit never changes a score: one that selects a changed or removed item
/// keeps its points and is flagged for review until it is saved again.
@Service
public class Rubrics {

    private final Teaching teaching;
    private final AssignmentTables assignments;
    private final AssignedAttempts attempts;
    private final MarkTables marks;
    private final Labs labs;
    private final Audit audit;
    private final CurrentPerson current;

    Rubrics(
            Teaching teaching,
            AssignmentTables assignments,
            AssignedAttempts attempts,
            MarkTables marks,
            Labs labs,
            Audit audit,
            CurrentPerson current) {
        this.teaching = teaching;
        this.assignments = assignments;
        this.attempts = attempts;
        this.marks = marks;
        this.labs = labs;
        this.audit = audit;
        this.current = current;
    }

    /// Returns the manually graded questions in the order of the lab; none if the lab can no longer be read.
    @ForInstructors
    public List<ManualQuestion> questions(AssignmentId id) {
        Assignment assignment = teaching.own(id, VIEW).assignment();
        return readLab(assignment).stream()
                .flatMap(lab -> manualChecks(lab).map(check -> question(assignment, lab, check)))
                .toList();
    }

    private ManualQuestion question(Assignment assignment, Lab lab, Check check) {
        QuestionRubric rubric = assignment.rubrics().of(check);
        long toReview = marks.selectedItems(assignment.id(), check.id()).stream()
                .filter(rubric::needsReview)
                .count();
        String stepTitle = lab.step(check.step()).map(Step::title).orElse("");
        return new ManualQuestion(stepTitle, check, rubric, (int) toReview);
    }

    /// Returns what an edit would do, and changes nothing.
    @ForInstructors
    public RubricPreview preview(AssignmentId id, RubricEdit edit) {
        return previewOf(teaching.own(id, MANAGE).assignment(), edit);
    }

    /// Saves a previewed edit, unless the rubric or the number of affected scores has changed since.
    ///
    /// @return why not; empty on success
    @ForInstructors
    public Optional<String> save(AssignmentId id, RubricPreview.Ready shown) {
        CourseId course = teaching.own(id, MANAGE).course();
        return audit.change(course, () -> {
            Assignment assignment = teaching.own(id, MANAGE).assignment();
            return switch (previewOf(assignment, shown.edit())) {
                case RubricPreview.Refused(var why) -> Optional.of(why);
                case RubricPreview.Ready ready ->
                    ready.before().equals(shown.before()) && ready.flagged() == shown.flagged()
                            ? store(course, assignment, ready)
                            : Optional.of("The rubric or its scores were changed in the meantime. "
                                    + "Save again to see what is affected now.");
            };
        });
    }

    /// Returns the edited rubrics that apply to an attempt. Its learner gets none until the grades are released.
    @ForSignedIn
    public EditedRubrics ofAttempt(AttemptId id) {
        Optional<AssignedAttempt> attempt = attempts.find(id);
        Optional<Assignment> assignment = attempt.flatMap(found -> assignments.find(found.assignment()));
        if (attempt.isEmpty() || assignment.isEmpty()) {
            return EditedRubrics.NONE;
        }
        if (attempt.get().learner().equals(current.require().id())) {
            return assignment.get().isReleased() ? assignment.get().rubrics() : EditedRubrics.NONE;
        }
        return teaching.own(id, VIEW).assignment().rubrics();
    }

    private RubricPreview previewOf(Assignment assignment, RubricEdit edit) {
        Optional<Check> check = manualChecks(assignment).stream()
                .filter(candidate -> candidate.id().equals(edit.check()))
                .findFirst();
        if (check.isEmpty()) {
            return new RubricPreview.Refused("The question was not found, or it is not graded with a rubric.");
        }
        Optional<String> fault = edit.validate(check.get().points());
        if (fault.isPresent()) {
            return new RubricPreview.Refused(fault.get());
        }
        QuestionRubric before = assignment.rubrics().of(check.get());
        QuestionRubric after = before.edit(edit.items(), edit.keepReworded());
        List<String> retiredIds = before.items().stream()
                .filter(after.retired()::contains)
                .map(RubricItem::id)
                .toList();
        List<List<String>> scores = marks.selectedItems(assignment.id(), edit.check());
        long flagged = scores.stream()
                .filter(selected -> !Collections.disjoint(selected, retiredIds))
                .count();
        return new RubricPreview.Ready(
                edit, before, after, before.rewordings(edit.items()), scores.size(), (int) flagged);
    }

    private Optional<String> store(CourseId course, Assignment assignment, RubricPreview.Ready change) {
        if (lines(change.after()).equals(lines(change.before()))) {
            return Optional.empty();
        }
        String check = change.edit().check();
        if (!assignments.changeRubrics(assignment.id(), assignment.rubrics().with(check, change.after()))) {
            return Optional.of("The rubrics of this assignment and their earlier versions are too long to store.");
        }
        var about =
                new AuditSubject(Optional.of(assignment.id()), Optional.empty(), Optional.empty(), Optional.of(check));
        audit.append(
                course, new Note(AuditKind.RUBRIC_CHANGED, about, lines(change.before()), lines(change.after()), ""));
        return Optional.empty();
    }

    private static String lines(QuestionRubric rubric) {
        return rubric.items().stream().map(RubricItem::line).collect(Collectors.joining("; "));
    }

    private List<Check> manualChecks(Assignment assignment) {
        return readLab(assignment).stream().flatMap(Rubrics::manualChecks).toList();
    }

    private static Stream<Check> manualChecks(Lab lab) {
        return lab.checks().stream().filter(check -> !check.rubric().isEmpty());
    }

    private Optional<Lab> readLab(Assignment assignment) {
        try {
            return Optional.of(labs.lab(assignment.lab().id(), assignment.lab().hash()));
        } catch (ProblemException unreadable) {
            return Optional.empty();
        }
    }
}
