package io.faultline.course.store;

import io.faultline.account.person.PersonId;
import io.faultline.course.classes.ClassAccess;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.Course;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.CourseId;
import io.faultline.course.classes.JoinCode;
import io.faultline.course.classes.StaffRole;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.GeneratedKeyHolder;

/// The tables `course`, `course_class` and `enrolment`.
public final class CourseTables {

    private static final String CLASSES = """
            select c.id, c.course_id, c.name, c.join_code, c.created_at, c.closed_at, c.roster_only, c.archived_at
            from course_class c
            """;

    private final JdbcClient sql;

    public CourseTables(JdbcClient sql) {
        this.sql = sql;
    }

    public List<Course> coursesOf(PersonId owner) {
        return sql.sql("select id, name from course where owner_id = :owner order by id")
                .param("owner", owner.value())
                .query((row, number) -> new Course(new CourseId(row.getLong("id")), row.getString("name")))
                .list();
    }

    public Course addCourse(String name, PersonId owner, Instant now) {
        var keys = new GeneratedKeyHolder();
        sql.sql("insert into course (name, owner_id, created_at) values (:name, :owner, :now)")
                .param("name", name)
                .param("owner", owner.value())
                .param("now", now.atOffset(ZoneOffset.UTC))
                .update(keys, "id");
        return new Course(new CourseId(numberFrom(keys)), name);
    }

    public CourseId courseOf(ClassId id) {
        return new CourseId(sql.sql("select course_id from course_class where id = :id")
                .param("id", id.value())
                .query(Long.class)
                .single());
    }

    /// Draws it when it is first asked for.
    public byte[] secret(CourseId course, RandomGenerator random) {
        var fresh = new byte[32];
        random.nextBytes(fresh);
        sql.sql("update course set secret = :secret where id = :course and secret = ''")
                .param("secret", HexFormat.of().formatHex(fresh))
                .param("course", course.value())
                .update();
        return HexFormat.of()
                .parseHex(sql.sql("select secret from course where id = :course")
                        .param("course", course.value())
                        .query(String.class)
                        .single());
    }

    /// Returns the first course of an instructor, which is created if necessary. Call this in a transaction.
    public Course ensureCourse(PersonId owner, Instant now) {
        return coursesOf(owner).stream()
                .findFirst()
                .or(() -> addFirstCourse(owner, now))
                .orElseGet(() -> coursesOf(owner).getFirst());
    }

    /// Creates a course unless the instructor has one. Concurrent calls wait until the transaction ends.
    public Optional<Course> addFirstCourse(PersonId owner, Instant now) {
        // Unlike `for update`, this lets PostgreSQL insert rows that refer to the person in the meantime.
        sql.sql("update person set created_at = created_at where id = ?")
                .param(owner.value())
                .update();
        return coursesOf(owner).isEmpty()
                ? Optional.of(addCourse("High availability with Hyper-V", owner, now))
                : Optional.empty();
    }

    public Optional<CourseClass> findClass(ClassId id) {
        return findClass(id, " and c.deleted_at is null");
    }

    public Optional<CourseClass> findClassEvenIfDeleted(ClassId id) {
        return findClass(id, "");
    }

    private Optional<CourseClass> findClass(ClassId id, String condition) {
        return sql.sql(CLASSES + "where c.id = :id" + condition)
                .param("id", id.value())
                .query(CourseTables::courseClass)
                .optional();
    }

    /// Returns a class with the person's role in it; empty if the person is not on its staff.
    public Optional<ClassAccess> findAccess(ClassId id, PersonId person) {
        return sql.sql("""
                        select c.*, s.role from course_class c join class_staff s on s.class_id = c.id
                        where c.id = :id and s.person_id = :person and c.deleted_at is null""")
                .param("id", id.value())
                .param("person", person.value())
                .query((row, number) ->
                        new ClassAccess(courseClass(row, number), StaffRole.valueOf(row.getString("role"))))
                .optional();
    }

    public List<CourseClass> classesTaughtBy(PersonId person) {
        return sql.sql(CLASSES + """
                        join class_staff s on s.class_id = c.id
                        where s.person_id = :person and c.deleted_at is null order by c.id""")
                .param("person", person.value())
                .query(CourseTables::courseClass)
                .list();
    }

    public List<CourseClass> classesWith(PersonId member) {
        return sql.sql(
                        CLASSES
                                + "join enrolment e on e.class_id = c.id where e.person_id = :member and c.deleted_at is null order by c.id")
                .param("member", member.value())
                .query(CourseTables::courseClass)
                .list();
    }

