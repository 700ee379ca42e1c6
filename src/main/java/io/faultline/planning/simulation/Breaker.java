package io.faultline.planning.simulation;

import io.faultline.fabric.command.Command;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.Timer;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Simulation;
import io.faultline.kernel.Snapshot;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.simulation.Blow.Timing;
import io.faultline.source.ProblemException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Looks for the least that a fabric does not stand: every fault alone, then every two of those that it stands alone,
/// at once and one after the other; then what would mend most of it. One strike a step; use it from one thread.
public final class Breaker {
    private static final SimTime BEGUN = SimTime.ZERO.plus(Duration.ofMinutes(30));

    private final FailureRunner runner;
    private final Optional<Fabric> design;
    private final Limits limits;
    private final List<Fault> faults;
    private final List<Mend> mends;
    private final Deque<Runnable> steps = new ArrayDeque<>();
    /// What a fault alone has led to.
    private final Map<Fault, FailureRun> alone = new HashMap<>();
    private final List<Struck> struck = new ArrayList<>();
    private final List<Mended> mended = new ArrayList<>();
    private int done;

    /// @param broken it did not keep what was asked
    public record Struck(Blow blow, Outcome outcome, boolean broken) {}

    /// @param left how many of the blows that broke the fabric still do
    /// @param fixesWorst whether it withstands the first of them, which is the one that is shown
    public record Mended(Mend mend, int left, boolean fixesWorst) {}

    /// @param struck all that was tried
    /// @param broken the least that breaks it, the worst first; whatever contains one of these breaks it too
    /// @param mended what helps, the most first
    /// @param size   of the search, as far as it is known
    public record Found(
            List<Fault> faults, List<Struck> struck, List<Struck> broken, List<Mended> mended, int done, int size) {

        public boolean isOver() {
            return done == size;
        }

        /// The worst that came of these together; nothing where one of them alone is enough, or it was not tried yet.
        public Optional<Struck> of(Fault one, Fault other) {
            return struck.stream()
                    .filter(each -> each.blow().has(one) && each.blow().has(other))
                    .filter(each -> each.blow().faults().size() == (one.equals(other) ? 1 : 2))
                    .min(Comparator.comparing(Struck::outcome, Outcome.WORST_FIRST));
        }
    }

    /// Plans the single failures.
    ///
    /// @param bought what could be built instead, beside what can be done with what is there
    private Breaker(
            FailureRunner runner, Limits limits, List<Mend> bought, Optional<Fabric> design, boolean hostsAlike) {
        this.design = design;
        this.runner = runner;
        this.limits = limits;
        this.faults = Faults.of(runner.initialState(), hostsAlike);
        this.mends = new ArrayList<>(Mend.of(runner.initialState()));
        this.mends.addAll(bought);
        faults.forEach(fault -> steps.add(() -> strikeAlone(fault)));
        steps.add(this::pairs);
    }

    /// Of a design, half an hour after its start. What could be bought for it is tried, too.
    ///
    /// @throws io.faultline.source.ProblemException when no such fabric can be
    public static Breaker of(InfrastructureDesign design) {
        Fabric fabric = DesignBlueprint.fabric(design);
        List<Mend> bought = new ArrayList<>();
        addIfPossible(bought, "Add one host", "requires a server", design.withSpareHost());
        if (design.topology().secondaryHosts() == 0 && !design.replicatesVms()) {
            addIfPossible(
                    bought,
                    "Replicate every VM to a separate host",
                    "requires a server with memory and disks for all VMs",
                    design.withStandbyHost());
        }
        Limits limits = Limits.of(design.scenario().together());
        boolean hostsAlike = design.scenario().actual().hosts().isEmpty();
        var runner = new FailureRunner(running(fabric), fabric.decision(), FailureRunner.longestRecovery(design));
        return new Breaker(runner, limits, bought, Optional.of(fabric), hostsAlike);
    }

    private static void addIfPossible(List<Mend> mends, String title, String price, InfrastructureDesign changed) {
        try {
            mends.add(Mend.bought(title, price, running(DesignBlueprint.fabric(changed))));
        } catch (ProblemException impossible) {
            // A third node for a nested mirror, or a 65th for a cluster, is no remedy to offer.
        }
    }

    private static Snapshot<FabricState> running(Fabric fabric) {
        Simulation<FabricState, Command, Event, Timer> life = fabric.start();
        life.advanceTo(BEGUN);
        return life.snapshot();
    }

    /// Of a fabric that runs, as it is now; what is there can be mended, and nothing is bought.
    public static Breaker of(Snapshot<FabricState> fabric, Limits limits, Duration decision) {
        return new Breaker(
                new FailureRunner(fabric, decision, Duration.ZERO), limits, List.of(), Optional.empty(), true);
    }

    /// The design that is struck, where it is one.
    public Optional<Fabric> design() {
        return design;
    }

    public Limits limits() {
        return limits;
    }

