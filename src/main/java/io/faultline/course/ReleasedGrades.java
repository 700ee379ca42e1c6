package io.faultline.course;

import io.faultline.account.Person;
import io.faultline.account.PersonId;
import io.faultline.account.Role;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.Member;
import io.faultline.course.store.AssignmentTables;
import io.faultline.course.store.AwardTable;
import io.faultline.course.store.CourseTables;
import io.faultline.course.store.EnrolmentTable;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Reads the released grades of a class for a background job, on whose thread nobody is signed in.
@Component
public final class ReleasedGrades {

    /// The grade of an enrolled learner; the points are empty while there is none.
    public record Grade(AssignmentId assignment, PersonId learner, Optional<BigDecimal> points, int possible) {}

    private final JdbcClient sql;
    private final CourseTables classes;
    private final AssignmentTables assignments;
    private final EnrolmentTable enrollments;
    private final Grades grades;
    private final AwardTable awards;

    ReleasedGrades(
            JdbcClient sql,
            CourseTables classes,
            AssignmentTables assignments,
            EnrolmentTable enrollments,
            Grades grades,
            AwardTable awards) {
        this.sql = sql;
        this.classes = classes;
        this.assignments = assignments;
        this.enrollments = enrollments;
        this.grades = grades;
        this.awards = awards;
    }

    /// Returns the grades of all enrolled learners at all released assignments; none for a deleted class.
    public List<Grade> findByClass(ClassId id) {
        if (classes.findClass(id).isEmpty()) {
            return List.of();
        }
        // ClassRoll gives names only to instructors, and none are needed here.
        List<Member> enrolled = enrollments.places(id).stream()
                .filter(place -> place.leftAt().isEmpty())
                .map(place -> new Member(new Person(place.person(), "", Role.LEARNER), place.since()))
                .toList();
        return assignments.of(id).stream()
                .filter(Assignment::isReleased)
                .flatMap(assignment -> gradesAt(assignment, enrolled))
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

    /// Returns a value that changes whenever the result of [#findByClass] may have changed.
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

    private Stream<Grade> gradesAt(Assignment assignment, List<Member> enrolled) {
        return GradeRows.of(assignment, enrolled, grades.of(assignment), awards.of(assignment.id())).stream()
                .map(row -> new Grade(assignment.id(), row.learner().person().id(), row.points(), row.possible()));
    }
}
