package io.faultline.upkeep;

import io.faultline.database.DataFolder;
import io.faultline.units.Units;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// What an instructor should pass on to whoever runs the server, before it costs the class any work.
public final class ServerWarnings {
    private static final long LOW_SPACE_BYTES = 200_000_000;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Optional<DataFolder> data;
    private final Optional<DailyBackup> backup;
    private final Optional<CertificateMonitor> certificate;

    /// @param data empty on PostgreSQL, which saves nothing on this server's disk
    /// @param backup empty if this server writes no daily backups
    /// @param certificate empty if this server does not serve HTTPS itself
    ServerWarnings(Optional<DataFolder> data, Optional<DailyBackup> backup, Optional<CertificateMonitor> certificate) {
        this.data = data;
        this.backup = backup;
        this.certificate = certificate;
    }

    /// Returns one message for each current problem.
    public List<String> current() {
        var warnings = new ArrayList<String>();
        data.ifPresent(folder -> {
            long free = folder.freeBytes();
            if (free < LOW_SPACE_BYTES) {
                warnings.add("The server's disk has only " + Units.size(free)
                        + " free. When it is full, no work can be saved. Free some space on the disk that contains "
                        + folder.path() + ".");
            }
        });
        backup.ifPresent(daily -> {
            String last = daily.lastSuccess()
                    .map(time -> "The last daily backup is from " + format(time) + ".")
                    .orElse("No daily backup was found.");
            daily.failure()
                    .map(reason -> "Today's backup failed. " + reason + " The server tries again every 30 minutes.")
                    .or(() -> daily.isOverdue() ? Optional.of("Today's backup is overdue.") : Optional.empty())
                    .ifPresent(problem -> warnings.add(problem + " " + last));
        });
        certificate.map(CertificateMonitor::warnings).ifPresent(warnings::addAll);
        return warnings;
    }

    static String format(Instant time) {
        return TIME.format(time);
    }
}
