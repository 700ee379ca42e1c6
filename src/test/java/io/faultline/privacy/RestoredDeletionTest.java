package io.faultline.privacy;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.AccountRoom;
import io.faultline.account.Database;
import io.faultline.course.CourseRoom;
import io.faultline.database.Backup;
import io.faultline.database.DataFolder;
import io.faultline.database.Restore;
import io.faultline.lab.reader.LabLibrary;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
@Tag("long")
class RestoredDeletionTest {
    @Test
    void aPendingDeletionGetsAnother24Hours(@TempDir Path folder) throws Exception {
        var data = new DataFolder(folder.resolve("data"));
        var source = data.open();
        var accounts = new AccountRoom(new Database(source));
        try {
            accounts.clock.set(Instant.now().minus(Duration.ofDays(7)));
            var services = new CourseRoom(LabLibrary.shipped(), accounts).started();
            var before = new PrivacyFixture(services, services.theClass());
            before.schedule(before.join("Pending learner").admission().person().id());
            source.dispose();
            Backup.write(data, folder.resolve("backup.zip"));
            try (var restore = Restore.of(folder.resolve("backup.zip"), data)) {
                restore.takeOver();
            }

            source = data.open();
            accounts = new AccountRoom(new Database(source));
            accounts.clock.set(Instant.now());
            var after = new PrivacyFixture(new CourseRoom(LabLibrary.shipped(), accounts), before.courseClass);
            after.pass(Duration.ofHours(23));
            assertThat(DatabaseText.columnsWith(after.sql, "Pending learner")).contains("person.name");
            after.pass(Duration.ofHours(1));
            assertThat(DatabaseText.columnsWith(after.sql, "Pending learner")).isEmpty();
        } finally {
            accounts.actAsNobody();
            source.dispose();
        }
    }
}
