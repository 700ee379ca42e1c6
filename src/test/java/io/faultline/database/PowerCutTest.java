package io.faultline.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.Database;
import io.faultline.course.SchoolDay;
import java.nio.file.Path;
import java.util.Random;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.security.core.context.SecurityContextHolder;

@Tag("long")
class PowerCutTest {

    /// The last to work in a [SchoolDay] is signed in on this thread.
    @AfterEach
    void signOut() {
        SecurityContextHolder.clearContext();
    }

    @Test
    void whatWasAcknowledgedIsThereAfterTwentyCuts(@TempDir Path folder) throws Exception {
        PowerCuts.Result result = PowerCuts.of(1, 20, folder);
        assertThat(result.lost()).isEmpty();
        assertThat(result.compared()).isGreaterThan(1_500);
    }

    /// Or the disk would prove nothing.
    @Test
    void withoutOurLogTheSameCutsLoseSomething(@TempDir Path folder) throws Exception {
        String url = DataFolder.url("cut:memFS:/day1").replace("synced:", "");
        assertThat(PowerCuts.of(1, 20, folder, url).lost()).isNotEmpty();
    }

    /// So that a table which comes later is cut as well: [SchoolDay] has to fill it. Two are filled by an upgrade
    /// alone.
    @Test
    void aSchoolDayLeavesRowsInEveryTable(@TempDir Path folder) {
        DataSource source = Database.empty().source();
        SchoolDay day = new SchoolDay(folder, new Random(2), source);
        for (int step = 0; step < 60; step++) {
            day.next();
        }
        assertThat(Rows.emptyTables(source))
                .isSubsetOf("ATTEMPT_STRETCH", "ATTEMPT_KEPT_CHECK", "RELEASED_EXAM_RESULT");
    }
}