    public Optional<CourseClass> classBy(JoinCode code) {
        return sql.sql(CLASSES + "where c.join_code = :code and c.deleted_at is null")
                .param("code", code.value())
                .query(CourseTables::courseClass)
                .optional();
    }

    /// Adds a class that the owner of the course owns. Throws Spring's `DuplicateKeyException` when the code or the
    /// name is in use.
    public CourseClass addClass(CourseId course, String name, JoinCode code, Instant now) {
        var keys = new GeneratedKeyHolder();
        sql.sql("""
                        insert into course_class (course_id, name, join_code, created_at)
                        values (:course, :name, :code, :now)""")
                .param("course", course.value())
                .param("name", name)
                .param("code", code.value())
                .param("now", now.atOffset(ZoneOffset.UTC))
                .update(keys, "id");
        var id = new ClassId(numberFrom(keys));
        sql.sql("""
                        insert into class_staff (class_id, person_id, role)
                        select :class, owner_id, 'OWNER' from course where id = :course""").param("class", id.value()).param("course", course.value()).update();
        return new CourseClass(id, course, name, code, now, Optional.empty(), false, Optional.empty());
    }

    /// A code that no class has or had, as far as the table knows; the unique constraint has the last word.
    public JoinCode freshCode(RandomGenerator random) {
        for (int tries = 0; tries < 100; tries++) {
            var code = JoinCode.draw(random);
            if (classBy(code).isEmpty()) {
                return code;
            }
        }
        throw new IllegalStateException("No unused class code was found after 100 tries.");
    }

    public void newCode(ClassId id, JoinCode code) {
        sql.sql("update course_class set join_code = :code where id = :id")
                .param("code", code.value())
                .param("id", id.value())
                .update();
    }

    public void close(ClassId id, Instant now) {
        sql.sql("update course_class set closed_at = :now where id = :id and closed_at is null")
                .param("now", now.atOffset(ZoneOffset.UTC))
                .param("id", id.value())
                .update();
    }

    public void enrol(ClassId id, PersonId person, Instant now) {
        sql.sql("insert into enrolment (class_id, person_id, joined_at) values (:class, :person, :now)")
                .param("class", id.value())
                .param("person", person.value())
                .param("now", now.atOffset(ZoneOffset.UTC))
                .update();
    }

    /// Those who have left do not count.
    public int memberCount(ClassId id) {
        return sql.sql("select count(*) from enrolment where class_id = :class and left_at is null")
                .param("class", id.value())
                .query(Integer.class)
                .single();
    }

    /// Those of these people who are or were in a class that this instructor teaches.
    public List<PersonId> taught(PersonId owner, Collection<PersonId> people) {
        return sql.sql("""
                        select distinct e.person_id from enrolment e
                        join course_class c on c.id = e.class_id
                        join class_staff s on s.class_id = c.id
                        where s.person_id = :owner and c.deleted_at is null and e.person_id = any(:people)
                        and e.deleted_at is null""")
                .param("owner", owner.value())
                .param("people", people.stream().map(PersonId::value).toArray(Long[]::new))
                .query((row, number) -> new PersonId(row.getLong(1)))
                .list();
    }

    public boolean teaches(PersonId owner, PersonId member) {
        return sql.sql("""
                        select count(*) from enrolment e
                        join course_class c on c.id = e.class_id
                        join class_staff s on s.class_id = c.id
                        where s.person_id = :owner and c.deleted_at is null and e.person_id = :member
                        and e.deleted_at is null""")
                        .param("owner", owner.value())
                        .param("member", member.value())
                        .query(Integer.class)
                        .single()
                > 0;
    }

    private static long numberFrom(GeneratedKeyHolder keys) {
        return Objects.requireNonNull(keys.getKey()).longValue();
    }

    private static CourseClass courseClass(ResultSet row, int number) throws SQLException {
        return new CourseClass(
                new ClassId(row.getLong("id")),
                new CourseId(row.getLong("course_id")),
                row.getString("name"),
                new JoinCode(row.getString("join_code")),
                instant(row, "created_at").orElseThrow(),
                instant(row, "closed_at"),
                row.getBoolean("roster_only"),
                instant(row, "archived_at"));
    }

    private static Optional<Instant> instant(ResultSet row, String column) throws SQLException {
        return Optional.ofNullable(row.getObject(column, OffsetDateTime.class)).map(OffsetDateTime::toInstant);
    }
}
