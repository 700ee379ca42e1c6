package io.faultline.planning.simulation.sweep;

import io.faultline.advisor.ActualLayout.HostRole;
import io.faultline.fabric.SiteId;
import io.faultline.fabric.command.Incident;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Drive;
import io.faultline.fabric.storage.DriveCondition;
import io.faultline.fabric.storage.Volume;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.design.DesignVm;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.result.failure.SingleFailure.Kind;
import io.faultline.planning.simulation.FailureRun;
import io.faultline.planning.simulation.FailureRunner;
import io.faultline.planning.simulation.FaultScripts;
import io.faultline.planning.simulation.Proof;
import io.faultline.planning.simulation.SimulationCoverage;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The components of a design that can fail, and the command that fails each. Not thread-safe.
final class FailureCatalog {

    private final InfrastructureDesign design;
    private final FailureRunner runner;
    private final FabricState initial;
    private final List<Vm> ownVms;
    private final Map<SingleFailure, String> commands = new LinkedHashMap<>();
    private final List<SingleFailure> swept;

    /// @throws io.faultline.source.ProblemException if the design cannot be simulated
    FailureCatalog(DesignResult assessed) {
        design = assessed.design();
        runner = FailureRunner.withReserve(assessed);
        initial = runner.initialState();
        Set<String> names = design.vms().stream().map(DesignVm::name).collect(Collectors.toSet());
        ownVms = initial.vms().stream()
                .filter(vm -> names.contains(vm.id().name()))
                .toList();
        List<Host> hosts = ownHosts();
        hosts.forEach(host -> add(Kind.HOST, host.id().name(), new Incident.FailHost(host.id())));
        addStorage(volume -> (volume.cluster() != null || volume.share()) && !volume.isPooled());
        initial.storage().drives().stream()
                .filter(drive -> drive.pool() != null && drive.isCapacity())
                .map(Drive::id)
                .findFirst()
                .ifPresent(drive ->
                        add(Kind.STORAGE, "Drive " + drive, new Incident.StrikeDrive(drive, DriveCondition.DEAD)));
        hosts.stream()
                .map(host -> host.site().name())
                .forEach(site -> commands.put(new SingleFailure(Kind.SITE, site), FaultScripts.site(site)));
        swept = List.copyOf(commands.keySet());
        if (ofKind(Kind.STORAGE).findAny().isEmpty()) {
            addStorage(volume -> !volume.isPooled());
        }
        hosts.stream().findFirst().ifPresent(this::addWitnessAndLinks);
    }

    /// Returns the hosts, beginning at the primary site. A blueprint can have more, such as Azure.
    private List<Host> ownHosts() {
        return design.hosts().stream()
                .sorted(Comparator.comparing(host -> !host.primarySite()))
                .map(DesignHost::name)
                .filter(name -> design.layout().host(name).role() != HostRole.STAND_IN)
                .flatMap(name ->
                        initial.hosts().stream().filter(host -> host.id().name().equals(name)))
                .toList();
    }

    /// Adds each storage system that holds disks of VMs. All of its volumes fail together.
    private void addStorage(Predicate<Volume> selected) {
        Map<String, String> systems = FaultScripts.storageSystems(initial, ownVms, selected);
        SimulationCoverage.standInStorage(design).ifPresent(systems::remove);
        systems.forEach((name, script) -> commands.put(new SingleFailure(Kind.STORAGE, name), script));
    }

    /// The links of the primary site, to the second site and to Azure, fail together.
    private void addWitnessAndLinks(Host primary) {
        initial.clusters().stream()
                .filter(cluster -> cluster.nodes().contains(primary.id())
                        && cluster.quorum().hasWitness())
                .forEach(cluster -> add(Kind.WITNESS, "Witness", new Incident.FailWitness(cluster.id())));
        SiteId site = primary.site();
        String links = initial.places().lines().stream()
                .filter(line -> line.one().equals(site) || line.other().equals(site))
                .map(line -> FaultScripts.of(new Incident.FailSiteLine(line.one(), line.other())))
                .collect(Collectors.joining("; "));
        if (!links.isEmpty()) {
            commands.put(new SingleFailure(Kind.WAN_LINK, "WAN link"), links);
        }
    }

    private void add(Kind kind, String component, Incident incident) {
        commands.put(new SingleFailure(kind, component), FaultScripts.of(incident));
    }

    /// Returns the hosts, then the shared storage, then the sites with the primary site first.
    List<SingleFailure> swept() {
        return swept;
    }

    /// Returns the failures whose worst stands for a kind: the primary site, or the hosts or storage systems. Of more
    /// than a [Proof] has runs, the hosts with the most VM memory are taken.
    List<SingleFailure> representing(Kind kind) {
        Map<String, Long> memory = ownVms.stream()
                .collect(Collectors.groupingBy(vm -> vm.owner().name(), Collectors.summingLong(Vm::needs)));
        Stream<SingleFailure> candidates = kind == Kind.HOST
                ? ofKind(kind)
                        .filter(host -> memory.containsKey(host.component()))
                        .sorted(Comparator.comparingLong(host -> -memory.getOrDefault(host.component(), 0L)))
                : ofKind(kind);
        return candidates.limit(kind == Kind.SITE ? 1 : Proof.runsFor(design)).toList();
    }

    private Stream<SingleFailure> ofKind(Kind kind) {
        return commands.keySet().stream().filter(failure -> failure.kind() == kind);
    }

    /// Returns the time until operators act.
    Duration decision() {
        return runner.decision();
    }

    /// Plans the run of a failure.
    ///
    /// @throws IllegalArgumentException if the design has no such component
    FailureRun plan(SingleFailure failure) {
        String command = commands.get(failure);
        if (command == null) {
            throw new IllegalArgumentException("The subject has no such failure of the kind " + failure.kind() + ".");
        }
        return runner.failAtWorstMoment(command, failure.kind() == Kind.SITE);
    }
}
