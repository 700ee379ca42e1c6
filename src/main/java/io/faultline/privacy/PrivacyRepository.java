package io.faultline.privacy;

import io.faultline.account.person.PersonId;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.CourseId;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Finds, counts and hides learners and classes.
@Component
final class PrivacyRepository {

    private static final String ATTEMPTS = "attempt_id in (select id from attempt where owner_id in (:ids))";

    /// A learner of a class, who may be hidden.
    record Learner(PersonId id, String name, boolean withdrawn, boolean hidden) {}

    private final JdbcClient sql;

    PrivacyRepository(JdbcClient sql) {
        this.sql = sql;
    }

    Optional<Learner> findLearner(ClassId classId, PersonId id) {
        return sql.sql("""
                        select p.name, e.left_at, e.deleted_at from enrolment e join person p on p.id = e.person_id
                        where e.class_id = ? and e.person_id = ? and p.role = 'LEARNER' and e.merged_into is null""")
                .params(classId.value(), id.value())
                .query((row, _) -> new Learner(
                        id,
                        row.getString("name"),
                        row.getObject("left_at") != null,
                        row.getObject("deleted_at") != null))
                .optional();
    }

    /// Returns all learner accounts of a class, including withdrawn and hidden ones.
    Set<PersonId> learnersOf(CourseClass courseClass) {
        return sql.sql("select id from person where scope = ? and role = 'LEARNER' order by id")
                .param(courseClass.scope().value())
                .query((row, _) -> new PersonId(row.getLong("id")))
                .set();
    }

    /// Returns a learner's account and those that were merged into it, directly or through others.
    Set<PersonId> accountsOf(PersonId learner) {
        var accounts = new LinkedHashSet<PersonId>();
        Set<PersonId> found = Set.of(learner);
        while (accounts.addAll(found)) {
            found = numbers("select person_id from enrolment where merged_into in (:ids)", found).stream()
                    .map(PersonId::new)
                    .collect(Collectors.toSet());
        }
        return accounts;
    }

    Optional<Long> findAction(String kind, long subjectId) {
        return sql.sql("select id from undoable_action where kind = ? and subject_id = ?")
                .params(kind, subjectId)
                .query(Long.class)
                .optional();
    }

    void hideLearner(PersonId id, Instant now) {
        sql.sql("update enrolment set deleted_at = :now, left_at = coalesce(left_at, :now) where person_id = :id")
                .param("now", now.atOffset(ZoneOffset.UTC))
                .param("id", id.value())
                .update();
    }

    void restoreLearner(PersonId id, boolean withdrawn) {
        sql.sql("update enrolment set deleted_at = null" + (withdrawn ? "" : ", left_at = null")
                        + " where person_id = ?")
                .param(id.value())
                .update();
    }

    /// Hides a class under another name, so that a new class can have its name at once.
    ///
    /// @return false if it is hidden already, or no longer archived
    boolean hideClass(CourseClass courseClass, Instant now) {
        return sql.sql("""
                                update course_class set deleted_at = ?, name = ?
                                where id = ? and deleted_at is null and archived_at is not null""")
                        .params(
                                now.atOffset(ZoneOffset.UTC),
                                courseClass.name() + " (deleted, "
                                        + courseClass.code().printed() + ")",
                                courseClass.id().value())
                        .update()
                > 0;
    }

    boolean isClassNameUsed(CourseId course, String name) {
        return sql.sql("select count(*) from course_class where course_id = ? and name = ?")
                        .params(course.value(), name)
                        .query(Long.class)
                        .single()
                > 0;
    }

    void restoreClass(ClassId id, String name) {
        sql.sql("update course_class set deleted_at = null, name = ? where id = ?")
                .params(name, id.value())
                .update();
    }

    long countAssignments(ClassId id) {
        return sql.sql("select count(*) from assignment where class_id = ? and exam_id is null")
                .param(id.value())
                .query(Long.class)
                .single();
    }

    /// Counts the data of learners.
    ///
    /// @param learners how many people the accounts stand for
    DataCounts count(long learners, Set<PersonId> accounts) {
        return new DataCounts(
                learners,
                count("attempt where owner_id in (:ids)", accounts),
                count("attempt_typed where " + ATTEMPTS, accounts),
                count("manual_mark where " + ATTEMPTS, accounts)
                        + count("grade_override where " + ATTEMPTS, accounts)
                        + count("grade_award where learner_id in (:ids)", accounts),
                count("assignment_allowance where learner_id in (:ids)", accounts),
                count("workshop where owner_id in (:ids)", accounts),
                count("external_identity where person_id in (:ids)", accounts),
                count("audit_entry where learner_id in (:ids)", accounts),
                count("announcement where learner_id in (:ids)", accounts)
                        + count("help_request where learner_id in (:ids)", accounts));
    }

    private long count(String rows, Set<PersonId> people) {
        return numbers("select count(*) from " + rows, people).stream()
                .findFirst()
                .orElse(0L);
    }

    /// Returns the titles of the assignments whose grades are not released and in which the people have a result.
    List<String> unreleased(Set<PersonId> people) {
        return sql.sql("""
                        select title from assignment where released_at is null and id in (
                            select assignment_id from assigned_attempt where learner_id in (:ids)
                            union select assignment_id from grade_award where learner_id in (:ids))
                        order by id""")
                .param("ids", values(people))
                .query((row, _) -> row.getString("title"))
                .list();
    }

    List<Long> attemptsOf(Set<PersonId> people) {
        return numbers("select id from attempt where owner_id in (:ids) order by id", people);
    }

    List<Long> workshopsOf(Set<PersonId> people) {
        return numbers("select id from workshop where owner_id in (:ids) order by id", people);
    }

    private List<Long> numbers(String query, Set<PersonId> people) {
        return people.isEmpty()
                ? List.of()
                : sql.sql(query)
                        .param("ids", values(people))
                        .query((row, _) -> row.getLong(1))
                        .list();
    }

    static List<Long> values(Set<PersonId> people) {
        return people.stream().map(PersonId::value).sorted().toList();
    }
}
