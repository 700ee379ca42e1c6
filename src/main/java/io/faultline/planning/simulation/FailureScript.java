package io.faultline.planning.simulation;

import static io.faultline.console.ScriptArguments.quote;

import io.faultline.advisor.Need;
import io.faultline.advisor.Technology;
import io.faultline.fabric.VmId;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.storage.Drive;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.design.DesignVm;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.design.VmPlacement;
import io.faultline.planning.result.failure.SingleFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/// Causes the failure, or carries out the planned work, that a need stands for.
final class FailureScript {

    static final Duration UPDATE_AND_RESTART = Duration.ofMinutes(11);

    private final InfrastructureDesign design;
    private final Trial trial;
    private final List<DesignVm> affected;

    /// @param affected the VMs whose requirement is simulated; not empty
    FailureScript(InfrastructureDesign design, Trial trial, List<DesignVm> affected) {
        this.design = design;
        this.trial = trial;
        this.affected = affected;
    }

    void run(Accident accident) {
        switch (accident.need()) {
            case PLANNED_HOST_MAINTENANCE -> {
                if (design.group(affected.getFirst()).technologies().get(accident.need())
                        == Technology.HYPER_V_REPLICA) {
                    maintainWithFailover(host(affected, accident));
                } else {
                    maintain(host(affected, accident));
                }
            }
            case UNPLANNED_HOST_FAILURE -> trial.type("Invoke-Fault -PowerLoss " + name(host(affected, accident)));
            case SITE_DISASTER -> trial.type("Invoke-Fault -Site " + site(accident));
            case NO_EXTERNAL_SAN -> {
                List<Drive> drives = trial.state().storage().drives().stream().toList();
                trial.type("Invoke-Fault -Drive "
                        + quote(drives.get(accident.among(drives.size())).id().toString()));
            }
            case STORAGE_MOVE_WITHOUT_DOWNTIME -> moveStorage(affected.get(accident.among(affected.size())));
            case PLANNED_SITE_MOVE -> {
                if (design.topology().stretched()) {
                    drainPrimarySite();
                } else {
                    plannedFailover(VmPlacement.secondSiteHosts(design));
                }
            }
        }
    }

    /// Returns what an accident fails, if that is a host or the primary site.
    static Optional<SingleFailure> failure(InfrastructureDesign design, List<DesignVm> affected, Accident accident) {
        if (accident.need() == Need.UNPLANNED_HOST_FAILURE) {
            String host = design.hosts().get(host(affected, accident)).name();
            return Optional.of(new SingleFailure(SingleFailure.Kind.HOST, host));
        }
        return accident.need() == Need.SITE_DISASTER && losesPrimarySite(design, accident)
                ? Optional.of(new SingleFailure(SingleFailure.Kind.SITE, DesignBlueprint.siteName(design, true)))
                : Optional.empty();
    }

    /// Takes the hosts in turn, starting with that of the largest VM.
    private static int host(List<DesignVm> affected, Accident accident) {
        List<Integer> hosts = affected.stream().map(DesignVm::host).distinct().toList();
        return hosts.get(accident.run() % hosts.size());
    }

    /// A stretch cluster runs VMs at both sites, so every other run loses the second one.
    private static boolean losesPrimarySite(InfrastructureDesign design, Accident accident) {
        return !design.topology().stretched() || design.replicatesVms() || accident.run() % 2 == 0;
    }

    private String site(Accident accident) {
        return quote(DesignBlueprint.siteName(design, losesPrimarySite(design, accident)));
    }

    private String name(int host) {
        return quote(design.hosts().get(host).name());
    }

    private void maintain(int host) {
        if (design.topology().clustered()) {
            trial.type("Suspend-ClusterNode -Name " + name(host) + " -Drain");
            awaitMigrations();
        } else {
            moveVmsAway(host);
        }
        trial.type("Install-HostUpdate -Name " + name(host));
        trial.pass(UPDATE_AND_RESTART);
        if (design.topology().clustered()) {
            trial.type("Resume-ClusterNode -Name " + name(host) + " -Failback Immediate");
            awaitMigrations();
        }
    }

    private void maintainWithFailover(int host) {
        Map<DesignVm, Integer> replicaHosts = VmPlacement.localReplicaHosts(design);
        List<DesignVm> moved = affected.stream()
                .filter(vm -> vm.host() == host && replicaHosts.containsKey(vm))
                .toList();
        new FailureScript(design, trial, moved).plannedFailover(replicaHosts);
        trial.type("Install-HostUpdate -Name " + name(host));
        trial.pass(UPDATE_AND_RESTART);
    }

    private void moveVmsAway(int host) {
        trial.type("mstsc /v:" + design.hosts().get(host).name());
        boolean withStorage = design.storage().kind() == StorageLayout.Kind.LOCAL_DISKS;
        VmPlacement.maintenanceHosts(design).forEach((vm, target) -> {
            if (vm.host() == host) {
                String disks = " -IncludeStorage -DestinationStoragePath "
                        + quote(StorageBlueprint.localVolume(target, design));
                trial.type("Move-VM -Name " + quote(vm.name()) + " -ComputerName " + name(host) + " -DestinationHost "
                        + name(target) + (withStorage ? disks : ""));
                awaitMigrations();
            }
        });
    }

    private void moveStorage(DesignVm vm) {
        trial.type("Move-VMStorage -VMName " + quote(vm.name()) + " -ComputerName " + name(vm.host())
                + " -DestinationStoragePath " + quote(StorageBlueprint.destinationOf(vm, design)));
        VmId id = trial.state().vm(design.vms().indexOf(vm)).id();
        trial.await(state -> state.maintenance().move(id).isEmpty());
    }

    /// All nodes are paused first, so that no VM moves to another node of the same site.
    private void drainPrimarySite() {
        List<Integer> nodes = design.hostIndexes(DesignHost::primarySite);
        nodes.forEach(node -> trial.type("Suspend-ClusterNode -Name " + name(node)));
        for (int node : nodes) {
            trial.type("Suspend-ClusterNode -Name " + name(node) + " -Drain");
            awaitMigrations();
        }
        // A VM that could not leave shows as an outage when its host is restarted.
        nodes.stream()
                .filter(node -> !trial.state()
                        .vmsOn(trial.state().hosts().get(node).id())
                        .isEmpty())
                .forEach(node -> trial.type("Install-HostUpdate -Name " + name(node)));
    }

    private void plannedFailover(Map<DesignVm, Integer> replicaHosts) {
        onEachHost(DesignVm::host, "Stop-VM -Name ", "");
        onEachHost(DesignVm::host, "Start-VMFailover -VMName ", " -Prepare");
        trial.await(state -> state.replicas().current().stream().noneMatch(Replication::preparing));
        ToIntFunction<DesignVm> replicaHost = vm -> Objects.requireNonNull(replicaHosts.get(vm));
        onEachHost(replicaHost, "Start-VMFailover -VMName ", "");
        onEachHost(replicaHost, "Start-VM -Name ", "");
    }

    private void onEachHost(ToIntFunction<DesignVm> host, String cmdlet, String options) {
        Map<Integer, List<String>> names = new TreeMap<>();
        affected.forEach(vm -> names.computeIfAbsent(host.applyAsInt(vm), _ -> new ArrayList<>())
                .add(vm.name()));
        names.forEach((on, vms) -> OnCall.nameLists(vms)
                .forEach(list -> trial.type(cmdlet + list + options + " -ComputerName " + name(on))));
    }

    private void awaitMigrations() {
        trial.await(state -> state.migrations().isEmpty());
    }
}
