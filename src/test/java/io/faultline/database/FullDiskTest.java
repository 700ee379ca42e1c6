package io.faultline.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.source.ProblemException;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

/// The server's database on a disk that really fills up.
@Tag("long")
class FullDiskTest {
    private final FileSystem disk = JimfsPath.windows(64 << 20);
    private final DataFolder data = new DataFolder(disk.getPath("C:\\Faultline\\data"));
    private final Path filler = disk.getPath("C:\\filler");

    @AfterEach
    void closeDisk() throws IOException {
        disk.close();
    }

    @Test
    void savingResumesOnceThereIsSpaceAndNothingAcknowledgedIsLost() throws IOException {
        try (var source = RecoveringDataSource.open(data)) {
            var sql = notes(source);
            int acknowledged = 0;
            for (int outage = 0; outage < 2; outage++) {
                fillDisk();
                assertThat(source.problem()).as("before any write fails").contains("the disk is full");
                acknowledged = writeUntilFailure(sql, acknowledged);
                source.recover();
                assertThat(source.problem()).isPresent();
                assertThatThrownBy(() -> countNotes(sql)).hasRootCauseInstanceOf(DatabaseUnavailableException.class);

                Files.delete(filler);
                source.recover();

                assertThat(source.problem()).isEmpty();
                // The write that failed was not acknowledged, and may be there or not.
                assertThat(countNotes(sql)).isBetween(acknowledged, acknowledged + 1);
                acknowledged = countNotes(sql) + 1;
                write(sql, acknowledged);
            }
        }
        try (var files = Files.list(data.path())) {
            assertThat(files.toList()).as("no trace file").containsExactly(data.database());
        }
    }

    @Test
    void aBackupGoesFromAFullDiskToAnotherWhileTheServerIsFailingOrStopped(@TempDir Path other) throws IOException {
        int acknowledged;
        try (var source = RecoveringDataSource.open(data)) {
            var sql = notes(source);
            fillDisk();
            acknowledged = writeUntilFailure(sql, 0);
            Backup.write(data, other.resolve("failing.zip"));
            assertThatThrownBy(() -> Backup.write(data, disk.getPath("C:\\same-disk.zip")))
                    .hasMessageContaining("cannot be written", "another disk");
        }
        Backup.write(data, other.resolve("stopped.zip"));

        for (String name : List.of("failing.zip", "stopped.zip")) {
            var restored = new DataFolder(other.resolve("from-" + name));
            try (var restore = Restore.of(other.resolve(name), restored)) {
                restore.takeOver();
            }
            try (var source = RecoveringDataSource.open(restored)) {
                assertThat(countNotes(new JdbcTemplate(source))).isGreaterThanOrEqualTo(acknowledged);
            }
        }
    }

    @Test
    void aRestoreThatWouldLeaveNoRoomToStartIsRefusedFirst(@TempDir Path other) throws IOException {
        try (var source = RecoveringDataSource.open(data)) {
            Backup.write(data, other.resolve("all.zip"));
            // The size of a running database varies. A restored one is compact, so it fits into the free space.
            var compact = new DataFolder(other.resolve("compact"));
            try (var restore = Restore.of(other.resolve("all.zip"), compact)) {
                restore.takeOver();
            }
            fillDiskExcept(15 << 20);

            assertThatThrownBy(() -> Restore.of(compact.database(), data))
                    .hasMessageContaining("too little free space");
            assertThat(source.problem()).isEmpty();
        }
    }

    @Test
    void aFirstStartOnAFullDiskIsRefusedAndDoesNotBlockTheNext() throws IOException {
        fillDisk();
        assertThatThrownBy(() -> RecoveringDataSource.open(data))
                .isInstanceOf(ProblemException.class)
                .satisfies(refusal -> assertThat(refusal.getMessage())
                        .contains("out of disk space", "Check the free disk space")
                        .hasLineCount(2));

        Files.delete(filler);
        try (var source = RecoveringDataSource.open(data)) {
            assertThat(source.problem()).isEmpty();
        }
    }

    @Test
    void theDatabaseIsReopenedAfterAnInterruptHasClosedItsFile() {
        try (var source = RecoveringDataSource.open(data)) {
            var sql = notes(source);
            write(sql, 1);
            SyncedFile file = SyncedFile.current(data.databaseFile()).orElseThrow();
            Thread.currentThread().interrupt();
            try {
                assertThatThrownBy(file::size).isInstanceOf(IOException.class);
            } finally {
                Thread.interrupted();
            }
            assertThat(source.problem()).isPresent();

            source.recover();

            write(sql, 2);
            assertThat(countNotes(sql)).isEqualTo(2);
        }
    }

    private static JdbcTemplate notes(DataSource source) {
        var sql = new JdbcTemplate(source);
        sql.execute("create table note (id int primary key, text varchar(100000))");
        return sql;
    }

    private static void write(JdbcTemplate sql, int id) {
        sql.update("insert into note values (?, ?)", id, "x".repeat(90_000));
    }

    /// Returns the last id that was acknowledged.
    private static int writeUntilFailure(JdbcTemplate sql, int last) {
        for (int id = last + 1; id < last + 500; id++) {
            try {
                write(sql, id);
            } catch (DataAccessException failure) {
                assertThat(DatabaseUnavailableException.caused(failure))
                        .as("%s is an outage", failure)
                        .isTrue();
                return id - 1;
            }
        }
        throw new AssertionError("The disk did not fill up.");
    }

    /// Returns the number of notes, and checks that none is missing in between.
    private static int countNotes(JdbcTemplate sql) {
        List<Integer> ids = sql.query("select id from note order by id", (row, _) -> row.getInt(1));
        assertThat(ids).isEqualTo(IntStream.rangeClosed(1, ids.size()).boxed().toList());
        return ids.size();
    }

    private void fillDisk() throws IOException {
        fillDiskExcept(0);
    }

    private void fillDiskExcept(long freeBytes) throws IOException {
        long usable = Files.getFileStore(filler.resolveSibling("")).getUsableSpace();
        Files.write(filler, new byte[(int) (usable - freeBytes)]);
    }
}
