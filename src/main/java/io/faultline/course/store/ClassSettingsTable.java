package io.faultline.course.store;

import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.CourseId;
import java.time.Instant;
import java.time.ZoneOffset;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Changes the name and the state of a row of `course_class`.
@Component
public final class ClassSettingsTable {

    private final JdbcClient sql;

    ClassSettingsTable(JdbcClient sql) {
        this.sql = sql;
    }

    /// Returns whether another class of the course has this name, even one that waits for its deletion.
    public boolean isNameTaken(CourseId course, String name) {
        return sql.sql("select count(*) from course_class where course_id = ? and name = ?")
                        .params(course.value(), name)
                        .query(Integer.class)
                        .single()
                > 0;
    }

    public void rename(ClassId id, String name) {
        sql.sql("update course_class set name = ? where id = ?")
                .params(name, id.value())
                .update();
    }

    public void reopen(ClassId id) {
        sql.sql("update course_class set closed_at = null where id = ?")
                .param(id.value())
                .update();
    }

    public void archive(ClassId id, Instant now) {
        sql.sql("update course_class set archived_at = :now, closed_at = coalesce(closed_at, :now) where id = :id")
                .param("now", now.atOffset(ZoneOffset.UTC))
                .param("id", id.value())
                .update();
    }

    public void restore(ClassId id) {
        sql.sql("update course_class set archived_at = null where id = ?")
                .param(id.value())
                .update();
    }

    public void copySettings(CourseClass source, ClassId copy) {
        sql.sql("update course_class set roster_only = ? where id = ?")
                .params(source.rosterOnly(), copy.value())
                .update();
    }
}