    /// @return whether there is more to do
    public boolean next() {
        Runnable step = steps.poll();
        if (step != null) {
            step.run();
            done++;
        }
        return !steps.isEmpty();
    }

    /// What is known so far.
    public Found found() {
        List<Struck> broken = broken();
        return new Found(
                faults,
                List.copyOf(struck),
                broken,
                mended.stream()
                        .filter(one -> one.left() < broken.size())
                        .sorted(Comparator.comparing((Mended one) -> !one.fixesWorst())
                                .thenComparingInt(Mended::left))
                        .toList(),
                done,
                done + steps.size());
    }

    private List<Struck> broken() {
        return struck.stream()
                .filter(Struck::broken)
                .sorted(Comparator.comparingInt(
                                (Struck one) -> one.blow().faults().size())
                        .thenComparing(Struck::outcome, Outcome.WORST_FIRST))
                .toList();
    }

    private void strikeAlone(Fault fault) {
        FailureRun run = run(runner, List.of(fault));
        alone.put(fault, run);
        add(Blow.alone(fault), run.outcome());
    }

    private void pairs() {
        List<Fault> stood = faults.stream().filter(fault -> !isBroken(fault)).toList();
        for (int i = 0; i < stood.size(); i++) {
            for (int j = i + 1; j < stood.size(); j++) {
                pair(stood.get(i), stood.get(j));
            }
        }
        steps.add(this::mend);
    }

    /// A second patch begins when the first one is over, and nothing stands the loss of both sites.
    private void pair(Fault one, Fault other) {
        if (one.kind() == other.kind() && one.kind() != Fault.Kind.PART) {
            return;
        }
        boolean patched = one.kind() == Fault.Kind.PATCH || other.kind() == Fault.Kind.PATCH;
        Fault first = other.kind() == Fault.Kind.PATCH ? other : one;
        Fault second = first == one ? other : one;
        steps.add(() -> strike(Blow.of(first, second, Timing.AT_ONCE)));
        if (!patched) {
            steps.add(() -> strike(Blow.of(first, second, Timing.LATER)));
            steps.add(() -> strike(Blow.of(second, first, Timing.LATER)));
        }
    }

    /// Not again what breaks at once.
    private void strike(Blow blow) {
        boolean known = struck.stream()
                .anyMatch(one -> one.broken()
                        && one.blow().faults().size() == 2
                        && blow.faults().stream().allMatch(one.blow()::has));
        if (!known) {
            add(blow, outcome(runner, blow, alone.get(blow.first())));
        }
    }

    private void add(Blow blow, Outcome outcome) {
        struck.add(new Struck(blow, outcome, !limits.of(blow).isKeptBy(outcome)));
    }

    private boolean isBroken(Fault fault) {
        return struck.stream().anyMatch(one -> one.broken() && one.blow().equals(Blow.alone(fault)));
    }

    private void mend() {
        List<Blow> blows = broken().stream().map(Struck::blow).toList();
        if (!blows.isEmpty()) {
            faults.stream()
                    .filter(fault ->
                            !fault.redundancy().isEmpty() && blows.stream().anyMatch(blow -> blow.has(fault)))
                    .forEach(fault -> mends.add(Mend.redundant(fault)));
            mends.forEach(mend -> steps.add(() -> {
                List<Blow> left = left(mend, blows);
                mended.add(new Mended(mend, left.size(), !left.contains(blows.getFirst())));
            }));
        }
    }

    private List<Blow> left(Mend mend, List<Blow> blows) {
        if (mend.repair()) {
            return blows.stream().filter(blow -> blow.timing() != Timing.LATER).toList();
        }
        if (mend.prevents().isPresent()) {
            // The other fault of a pair is one that the fabric withstands alone.
            return blows.stream()
                    .filter(blow -> !blow.has(mend.prevents().get()))
                    .toList();
        }
        FailureRunner changed = mend.fabric().map(runner::in).orElse(runner);
        FailureRunner better = mend.lines().isEmpty()
                ? changed
                : changed.runNow(mend.lines(), false).afterwards();
        return blows.stream()
                .filter(blow -> !limits.of(blow).isKeptBy(outcome(better, blow, null)))
                .toList();
    }

    /// Simulates one fault or two.
    ///
    /// @param firstAlone the run of the first fault, if it is known
    private static Outcome outcome(FailureRunner from, Blow blow, @Nullable FailureRun firstAlone) {
        if (blow.timing() != Timing.LATER) {
            return run(from, blow.faults()).outcome();
        }
        FailureRun before = firstAlone != null ? firstAlone : run(from, List.of(blow.first()));
        return run(before.afterwards(), List.of(blow.second().orElseThrow()))
                .outcome()
                .after(before.outcome());
    }

    private static FailureRun run(FailureRunner from, List<Fault> together) {
        return from.runNow(
                together.stream().flatMap(fault -> fault.lines().stream()).toList(),
                together.stream().anyMatch(fault -> fault.kind() == Fault.Kind.SITE));
    }
}
