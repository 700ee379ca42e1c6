package io.faultline.lti;

import io.faultline.account.person.PersonId;
import io.faultline.course.classes.ClassId;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// The tables `lti_course` and `lti_staff`.
@Component
final class CourseLinkRepository {

    private final JdbcClient sql;
    private final PlatformRepository platforms;

    CourseLinkRepository(JdbcClient sql, PlatformRepository platforms) {
        this.sql = sql;
        this.platforms = platforms;
    }

    List<CourseLink> findByPlatform(long platformId) {
        return sql.sql("select * from lti_course where platform_id = ? order by id")
                .param(platformId)
                .query(CourseLinkRepository::link)
                .list();
    }

    Optional<CourseLink> findByClass(ClassId id) {
        return sql.sql("select * from lti_course where class_id = ?")
                .param(id.value())
                .query(CourseLinkRepository::link)
                .optional();
    }

    Optional<CourseLink> findByCourse(PlatformCourse course) {
        return sql.sql("select * from lti_course where platform_id = ? and deployment_id = ? and context_id = ?")
                .params(course.platformId(), course.deploymentId(), course.contextId())
                .query(CourseLinkRepository::link)
                .optional();
    }

    /// Links a course and a class, in a transaction that holds the lock of the class's course.
    ///
    /// @throws LtiException if the platform has been removed, or one of them is linked already
    CourseLink insert(ClassId classId, PlatformCourse course) {
        if (platforms.lock(course.platformId()).isEmpty()) {
            throw new LtiException("The learning platform has been removed.");
        }
        if (findByCourse(course).isPresent() || findByClass(classId).isPresent()) {
            throw new LtiException("The course or the class has been linked in the meantime.");
        }
        sql.sql("""
                insert into lti_course (platform_id, deployment_id, context_id, class_id, title, members_url,
                    line_items_url, grade_scopes)
                values (?, ?, ?, ?, ?, ?, ?, ?)""")
                .params(course.platformId(), course.deploymentId(), course.contextId(), classId.value())
                .params(details(course))
                .update();
        return findByClass(classId).orElseThrow();
    }

    void update(long id, PlatformCourse course) {
        sql.sql("update lti_course set title = ?, members_url = ?, line_items_url = ?, grade_scopes = ? where id = ?")
                .params(details(course))
                .param(id)
                .update();
    }

    void delete(long id) {
        sql.sql("delete from lti_course where id = ?").param(id).update();
    }

    /// Locks a link until the transaction ends, and returns whether it still exists.
    boolean lock(long id) {
        return sql.sql("select id from lti_course where id = ? for update")
                .param(id)
                .query(Long.class)
                .optional()
                .isPresent();
    }

    Optional<String> findGradeRevision(long id) {
        return sql.sql("select grade_revision from lti_course where id = ?")
                .param(id)
                .query(String.class)
                .optional();
    }

    void setGradeRevision(long id, String revision) {
        sql.sql("update lti_course set grade_revision = ? where id = ?")
                .params(revision, id)
                .update();
    }

    /// Gives a course the weights of its class, and returns whether it did not have them.
    boolean switchToWeights(long id) {
        return sql.sql("update lti_course set weighted = true, column_revision = '' where id = ? and not weighted")
                        .param(id)
                        .update()
                > 0;
    }

    /// Restores the settings of a course that had not been switched.
    void setUnweighted(long id, boolean sendsZeros) {
        sql.sql("update lti_course set weighted = false, send_zeros = ? where id = ?")
                .params(sendsZeros, id)
                .update();
    }

    /// Stores what the columns are compared with, and returns whether that has changed. An empty text makes them due.
    boolean setColumnRevision(long id, String revision) {
        return sql.sql("update lti_course set column_revision = ? where id = ? and column_revision <> ?")
                        .params(revision, id, revision)
                        .update()
                > 0;
    }

    /// Returns whether a retry or a change of columns has made the comparison due.
    boolean isColumnCheckRequested(long id) {
        return sql.sql("select count(*) from lti_course where id = ? and column_revision = ''")
                        .param(id)
                        .query(Long.class)
                        .single()
                > 0;
    }

    /// Returns why the last update of the columns failed, or an empty text.
    String findColumnProblem(long id) {
        return sql.sql("select column_problem from lti_course where id = ?")
                .param(id)
                .query(String.class)
                .optional()
                .orElse("");
    }

    void setColumnProblem(long id, String problem) {
        sql.sql("update lti_course set column_problem = ? where id = ? and column_problem <> ?")
                .params(problem, id, problem)
                .update();
    }

    void setRosterSyncedAt(long id, Instant time) {
        sql.sql("update lti_course set roster_synced_at = ? where id = ?")
                .params(time.atOffset(ZoneOffset.UTC), id)
                .update();
    }

    /// Returns the role with which a member of the staff last opened a class from a platform.
    Optional<PlatformRole> findStaffRole(ClassId classId, PersonId person) {
        return sql.sql("select platform_role from lti_staff where class_id = ? and person_id = ?")
                .params(classId.value(), person.value())
                .query(String.class)
                .optional()
                .map(PlatformRole::valueOf);
    }

    void setStaffRole(ClassId classId, PersonId person, PlatformRole role) {
        sql.sql("delete from lti_staff where class_id = ? and person_id = ?")
                .params(classId.value(), person.value())
                .update();
        sql.sql("insert into lti_staff (class_id, person_id, platform_role) values (?, ?, ?)")
                .params(classId.value(), person.value(), role.name())
                .update();
    }

    private static List<String> details(PlatformCourse course) {
        return List.of(
                course.title(), course.membersUrl(), course.lineItemsUrl(), String.join(" ", course.gradeScopes()));
    }

    private static CourseLink link(ResultSet row, int number) throws SQLException {
        var course = new PlatformCourse(
                row.getLong("platform_id"),
                row.getString("deployment_id"),
                row.getString("context_id"),
                row.getString("title"),
                row.getString("members_url"),
                row.getString("line_items_url"),
                PlatformSettings.split(row.getString("grade_scopes")));
        boolean weighted = row.getBoolean("weighted");
        return new CourseLink(
                row.getLong("id"),
                new ClassId(row.getLong("class_id")),
                course,
                Optional.ofNullable(row.getObject("roster_synced_at", OffsetDateTime.class))
                        .map(OffsetDateTime::toInstant),
                weighted,
                weighted ? course.allowsReadingResults() : row.getBoolean("send_zeros"));
    }
}
