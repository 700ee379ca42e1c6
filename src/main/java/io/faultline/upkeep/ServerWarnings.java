package io.faultline.upkeep;

import io.faultline.database.DataFolder;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What an instructor should pass on to whoever runs the server, before it costs the class any work.
public final class ServerWarnings {
    private static final long LOW_SPACE_BYTES = 200_000_000;

    private final Optional<DataFolder> data;
    private final Optional<DailyBackup> backup;

    /// @param data empty on PostgreSQL, which saves nothing on this server's disk
    /// @param backup empty if this server writes no daily backups
    ServerWarnings(Optional<DataFolder> data, Optional<DailyBackup> backup) {
        this.data = data;
        this.backup = backup;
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
        backup.flatMap(DailyBackup::failure).ifPresent(reason -> warnings.add("Today's backup failed. " + reason));
        return warnings;
    }
}
