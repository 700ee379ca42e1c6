package io.faultline.rehearsal.health;

import static io.faultline.lab.health.HealthFact.CLUSTER_SETTINGS;
import static io.faultline.lab.health.HealthFact.DRIVE;
import static io.faultline.lab.health.HealthFact.FAILOVER_CAPACITY;
import static io.faultline.lab.health.HealthFact.HOST_FEATURES;
import static io.faultline.lab.health.HealthFact.HOST_STORAGE;
import static io.faultline.lab.health.HealthFact.NODE_ACTIVE;
import static io.faultline.lab.health.HealthFact.NODE_VOTE;
import static io.faultline.lab.health.HealthFact.QUORUM;
import static io.faultline.lab.health.HealthFact.VM_DATA;
import static io.faultline.lab.health.HealthFact.VM_DISKS;
import static io.faultline.lab.health.HealthFact.VM_FAILOVER;
import static io.faultline.lab.health.HealthFact.VM_MEDIA;
import static io.faultline.lab.health.HealthFact.VM_NETWORK;
import static io.faultline.lab.health.HealthFact.VM_OWNERS;
import static io.faultline.lab.health.HealthFact.VM_RESTART;
import static io.faultline.lab.health.HealthFact.VM_STORAGE;
import static io.faultline.lab.health.HealthFact.VOLUME;
import static io.faultline.lab.health.HealthFact.VOLUME_RESILIENCY;
import static io.faultline.lab.health.HealthFact.WITNESS;

import io.faultline.fabric.HostId;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.SiteId;
import io.faultline.fabric.Witness;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.command.Incident;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.lab.view.LabView;
import io.faultline.precondition.PlacementRules;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Fails each node and each site of a cluster on a fork, and reads which VMs return and whether quorum holds.
record FailureProbes(ForkBudget.Fork from, ForkBudget budget, List<HealthReading> target) {
    private static final Duration RECOVERY_LIMIT = Duration.ofMinutes(30);

    void test(Cluster cluster, List<VmFamily> families) {
        FabricState state = from.state();
        List<HostId> members = state.members(cluster);
        int quorumLosses = 0;
        boolean fits = true;
        for (HostId node : members) {
            List<VmFamily> hosted = families.stream()
                    .filter(family -> family.active().owner().equals(node)
                            && family.active().isClustered()
                            && LabView.isOnline(state, family.active()))
                    .toList();
            ForkBudget.Fork fork = budget.fork(from);
            boolean quorate = survives(fork, cluster, List.of(node));
            quorumLosses += quorate ? 0 : 1;
            fork.await(
                    quorate ? RECOVERY_LIMIT : Duration.ZERO,
                    now -> hosted.stream()
                            .allMatch(family ->
                                    LabView.isOnline(now, now.vm(family.active().id()))));
            for (VmFamily family : hosted) {
                Vm vm = fork.state().vm(family.active().id());
                boolean returned = LabView.isOnline(fork.state(), vm);
                boolean lacksMemory = !returned
                        && quorate
                        && PlacementRules.table(fork.state(), vm, Optional.of(node)).stream()
                                .anyMatch(row -> isOnlyMemory(row.refusals()));
                fits &= !lacksMemory;
                family.readings(target)
                        .causedByOutageOr(
                                NODE_ACTIVE,
                                HOST_STORAGE,
                                HOST_FEATURES,
                                VOLUME,
                                VOLUME_RESILIENCY,
                                DRIVE,
                                VM_RESTART,
                                VM_OWNERS,
                                VM_MEDIA,
                                VM_DISKS,
                                VM_STORAGE,
                                VM_NETWORK,
                                VM_DATA)
                        .add(
                                VM_FAILOVER,
                                "",
                                returned ? 1 : 0,
                                lacksMemory || !quorate
                                        ? HealthReading.Scale.CLUSTER_WIDE
                                        : HealthReading.Scale.CONDITION,
                                "%s would not return within 30 minutes of a host failure.");
            }
        }
        var readings =
                new ObjectReadings(target, cluster.id().index(), cluster.id().name());
        readings.causedByOutageOr(NODE_ACTIVE, VM_OWNERS)
                .option(
                        FAILOVER_CAPACITY,
                        fits,
                        "%s {has|have} too little free memory to restart all VMs after a host failure.");
        ObjectReadings quorum = readings.causedByOutageOr(WITNESS, NODE_VOTE, CLUSTER_SETTINGS);
        quorum.add(
                QUORUM,
                "node",
                1L - quorumLosses,
                HealthReading.Scale.CONDITION,
                "%s would lose quorum if one node failed.");
        List<SiteId> sites =
                members.stream().map(node -> state.host(node).site()).distinct().toList();
        if (sites.size() > 1) {
            quorum.add(
                    QUORUM,
                    "site",
                    1
                            - sites.stream()
                                    .filter(site -> !survivesSite(cluster, site))
                                    .count(),
                    HealthReading.Scale.OPTION,
                    "%s would lose quorum if one site failed.");
        }
    }

    private boolean survivesSite(Cluster cluster, SiteId site) {
        FabricState state = from.state();
        ForkBudget.Fork fork = budget.fork(from);
        Witness witness = cluster.quorum().witness();
        if (witness != null && site.equals(witness.site())) {
            fork.submit(new Incident.FailWitness(cluster.id()));
        }
        return survives(
                fork,
                cluster,
                state.members(cluster).stream()
                        .filter(node -> state.host(node).site().equals(site))
                        .toList());
    }

    private static boolean survives(ForkBudget.Fork fork, Cluster cluster, List<HostId> failed) {
        failed.forEach(node -> fork.submit(new Incident.FailHost(node)));
        fork.await(RECOVERY_LIMIT, now -> failed.stream().noneMatch(now::isMember));
        return !fork.await(
                Duration.ofMinutes(1), now -> !now.cluster(cluster.id()).up());
    }

    static boolean isOnlyMemory(List<Refusal> refusals) {
        return refusals.size() == 1 && refusals.getFirst().reason().equals("NotEnoughMemory");
    }
}
