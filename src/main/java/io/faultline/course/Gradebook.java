package io.faultline.course;

import static io.faultline.course.classes.ClassPermission.MANAGE;
import static io.faultline.course.classes.ClassPermission.VIEW;

import io.faultline.account.CurrentPerson;
import io.faultline.account.access.ForInstructors;
import io.faultline.account.access.ForSignedIn;
import io.faultline.account.person.PersonId;
import io.faultline.course.access.Audit;
import io.faultline.course.access.Audit.Note;
import io.faultline.course.access.ClassRoll;
import io.faultline.course.access.Reason;
import io.faultline.course.access.Teaching;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.audit.AuditEntry;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditSubject;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.CourseId;
import io.faultline.course.classes.Member;
import io.faultline.course.exams.ExamPolicy;
import io.faultline.course.grades.AttemptGrade;
import io.faultline.course.grades.GradeCell;
import io.faultline.course.grades.GradeMatrix;
import io.faultline.course.grades.GradeRow;
import io.faultline.course.grades.LearnerGrade;
import io.faultline.course.grades.LearnerOrder;
import io.faultline.course.grades.MyGrade;
import io.faultline.course.grades.ReleaseResult;
import io.faultline.course.marks.MarkingQueue;
import io.faultline.course.store.AssignedAttempts;
import io.faultline.course.store.AssignmentTables;
import io.faultline.lab.Mode;
import io.faultline.workbench.library.Labs;
import io.faultline.workbench.model.AttemptId;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Service;

/// What the learners of an assignment are worth, and who may see it when. Nothing here is stored but
/// releases: all figures are worked out from what was done and given.
@Service
public class Gradebook {

    private final Teaching teaching;
    private final Grades grades;
    private final GradeMatrices matrices;
    private final Details details;

    private final AssignmentTables assignments;
    private final AssignedAttempts attempts;
    private final ClassRoll roll;
    private final Labs labs;
    private final ExamPolicy exams;
    private final Audit audit;
    private final CurrentPerson current;
    private final InstantSource clock;

    Gradebook(
            Teaching teaching,
            Grades grades,
            GradeMatrices matrices,
            Details details,
            AssignmentTables assignments,
            AssignedAttempts attempts,
            ClassRoll roll,
            Labs labs,
            ExamPolicy exams,
            Audit audit,
            CurrentPerson current,
            InstantSource clock) {
        this.teaching = teaching;
        this.grades = grades;
        this.matrices = matrices;
        this.details = details;

        this.assignments = assignments;
        this.attempts = attempts;
        this.roll = roll;
        this.labs = labs;
        this.exams = exams;
        this.audit = audit;
        this.current = current;
        this.clock = clock;
    }

    /// Returns the grades and totals of a class for all its assignments, in surname order.
    @ForInstructors
    public GradeMatrix matrix(ClassId id) {
        var matrix = matrices.load(teaching.own(id, VIEW), matrices.columns(id));
        return new GradeMatrix(matrix.columns(), LearnerOrder.SURNAME.sort(matrix.rows(), GradeMatrix.Row::sortName));
    }

    /// A line for everybody in the class, in the order of their names; whoever has left is there as long as
    /// they have something to show.
    @ForInstructors
    public List<GradeRow> rows(AssignmentId id) {
        return learnerGrades(id).stream().map(LearnerGrade::row).toList();
    }

    /// Returns the [#rows] with their statuses, also for a whole final exam.
    @ForInstructors
    public List<LearnerGrade> learnerGrades(AssignmentId id) {
        var assignment = teaching.ownPartOrWhole(id, VIEW).assignment();
        var members = LearnerOrder.SURNAME.sort(roll.of(assignment.classId()), Member::sortName);
        return matrices.calculate(teaching.own(assignment.classId(), VIEW), assignment, members).stream()
                .filter(grade -> grade.status() != GradeCell.Status.WITHDRAWN)
                .toList();
    }

    /// A learner's attempts, in their order.
    @ForInstructors
    public List<AttemptGrade> attempts(AssignmentId id, PersonId learner) {
        return grades.of(teaching.own(id, VIEW).assignment(), learner).stream()
                .map(Grades.Basis::grade)
                .toList();
    }

    /// The sheet of one attempt with every line that can be told apart.
    @ForInstructors
    public AttemptGrade sheet(AttemptId id) {
        var own = teaching.own(id, VIEW);
        return details.of(own.assignment(), grades.of(own.assignment(), own.attempt()))
                .grade();
    }

    /// From now on learners see all of their grades, and why. A final exam is released as a whole.
    @ForInstructors
    public ReleaseResult release(AssignmentId id) {
        var own = teaching.ownWhole(id, MANAGE);
        long waiting = countUnmarked(id);
        return audit.change(own.course(), () -> {
            if (teaching.ownWhole(id, MANAGE).assignment().isReleased()) {
                return new ReleaseResult.Refused("The grades have already been released.");
            }
            markReleased(own.course(), own.assignment(), waiting);
            return new ReleaseResult.Done(assignments.find(id).orElseThrow(), waiting);
        });
    }

