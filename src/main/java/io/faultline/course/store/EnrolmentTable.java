package io.faultline.course.store;

import io.faultline.account.person.PersonId;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.Identity;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The table `enrolment`: who is in which class, how other systems know them, and whether they have left.
public final class EnrolmentTable {

    /// A person's place in a class.
    public record Place(PersonId person, Instant since, Identity identity, Optional<Instant> leftAt) {}

    /// Selects the rows that the roster shows. The others belong to accounts that cannot sign in.
    private static final String LISTED = "deleted_at is null and merged_into is null";

    private final JdbcClient sql;

    public EnrolmentTable(JdbcClient sql) {
        this.sql = sql;
    }

    /// First come first, those who have left as well.
    public List<Place> places(ClassId id) {
        return sql.sql("""
                        select person_id, joined_at, student_id, login, email, section, canvas_id, surname, left_at
                        from enrolment where class_id = :class and\s""" + LISTED + " order by joined_at, person_id")
                .param("class", id.value())
                .query(EnrolmentTable::place)
                .list();
    }

    /// Returns whether a person is in the class and has not left.
    public boolean isEnrolled(ClassId id, PersonId person) {
        return sql.sql("select count(*) from enrolment where class_id = ? and person_id = ? and left_at is null")
                        .params(id.value(), person.value())
                        .query(Integer.class)
                        .single()
                > 0;
    }

    /// Returns whether a learner may sign in: enrolled, or withdrawn by a release that allowed it.
    public boolean maySignIn(ClassId id, PersonId person) {
        return sql.sql("select count(*) from enrolment where class_id = ? and person_id = ?"
                                + " and (left_at is null or left_at = withdrawn_at) and " + LISTED)
                        .params(id.value(), person.value())
                        .query(Integer.class)
                        .single()
                > 0;
    }

    public void add(ClassId id, PersonId person, Identity identity, Instant now) {
        sql.sql("""
                        insert into enrolment (class_id, person_id, joined_at, student_id, login, email, section, canvas_id,
                            surname)
                        values (:class, :person, :now, :studentId, :login, :email, :section, :canvas, :surname)""")
                .param("class", id.value())
                .param("person", person.value())
                .param("now", now.atOffset(ZoneOffset.UTC))
                .param("studentId", StoredText.of(identity.studentId()))
                .param("login", StoredText.of(identity.login()))
                .param("email", StoredText.of(identity.email()))
                .param("section", StoredText.of(identity.section()))
                .param("canvas", StoredText.of(identity.canvasId()))
                .param("surname", StoredText.of(identity.surname()))
                .update();
    }

    /// Whoever is known is in, even if they had left.
    public void know(ClassId id, PersonId person, Identity identity) {
        updateIdentity(id, person, identity);
        reenroll(id, person);
    }

    public void reenroll(ClassId id, PersonId person) {
        sql.sql("update enrolment set left_at = null, withdrawn_at = null where class_id = ? and person_id = ? and "
                        + LISTED)
                .params(id.value(), person.value())
                .update();
    }

    public void updateIdentity(ClassId id, PersonId person, Identity identity) {
        sql.sql("""
                        update enrolment set student_id = :studentId, login = :login, email = :email,
                        section = :section, canvas_id = :canvas, surname = :surname
                        where class_id = :class and person_id = :person""")
                .param("class", id.value())
                .param("person", person.value())
                .param("studentId", StoredText.of(identity.studentId()))
                .param("login", StoredText.of(identity.login()))
                .param("email", StoredText.of(identity.email()))
                .param("section", StoredText.of(identity.section()))
                .param("canvas", StoredText.of(identity.canvasId()))
                .param("surname", StoredText.of(identity.surname()))
                .update();
    }

    public void leave(ClassId id, PersonId person, Instant now) {
        sql.sql("""
                        update enrolment set left_at = :now
                        where class_id = :class and person_id = :person and left_at is null""")
                .param("class", id.value())
                .param("person", person.value())
                .param("now", now.atOffset(ZoneOffset.UTC))
                .update();
    }

    private static Place place(ResultSet row, int number) throws SQLException {
        return new Place(
                new PersonId(row.getLong("person_id")),
                row.getObject("joined_at", OffsetDateTime.class).toInstant(),
                new Identity(
                        row.getString("student_id"),
                        row.getString("login"),
                        row.getString("email"),
                        row.getString("section"),
                        row.getString("canvas_id"),
                        row.getString("surname")),
                Optional.ofNullable(row.getObject("left_at", OffsetDateTime.class))
                        .map(OffsetDateTime::toInstant));
    }
}
