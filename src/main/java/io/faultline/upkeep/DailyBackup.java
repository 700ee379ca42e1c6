package io.faultline.upkeep;

import io.faultline.coordination.JobLocks;
import io.faultline.database.Backup;
import io.faultline.database.DataFolder;
import io.faultline.database.DiskErrors;
import io.faultline.database.OwnerOnly;
import io.faultline.database.PostgresMaintenance;
import io.faultline.database.PostgresSettings;
import io.faultline.source.ProblemException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/// A backup for each day on which the server runs, soon after it starts or the day begins; the last fourteen are kept.
final class DailyBackup implements SmartLifecycle {

    static final int KEPT = 14;
    private static final Logger LOG = LoggerFactory.getLogger(DailyBackup.class);

    private final DataFolder data;
    private final Optional<PostgresSettings> postgres;
    private final JobLocks locks;
    private final Clock clock;
    private volatile boolean running;
    private volatile Optional<String> failure = Optional.empty();

    DailyBackup(DataFolder data, Clock clock) {
        this(data, Optional.empty(), JobLocks.NONE, clock);
    }

    /// @param postgres the database to back up; empty for H2 in the data folder
    DailyBackup(DataFolder data, Optional<PostgresSettings> postgres, JobLocks locks, Clock clock) {
        this.data = data;
        this.postgres = postgres;
        this.locks = locks;
        this.clock = clock;
    }

    @Override
    public void start() {
        running = true;
    }

    /// Waits for one that is being written.
    @Override
    public synchronized void stop() {
        running = false;
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    synchronized void runUnlessStopped() {
        if (running) {
            round();
        }
    }

    void round() {
        Path today = data.backups().resolve("faultline-" + LocalDate.now(clock) + ".zip");
        if (Files.exists(today)) {
            failure = Optional.empty(); // another server may have written it to a shared folder
            return;
        }
        if (postgres.isEmpty() && !Files.exists(data.database())) {
            return;
        }
        try {
            locks.runExclusively("daily-backup", () -> write(today));
        } catch (RuntimeException | VirtualMachineError fault) {
            failure = Optional.of(
                    fault instanceof ProblemException refused
                            ? refused.problems().getFirst().message()
                            : DiskErrors.describe(fault) + ".");
            LOG.error("The daily backup failed and will be retried in 30 minutes. {}", failure.get());
        }
    }

    private void write(Path today) {
        try {
            if (!Files.isDirectory(data.backups())) {
                OwnerOnly.createFolder(data.backups());
            }
            Backup.deleteLeftovers(data.backups());
            if (!Files.exists(today)) { // the previous holder of the lock may have just written it
                postgres.ifPresentOrElse(
                        database -> PostgresMaintenance.backUp(database, today), () -> Backup.write(data, today));
            }
            failure = Optional.empty();
            List<Path> all = data.dailyBackups();
            for (Path old : all.subList(0, Math.max(0, all.size() - KEPT))) {
                Files.deleteIfExists(old);
            }
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    /// Returns why the last attempt failed, as a sentence; empty if it succeeded.
    Optional<String> failure() {
        return failure;
    }
}
