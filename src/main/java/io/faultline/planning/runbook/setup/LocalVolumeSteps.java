package io.faultline.planning.runbook.setup;

import io.faultline.fabric.HostId;
import io.faultline.fabric.storage.Volume;
import io.faultline.planning.design.HostStorage;
import io.faultline.planning.runbook.RunbookContext;
import io.faultline.planning.runbook.StepPlan;
import io.faultline.replica.ReplicaReceiver;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.List;

/// Prepares the storage of standalone hosts.
final class LocalVolumeSteps {

    private LocalVolumeSteps() {}

    /// Returns the step for the local volumes of standalone hosts; none if no host stores VMs or replicas there.
    static List<StepPlan> forStandaloneHosts(RunbookContext context) {
        List<HostId> hosts = new ArrayList<>();
        List<Volume> volumes = new ArrayList<>();
        List<String> sizes = new ArrayList<>();
        for (HostStorage storage : context.design().hostStorage()) {
            HostId host = context.host(storage.host());
            if (storage.usedBytes() > 0 && !context.target().isNode(host)) {
                hosts.add(host);
                ReplicaReceiver.volume(context.target(), host)
                        .map(context.target()::volume)
                        .ifPresent(volumes::add);
                sizes.add(context.storagePath(host) + "\\ on " + host
                        + (storage.known() ? " for " + Units.storage(storage.requiredBytes()) : ""));
            }
        }
        String action =
                "Create or extend a volume on all the data storage of each host. It needs space to spare beyond its VMs and replicas: ";
        return hosts.isEmpty()
                ? List.of()
                : List.of(StepPlan.manual(
                                "Prepare the local volumes",
                                RunbookContext.hostNames(hosts),
                                action + String.join("; ", sizes) + ".",
                                "Each host has its volume.")
                        .applying(new ManualWork.ProvideVolumes(volumes)));
    }
}
