package io.faultline.planning.design;

import io.faultline.advisor.ActualLayout.ActualVolume;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.PoolSize;
import io.faultline.advisor.ScenarioField;
import java.util.List;
import java.util.Optional;

/// What the virtual disks of a design are stored on.
///
/// @param volumeBytes what each shared volume must hold today; [InfrastructureDesign#volumes()] has the sizes
/// @param pool        the capacity of the Storage Spaces Direct pool; empty without one, or if its resiliency is not
///                    possible on its servers
/// @param listed      the same volumes as an inventory lists them; empty if the design creates its own
public record StorageLayout(Kind kind, List<Long> volumeBytes, Optional<PoolSize> pool, List<ActualVolume> listed) {

    /// The kind of storage.
    public enum Kind {
        LOCAL_DISKS("Local disks"),
        FILE_SHARE("SMB share"),
        SAN("Shared storage"),
        POOL("Storage Spaces Direct");

        private final String title;

        Kind(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }

        /// Returns whether it is a SAN or a file server.
        public boolean isArray() {
            return this == SAN || this == FILE_SHARE;
        }
    }

    public long totalBytes() {
        return volumeBytes.stream().mapToLong(Long::longValue).sum();
    }

    /// Returns the usable capacity of a pool if a drive size of unstated unit is from a data sheet.
    public static long decimalBytes(PoolSize pool, Holdings drives) {
        return asSold(pool.usableBytes(), drives);
    }

    /// Returns what a capacity on these drives comes to if their size is of unstated unit, and from a data sheet.
    public static long asSold(long bytes, Holdings drives) {
        double share =
                drives.get(ScenarioField.CAPACITY_DRIVE_SIZE).orElseThrow() < 1L << 40 ? 1e9 / 0x1p30 : 1e12 / 0x1p40;
        return drives.has(ScenarioField.DECIMAL_DRIVE_SIZES) ? bytes : Math.round((double) bytes * share);
    }
}
