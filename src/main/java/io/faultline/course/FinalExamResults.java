package io.faultline.course;

import io.faultline.account.CurrentPerson;
import io.faultline.account.access.ForInstructors;
import io.faultline.account.access.ForSignedIn;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.course.access.ClassRoll;
import io.faultline.course.access.Teaching;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.Member;
import io.faultline.course.exams.ExamPolicy;
import io.faultline.course.grades.FinalExamResult;
import io.faultline.course.grades.FinalExamScoring;
import io.faultline.course.grades.GradeRow;
import io.faultline.course.grades.LearnerGrade;
import io.faultline.course.grades.LearnerOrder;
import io.faultline.course.incidents.IncidentResults;
import io.faultline.course.results.SubjectEvidence;
import io.faultline.course.store.AssignmentTables;
import io.faultline.course.store.CourseTables;
import io.faultline.workbench.library.Labs;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Restrictions;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.springframework.stereotype.Service;

/// Gives the grade of a final exam with its parts, and sorts their evidence by subject.
@NullMarked
@Service
public class FinalExamResults {

    private final Teaching teaching;
    private final CourseTables classes;
    private final AssignmentTables assignments;
    private final GradeMatrices matrices;
    private final ClassRoll roll;
    private final IncidentResults incidents;
    private final ExamPolicy exams;
    private final Labs labs;
    private final CurrentPerson current;

    FinalExamResults(
            Teaching teaching,
            CourseTables classes,
            AssignmentTables assignments,
            GradeMatrices matrices,
            ClassRoll roll,
            IncidentResults incidents,
            ExamPolicy exams,
            Labs labs,
            CurrentPerson current) {
        this.teaching = teaching;
        this.classes = classes;
        this.assignments = assignments;
        this.matrices = matrices;
        this.roll = roll;
        this.incidents = incidents;
        this.exams = exams;
        this.labs = labs;
        this.current = current;
    }

    /// Returns the results of the enrolled learners in surname order.
    @ForInstructors
    public List<FinalExamResult> of(AssignmentId id) {
        Assignment exam = ownExam(id);
        List<Member> enrolled =
                roll.of(exam.classId()).stream().filter(Member::isIn).toList();
        return calculate(
                teaching.own(exam.classId(), ClassPermission.VIEW),
                exam,
                LearnerOrder.SURNAME.sort(enrolled, Member::sortName));
    }

    /// Returns the result of one learner, who may have left the class.
    @ForInstructors
    public FinalExamResult of(AssignmentId id, PersonId learner) {
        Assignment exam = ownExam(id);
        Member member = roll.find(exam.classId(), learner).orElseThrow(() -> Teaching.noSuch("learner"));
        return calculate(teaching.own(exam.classId(), ClassPermission.VIEW), exam, List.of(member))
                .getFirst();
    }

    /// Returns the caller's released results, unless an exam closes them.
    @ForSignedIn
    public List<FinalExamResult> mine() {
        Person learner = current.require();
        Restrictions restrictions = exams.restrictionsOf(learner.id());
        return classes.classesWith(learner.id()).stream()
                .flatMap(courseClass -> assignments.of(courseClass.id()).stream()
                        .filter(exam -> exam.isFinalExam() && exam.isReleased())
                        .filter(exam -> assignments.partsOf(exam).stream()
                                .allMatch(part ->
                                        restrictions.duringExam(part.lab().id()).isEmpty()))
                        .flatMap(exam ->
                                calculate(courseClass, exam, List.of(new Member(learner, Instant.EPOCH))).stream()))
                .toList();
    }

    private Assignment ownExam(AssignmentId id) {
        return Optional.of(teaching.ownWhole(id, ClassPermission.VIEW).assignment())
                .filter(Assignment::isFinalExam)
                .orElseThrow(() -> Teaching.noSuch("final exam"));
    }

    private List<FinalExamResult> calculate(CourseClass courseClass, Assignment exam, List<Member> members) {
        List<Assignment> parts = assignments.partsOf(exam);
        List<LearnerGrade> grades = matrices.calculate(courseClass, exam, members);
        List<AttemptId> counted = grades.stream()
                .flatMap(grade -> grade.parts().stream())
                .flatMap(part -> attemptOf(part).stream())
                .toList();
        var evidence = new SubjectEvidence(labs.course(), incidents.findForStaff(counted, _ -> true));
        return grades.stream()
                .map(grade -> describe(exam, parts, grade, evidence))
                .toList();
    }

    private static boolean isOverridden(GradeRow row) {
        return row.award().isPresent()
                || row.counting().filter(one -> one.sheet().isOverridden()).isPresent();
    }

    private static FinalExamResult describe(
            Assignment exam, List<Assignment> parts, LearnerGrade grade, SubjectEvidence evidence) {
        List<LearnerGrade> own = grade.parts();
        return new FinalExamResult(
                exam,
                grade.row().learner(),
                IntStream.range(0, parts.size())
                        .mapToObj(i -> new FinalExamResult.Part(
                                parts.get(i),
                                own.get(i).cell(),
                                attemptOf(own.get(i)),
                                isOverridden(own.get(i).row())))
                        .toList(),
                grade.cell(),
                grade.cell()
                        .points()
                        .flatMap(points -> Optional.of(FinalExamScoring.total(parts, own, 2))
                                .filter(total -> total.compareTo(points) > 0)),
                evidence.of(own.stream()
                        .flatMap(part -> part.row().counting().stream())
                        .toList()),
                IntStream.range(0, parts.size())
                        .boxed()
                        .flatMap(i -> own.get(i).row().counting().stream()
                                .flatMap(SubjectEvidence::harmOf)
                                .map(text -> parts.get(i).title() + ". " + text))
                        .toList());
    }

    private static Optional<AttemptId> attemptOf(LearnerGrade grade) {
        return grade.row().counting().map(counting -> counting.attempt().id());
    }
}
