package io.faultline.precondition;

import io.faultline.fabric.Refusal;
import io.faultline.fabric.host.Host;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Checks the amount of memory that is assigned to a VM.
@NullMarked
public final class VmMemoryPreconditions {
    private static final long MINIMUM_MEGABYTES = 32;

    private VmMemoryPreconditions() {}

    /// Returns the error for startup memory below Hyper-V's minimum or above the maximum of the host's version.
    public static Optional<Refusal> checkStartup(String vm, long bytes, Host host) {
        long maximumMegabytes = host.windows().maximumVmMemoryBytes() >> 20;
        if (bytes >= MINIMUM_MEGABYTES << 20 && bytes <= maximumMegabytes << 20) {
            return Optional.empty();
        }
        return Optional.of(new Refusal(
                "InvalidParameter",
                "OutOfRange",
                "Invalid startup memory amount assigned for '" + vm + "': " + bytes + " bytes. Assign "
                        + MINIMUM_MEGABYTES + " MB to " + maximumMegabytes + " MB with a unit, such as 4GB."));
    }
}
