package io.faultline.planning.runbook.setup;

import io.faultline.fabric.ClusterId;
import io.faultline.fabric.HostId;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.result.verdict.Change;
import java.util.List;

/// What a manual setup step changes, as data. The simulator cannot do this work while it runs.
public sealed interface ManualWork {
    /// Installs Windows Server, Hyper-V and the virtual switches.
    record InstallHosts(List<Host> hosts) implements ManualWork {}

    /// Creates or extends volumes.
    record ProvideVolumes(List<Volume> volumes) implements ManualWork {}

    /// Makes hosts nodes of a cluster, which may be new.
    record JoinCluster(ClusterId cluster, List<HostId> hosts) implements ManualWork {}

    /// Brings each VM to its host and volume.
    record PlaceVms(List<Vm> vms) implements ManualWork {}

    /// Makes a required change that has no script.
    record ApplyChange(Change change) implements ManualWork {}
}
