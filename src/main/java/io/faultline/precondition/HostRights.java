package io.faultline.precondition;

import io.faultline.fabric.HostId;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.VolumeId;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.Vm;
import java.util.Optional;

/// What a host has to be allowed before a VM starts or goes on there. Who runs already keeps running.
public final class HostRights {
    private HostRights() {}

    public static boolean has(FabricState state, Vm vm, HostId host) {
        for (VolumeId volume : vm.spec().volumes()) {
            if (!mayUse(state.volume(volume), host)) {
                return false;
            }
        }
        return state.directory().hasLogonRight(host)
                && VhdPreconditions.openable(state, vm).isEmpty();
    }

    private static boolean mayUse(Volume volume, HostId host) {
        return !volume.trouble().denied().contains(host);
    }

    /// Group policy that names who may log on as a service, and not virtual machines, stops them
    /// (`06_live_migration/0x80070569`).
    public static Optional<Refusal> refusal(FabricState state, Vm vm, HostId host) {
        return state.directory().hasLogonRight(host)
                ? files(state, vm, host)
                : Optional.of(Refusal.of(
                        "0x80070569",
                        "LogonRightMissing",
                        "'" + vm.id() + "' failed to start worker process on " + host
                                + ": Logon failure: the user has not been granted the requested logon type at this computer",
                        "",
                        ""));
    }

    /// The computer account of a host needs full control of the files on a share.
    static Optional<Refusal> files(Volume volume, Vm vm, HostId host) {
        return mayUse(volume, host)
                ? Optional.empty()
                : Optional.of(new Refusal(
                        "0x80070005",
                        "AccessDenied",
                        "General access denied error: the computer account of " + host
                                + " does not have permission to access the files of '" + vm.id() + "' on \\\\"
                                + volume.storage() + "\\" + volume.id() + "."));
    }

    private static Optional<Refusal> files(FabricState state, Vm vm, HostId host) {
        for (VolumeId volume : vm.spec().volumes()) {
            if (!mayUse(state.volume(volume), host)) {
                return files(state.volume(volume), vm, host);
            }
        }
        return VhdPreconditions.openable(state, vm);
    }
}
