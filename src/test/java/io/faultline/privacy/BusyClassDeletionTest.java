package io.faultline.privacy;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.AccountRoom;
import io.faultline.account.Database;
import io.faultline.account.person.PersonId;
import io.faultline.course.CourseRoom;
import io.faultline.course.SchoolDay;
import io.faultline.course.audit.AuditCheck;
import io.faultline.lab.reader.LabLibrary;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Deletes the learners that [SchoolDay] creates, which has rows in every table.
@Tag("long")
class BusyClassDeletionTest {

    private static final List<String> GRADING_TABLES = List.of(
            "regrade_row", "regrade_result", "manual_mark", "grade_override", "grade_award", "assigned_attempt");

    @Test
    void everyLearnerCanBeExportedAndErased(@TempDir Path labs) throws IOException {
        Database database = Database.empty();
        var day = new SchoolDay(labs, new Random(3), database.source());
        for (int step = 0; step < 200 && !hasGradingRows(database); step++) {
            day.next();
        }
        assertThat(hasGradingRows(database)).isTrue();
        var room = new CourseRoom(LabLibrary.shipped(), new AccountRoom(database)).started();
        var fixture = new PrivacyFixture(room, room.theClass());
        List<PersonId> graded = fixture.sql
                .sql("select learner_id from assigned_attempt union select learner_id from grade_award")
                .query((row, _) -> new PersonId(row.getLong(1)))
                .list();

        var exports = new StringBuilder();
        for (PersonId learner : graded) {
            fixture.export(learner).values().forEach(exports::append);
            fixture.erase(learner);
        }

        assertThat(exports).contains("Because of the memory", "\"mark_comment\" : \"Good", "\"voided\" : false");
        Map<String, Long> counts = DatabaseText.rowCounts(fixture.sql);
        assertThat(GRADING_TABLES).allSatisfy(table -> assertThat(counts).containsEntry(table, 0L));
        assertThat(DatabaseText.columnsWith(fixture.sql, "Pupil ", "Because of the memory", "Was ill"))
                .isEmpty();
        assertThat(fixture.verify()).isInstanceOf(AuditCheck.Whole.class);
        room.accounts.actAsNobody();
    }

    private static boolean hasGradingRows(Database database) {
        Map<String, Long> counts = DatabaseText.rowCounts(database.sql());
        return GRADING_TABLES.stream().allMatch(table -> counts.getOrDefault(table, 0L) > 0);
    }
}