    /// Releases several assignments of a class, all or none.
    ///
    /// @return why nothing was released; empty on success
    @ForInstructors
    public Optional<String> releaseAll(ClassId classId, Collection<AssignmentId> ids) {
        var course = teaching.own(classId, MANAGE).course();
        // Counted before the lock, because it calculates every grade.
        Map<AssignmentId, Long> waiting = assignments.of(classId).stream()
                .map(Assignment::id)
                .filter(ids::contains)
                .collect(Collectors.toMap(id -> id, this::countUnmarked));
        return audit.change(course, () -> {
            var named = assignments.of(classId).stream()
                    .filter(one -> ids.contains(one.id()))
                    .toList();
            if (named.size() < Set.copyOf(ids).size()) {
                return Optional.of("Nothing was released, because an assignment is no longer in this class.");
            }
            var refusal = named.stream()
                    .filter(Assignment::isReleased)
                    .findFirst()
                    .map(one -> "Nothing was changed, because “" + one.title() + "” has already been released.");
            if (refusal.isEmpty()) {
                named.forEach(one -> markReleased(course, one, waiting.getOrDefault(one.id(), 0L)));
            }
            return refusal;
        });
    }

    private long countUnmarked(AssignmentId id) {
        return assignments.partsOf(teaching.ownWhole(id, VIEW).assignment()).stream()
                .flatMap(part -> queues(part.id()).stream())
                .mapToLong(MarkingQueue::unmarked)
                .sum();
    }

    private void markReleased(CourseId course, Assignment assignment, long waiting) {
        var note = waiting == 0 ? "" : waiting + " answers unread";
        assignments.release(assignment.id(), Optional.of(clock.instant()));
        audit.append(course, new Note(AuditKind.RELEASED, AuditSubject.of(assignment.id()), "", note, ""));
    }

    /// Learners see again what they saw before the release. Who has seen their grade has seen it.
    @ForInstructors
    public ReleaseResult takeBackRelease(AssignmentId id, String reason) {
        var own = teaching.ownWhole(id, MANAGE);
        var fault = Reason.fault(reason);
        if (fault.isPresent()) {
            return new ReleaseResult.Refused(fault.get());
        }
        return audit.change(own.course(), () -> {
            if (!teaching.ownWhole(id, MANAGE).assignment().isReleased()) {
                return new ReleaseResult.Refused("The grades have not been released.");
            }
            assignments.release(id, Optional.empty());
            var about = AuditSubject.of(own.assignment().id());
            audit.append(own.course(), new Note(AuditKind.RELEASE_TAKEN_BACK, about, "", "", reason));
            return new ReleaseResult.Done(assignments.find(id).orElseThrow(), 0);
        });
    }

    /// The answers that people have to read, question by question, in the order of the lab. A question without a rubric
    /// is listed only if an answer to it could not be graded automatically.
    @ForInstructors
    public List<MarkingQueue> queues(AssignmentId id) {
        var assignment = teaching.own(id, VIEW).assignment();
        var lab = labs.lab(assignment.lab().id(), assignment.lab().hash());
        var members = roll.of(assignment.classId());
        var listed = members.stream().map(member -> member.person().id()).collect(Collectors.toSet());
        var handedIn = grades.of(assignment).stream()
                .filter(basis -> listed.contains(basis.attempt().learner()))
                .filter(basis -> basis.standing().handedIn().isPresent())
                .toList();
        var names = assignment.isReleased() ? members : List.<Member>of();
        return lab.checks().stream()
                .filter(check -> check.question().isPresent())
                .map(check -> MarkingQueues.of(assignment, check, handedIn, names))
                .filter(queue -> !queue.rubric().isEmpty() || !queue.items().isEmpty())
                .toList();
    }

    /// What the caller may see of their own attempt: the machine's judgement once it is handed in, what
    /// people gave once it is released; of an exam nothing before that.
    @ForSignedIn
    public MyGrade mine(AttemptId id) {
        var own = mineOnly(id);
        var assignment = own.assignment();
        if (assignment.mode() == Mode.EXAM && !assignment.isReleased()) {
            return new MyGrade.NotYet("The grades of this exam have not been released yet.");
        }
        var closed = closedByExam(own);
        if (closed.isPresent()) {
            return new MyGrade.NotYet(closed.get());
        }
        var basis = grades.of(assignment, own.attempt());
        if (basis.standing().handedIn().isEmpty() && !assignment.isReleased()) {
            return new MyGrade.NotYet("Your attempt is graded when you submit it.");
        }
        var whole = details.of(assignment, basis);
        if (exams.hasGradedRetry(own.attempt().learner(), assignment.lab().id(), id)) {
            whole = whole.with(whole.automatic().withoutCorrectAnswers());
        }
        return assignment.isReleased()
                ? new MyGrade.Seen(whole.grade(), true)
                : new MyGrade.Seen(whole.withoutPeople().grade(), false);
    }

    /// What was done to the grade of an attempt, and why; the first comes first. Its learner reads it once
    /// the grades are released.
    @ForSignedIn
    public List<AuditEntry> history(AttemptId id) {
        boolean instructor = current.require().isInstructor();
        var own = instructor ? teaching.own(id, VIEW) : mineOnly(id);
        if (!instructor && (!own.assignment().isReleased() || closedByExam(own).isPresent())) {
            return List.of();
        }
        return audit.about(own).stream()
                .filter(entry -> instructor || entry.what().concernsLearner())
                .toList();
    }

    private Optional<String> closedByExam(Teaching.OwnAttempt own) {
        return exams.restrictionsOf(own.attempt().learner())
                .duringExam(own.assignment().lab().id());
    }

    private Teaching.OwnAttempt mineOnly(AttemptId id) {
        var attempt = attempts.find(id)
                .filter(one -> one.learner().equals(current.require().id()))
                .orElseThrow(() -> Teaching.noSuch("attempt"));
        return teaching.of(attempt);
    }
}
