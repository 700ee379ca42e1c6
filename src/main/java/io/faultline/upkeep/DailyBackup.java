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
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/// A backup for each day on which the server runs, soon after it starts or the day begins; the last fourteen are kept.
final class DailyBackup implements SmartLifecycle {

    static final int KEPT = 14;
    private static final Logger LOG = LoggerFactory.getLogger(DailyBackup.class);

    /// A day, the 30 minutes between two rounds, and time to write the file.
    private static final Duration MAX_AGE = Duration.ofHours(26);

    /// Two rounds, because another server may hold the lock during the first.
    private static final Duration START_GRACE = Duration.ofHours(1);

    private final DataFolder data;
    private final Optional<PostgresSettings> postgres;
    private final JobLocks locks;
    private final Clock clock;
    private final Instant started;
    private volatile Optional<Instant> lastSuccess = Optional.empty();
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
        this.started = clock.instant();
        findLastSuccess();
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
            findLastSuccess();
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
        findLastSuccess();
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

    /// Reads the time from the folder, so that it survives a restart and includes the backups of other servers.
    private void findLastSuccess() {
        try {
            for (Path file : data.dailyBackups().reversed()) {
                var day = LocalDate.parse(String.valueOf(file.getFileName()).replaceAll("faultline-|\\.zip", ""));
                if (!day.isAfter(LocalDate.now(clock))) {
                    // Copying the folder can change the time of a file, but not the date in its name.
                    Instant modified = Files.getLastModifiedTime(file).toInstant();
                    lastSuccess = Optional.of(
                            LocalDate.ofInstant(modified, clock.getZone()).equals(day)
                                    ? modified
                                    : day.atStartOfDay(clock.getZone()).toInstant());
                    return;
                }
            }
        } catch (IOException | UncheckedIOException | DateTimeParseException unreadable) {
            LOG.debug("Cannot list the daily backups", unreadable);
        }
    }

    Optional<Instant> lastSuccess() {
        return lastSuccess;
    }

    /// Returns how long the first round waits. An outdated backup is replaced at once, so that a restart does not
    /// hide a lasting failure.
    Duration firstDelay() {
        return lastSuccess.filter(this::isOutdated).isPresent() ? Duration.ZERO : Duration.ofMinutes(2);
    }

    /// Returns whether there is no recent backup although this server has had time to write one.
    boolean isOverdue() {
        return clock.instant().isAfter(started.plus(START_GRACE))
                && lastSuccess.map(this::isOutdated).orElse(true);
    }

    private boolean isOutdated(Instant written) {
        return clock.instant().isAfter(written.plus(MAX_AGE));
    }

    /// Returns why the last attempt failed, as a sentence; empty if it succeeded.
    Optional<String> failure() {
        return failure;
    }
}
