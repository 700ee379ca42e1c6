package io.faultline.precondition;

import io.faultline.fabric.Refusal;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.fabric.vm.VmState;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Checks the amount of memory that is assigned to a VM.
@NullMarked
public final class VmMemoryPreconditions {
    private static final long MINIMUM_MEGABYTES = 32;

    /// Configuration version 6.2, in tenths.
    private static final int RUNTIME_RESIZE_VERSION = 62;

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

    /// Returns whether a VM is running, and its host and configuration version can resize static memory.
    public static boolean supportsRuntimeResize(FabricState state, Vm vm) {
        int version = vm.spec().hardware().configuration();
        return vm.state() == VmState.RUNNING
                && state.host(vm.owner()).windows().isAtLeast(WindowsVersion.WS2016)
                && (version == 0 || version >= RUNTIME_RESIZE_VERSION);
    }

    /// Returns the error for resizing the static memory of a running VM.
    public static Optional<Refusal> checkRuntimeResize(FabricState state, Vm vm, long bytes) {
        String failed = "Failed to resize the memory of '" + vm.id() + "'. ";
        if (!vm.heartbeatOk() || state.migrationOf(vm.id()).isPresent()) {
            return Optional.of(new Refusal(
                    "InvalidState",
                    "InvalidState",
                    failed + "The virtual machine is starting, migrating or not responding."));
        }
        if (bytes - vm.spec().memory().bytes() > Math.max(0, state.memoryFree(vm.owner()))) {
            return Optional.of(Refusal.of(
                    "0x800705AA",
                    "NotEnoughMemory",
                    "Insufficient system resources exist to complete the requested service",
                    vm.owner() + " has too little free memory for " + vm.id(),
                    ""));
        }
        long used = state.memory(vm.id()).workingSetBytes();
        return bytes >= used
                ? Optional.empty()
                : Optional.of(new Refusal(
                        "InvalidParameter",
                        "OutOfRange",
                        failed + "The guest is using " + Math.ceilDiv(used, 1L << 20)
                                + " MB. Assign at least that much, or shut it down first."));
    }
}
