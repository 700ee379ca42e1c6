package io.faultline.planning.simulation;

import static io.faultline.console.ScriptArguments.quote;

import io.faultline.fabric.command.Command;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Simulation;
import io.faultline.kernel.Snapshot;
import io.faultline.planning.design.DesignVm;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.replication.ReplicationLoad;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Simulates the write peak for which a design's RPO was calculated, and finds the moments at which a failure loses the
/// most data. The blueprint has the average rates, and `Set-VMLoad` raises them for the peak. Not thread-safe.
final class WritePeak {

    /// A cycle of every replication frequency begins here.
    private static final Duration START = Duration.ofMinutes(15);

    /// So many moments are compared, which finds the largest loss to about a thousandth of the simulated time.
    private static final int SAMPLES = 1_000;

    /// The environment at one moment of the peak or its aftermath.
    ///
    /// @param commands      what has changed the write rates until then
    /// @param behindSeconds what a failure would lose
    record Moment(Snapshot<FabricState> snapshot, SimTime at, List<Outcome.Line> commands, double behindSeconds) {}

    private record Sender(String host, long rate) {}

    private final InfrastructureDesign design;
    private final Simulation<FabricState, Command, Event, Timer> life;
    private final Map<String, DesignVm> vms = new HashMap<>();
    private final Map<Integer, Moment> worstByGroup = new TreeMap<>();

    /// The VMs that write at their peak, by the time at which they stop.
    private final TreeMap<Duration, List<DesignVm>> peaking = new TreeMap<>();

    private final Duration end;
    private final Duration interval;
    private List<Outcome.Line> commands = List.of();
    private Duration elapsed = Duration.ZERO;

    private WritePeak(InfrastructureDesign design, Simulation<FabricState, Command, Event, Timer> environment) {
        this.design = design;
        life = environment.at(environment.snapshot());
        Duration last = START;
        for (DesignVm vm : design.vms()) {
            vms.put(vm.name(), vm);
            design.replication()
                    .load(design, vm)
                    .filter(WritePeak::isSimulated)
                    .ifPresent(load -> peaking.computeIfAbsent(START.plus(load.peakDuration()), _ -> new ArrayList<>())
                            .add(vm));
        }
        for (ReplicationLoad load : design.replication().loads().values()) {
            // The log that covers the end of the peak arrives within one data loss, and its successor within another.
            Duration settled =
                    START.plus(load.peakDuration()).plus(load.dataLoss().multipliedBy(2));
            last = isSimulated(load) && settled.compareTo(last) > 0 ? settled : last;
        }
        end = last;
        interval = Duration.ofSeconds(Math.max(1, end.minus(START).toSeconds() / SAMPLES));
    }

    /// Returns the peak of a design, if it has one that builds a backlog.
    ///
    /// @param environment at its start; it is not changed
    static Optional<WritePeak> in(
            InfrastructureDesign design, Simulation<FabricState, Command, Event, Timer> environment) {
        return occursIn(design) ? Optional.of(new WritePeak(design, environment)) : Optional.empty();
    }

    /// Returns whether a stated peak exceeds a link that carries the average.
    static boolean occursIn(InfrastructureDesign design) {
        return design.replication().loads().values().stream().anyMatch(WritePeak::isSimulated);
    }

    private static boolean isSimulated(ReplicationLoad load) {
        return load.hasBacklog() && load.traffic().peakKnown() && !load.isMeasured();
    }

    /// Simulates up to the next moment, and returns whether there is more to do.
    boolean step() {
        if (elapsed.compareTo(end) >= 0) {
            return false;
        }
        Duration next = elapsed.plus(elapsed.compareTo(START) < 0 ? Duration.ofMinutes(1) : interval);
        if (!peaking.isEmpty() && peaking.firstKey().compareTo(next) < 0) {
            next = peaking.firstKey();
        }
        life.advanceTo(life.now().plus(next.minus(elapsed)));
        if (elapsed.compareTo(START) < 0 && next.equals(START)) {
            peaking.values().forEach(raised -> setRates(raised, true));
        }
        elapsed = next;
        Optional.ofNullable(peaking.remove(elapsed)).ifPresent(lowered -> setRates(lowered, false));
        compare();
        return true;
    }

    /// Returns the worst moment of each group of replicated VMs, the worst first, after simulating what remains.
    List<Moment> worstMoments() {
        boolean more = true;
        while (more) {
            more = step();
        }
        return worstByGroup.values().stream()
                .sorted(Comparator.comparingDouble(Moment::behindSeconds).reversed())
                .toList();
    }

    private void compare() {
        for (Replication replication : life.state().replicas().current()) {
            DesignVm vm = vms.get(replication.primary().title());
            if (vm != null) {
                double behind = replication.log().behind(life.now());
                Moment worst = worstByGroup.get(vm.group());
                if (worst == null || behind > worst.behindSeconds()) {
                    worstByGroup.put(vm.group(), new Moment(snapshot(), life.now(), commands, behind));
                }
            }
        }
    }

    private Snapshot<FabricState> snapshot() {
        return worstByGroup.values().stream()
                .filter(moment -> moment.at().equals(life.now()))
                .map(Moment::snapshot)
                .findFirst()
                .orElseGet(life::snapshot);
    }

    private void setRates(List<DesignVm> selected, boolean peak) {
        Map<String, Long> rates = selected.stream()
                .collect(Collectors.toMap(
                        DesignVm::name,
                        vm -> peak
                                ? vm.writeBytesPerSecond()
                                : design.replication().steadyWrites(design, vm)));
        Map<Sender, List<String>> names = new LinkedHashMap<>();
        for (Replication replication : life.state().replicas().current()) {
            String name = replication.primary().title();
            Long rate = rates.get(name);
            if (rate != null) {
                String host = life.state().vm(replication.primary()).owner().name();
                names.computeIfAbsent(new Sender(host, rate), _ -> new ArrayList<>())
                        .add(name);
            }
        }
        Trial operator = new Trial(life, _ -> false).following(commands);
        names.forEach((sender, all) -> OnCall.nameLists(all)
                .forEach(list -> operator.type("Set-VMLoad -Name " + list + " -ChangeRate " + sender.rate()
                        + " -ComputerName " + quote(sender.host()))));
        commands = operator.outcome().done();
    }
}
