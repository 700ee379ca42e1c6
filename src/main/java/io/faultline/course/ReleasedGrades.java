package io.faultline.course;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.Member;
import io.faultline.course.grades.GradeCell;
import io.faultline.course.grades.LearnerGrade;
import io.faultline.course.store.AssignmentTables;
import io.faultline.course.store.CourseTables;
import io.faultline.course.store.EnrolmentTable;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Reads the released grades of a class for a background job, on whose thread nobody is signed in.
@Component
public final class ReleasedGrades {

    /// The grade of an enrolled learner.
    ///
    /// @param submittedAt when the work that counts was submitted; empty without such work
    /// @param parts the grades of the parts of a final exam, and otherwise none
    public record Grade(
            Assignment assignment,
            PersonId learner,
            GradeCell cell,
            Optional<Instant> submittedAt,
            List<Grade> parts) {}

    private static final Duration DEADLINE_CHECK_INTERVAL = Duration.ofMinutes(5);

    private final JdbcClient sql;
    private final CourseTables classes;
    private final AssignmentTables assignments;
    private final EnrolmentTable enrollments;
    private final GradeMatrices matrices;
    private final InstantSource clock;

    ReleasedGrades(
            JdbcClient sql,
            CourseTables classes,
            AssignmentTables assignments,
            EnrolmentTable enrollments,
            GradeMatrices matrices,
            InstantSource clock) {
        this.sql = sql;
        this.classes = classes;
        this.assignments = assignments;
        this.enrollments = enrollments;
        this.matrices = matrices;
        this.clock = clock;
    }

    /// Returns the grades of all enrolled learners at all released assignments; none for a deleted class.
    public List<Grade> findByClass(ClassId id) {
        Optional<CourseClass> courseClass = classes.findClass(id);
        if (courseClass.isEmpty()) {
            return List.of();
        }
        // ClassRoll gives names only to instructors, and none are needed here.
        List<Member> enrolled = enrollments.places(id).stream()
                .filter(place -> place.leftAt().isEmpty())
                .map(place -> GradeMatrices.unnamed(place.person()))
                .toList();
        return assignments.of(id).stream()
                .filter(Assignment::isReleased)
                .flatMap(assignment -> gradesAt(courseClass.get(), assignment, enrolled))
                .toList();
    }

    /// Returns whether [#findByClass] would include this grade now.
    public boolean isReleased(AssignmentId assignment, PersonId learner) {
        return sql.sql("""
                select 1 from assignment a
                join course_class c on c.id = a.class_id
                join enrolment e on e.class_id = a.class_id
                where a.id = ? and e.person_id = ? and a.released_at is not null and a.removed_at is null
                    and c.deleted_at is null and e.left_at is null""")
                .params(assignment.value(), learner.value())
                .query(Integer.class)
                .optional()
                .isPresent();
    }

    /// Returns a value that changes whenever the result of [#findByClass] may have changed, except by a deadline.
    ///
    /// Whatever a person does to a grade is in the audit log. Submissions are not, so they are counted.
    public String revision(ClassId id) {
        String audited = sql.sql("""
                select (select max(seq) from audit_entry where class_id = c.id) as of_class,
                    (select max(seq) from audit_entry where class_id is null and course_id = c.course_id) as of_course
                from course_class c where c.id = ?""")
                .param(id.value())
                .query((row, _) -> row.getLong("of_class") + "/" + row.getLong("of_course"))
                .optional()
                .orElse("deleted");
        String submitted = sql.sql("""
                select count(*) as attempts, sum(s.earned) as earned from course_class c
                join assignment a on a.class_id = c.id
                join assigned_attempt g on g.assignment_id = a.id
                join attempt t on t.id = g.attempt_id
                left join attempt_sheet s on s.attempt_id = t.id
                where c.id = ? and c.archived_at is null and a.released_at is not null
                    and t.handed_in_at is not null""")
                .param(id.value())
                .query((row, _) -> row.getLong("attempts") + "/" + row.getLong("earned"))
                .single();
        return audited + "/" + submitted;
    }

    /// Returns a [#revision] that also changes every five minutes while the class is open, because nothing is
    /// stored when a deadline passes and work becomes missing.
    public String revisionWithDeadlines(ClassId id) {
        boolean open = classes.findClass(id).filter(CourseClass::isOpen).isPresent();
        return revision(id) + (open ? "/" + (clock.millis() / DEADLINE_CHECK_INTERVAL.toMillis()) : "");
    }

    private Stream<Grade> gradesAt(CourseClass courseClass, Assignment assignment, List<Member> enrolled) {
        List<Assignment> parts = assignments.partsOf(assignment);
        return matrices.calculate(courseClass, assignment, enrolled).stream()
                .map(grade -> toGrade(assignment, grade, parts));
    }

    private static Grade toGrade(Assignment assignment, LearnerGrade grade, List<Assignment> parts) {
        return new Grade(
                assignment,
                grade.learner(),
                grade.cell(),
                grade.submittedAt(),
                IntStream.range(0, grade.parts().size())
                        .mapToObj(i -> toGrade(parts.get(i), grade.parts().get(i), List.of()))
                        .toList());
    }
}
