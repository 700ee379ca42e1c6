package io.faultline.grading;

import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Guard;
import io.faultline.lab.Past;
import io.faultline.lab.Variant;
import io.faultline.lab.view.LabView;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Watches the constraints of a lab from the start of an attempt to its end.
final class GuardWatch {
    private final List<Guard> guards;
    private final Variant variant;
    private final List<Verdict> intact;
    private final Map<String, Verdict> broken = new TreeMap<>();

    private final List<OutageWatch> outages;

    GuardWatch(List<Guard> guards, Variant variant, FabricState start) {
        this.outages = guards.stream()
                .filter(guard -> guard.outage().isPresent())
                .map(guard -> new OutageWatch(guard, variant, start))
                .toList();
        this.guards = guards;
        this.variant = variant;
        this.intact = guards.stream()
                .map(guard -> new Verdict(guard.id(), Verdict.State.OPEN, "", null, 0, variant.text(guard.rule()), ""))
                .toList();
    }

    void see(Moment moment, FabricState before, boolean byFault, Predicate<String> isReached) {
        outages.forEach(watch -> watch.see(moment, before, byFault, isReached)
                .ifPresent(verdict -> broken.put(verdict.checkId(), verdict)));
        for (Guard guard : guards) {
            if (!broken.containsKey(guard.id()) && moment.matches(guard.never().any())) {
                broken.put(guard.id(), violation(guard, moment));
            }
        }
    }

    private Verdict violation(Guard guard, Moment moment) {
        String said = guard.fail().about(moment.seen(Past.NOTHING, guard.never().any()));
        return new Verdict(
                guard.id(), Verdict.State.FAILED, said, moment.at(), -guard.penalty(), variant.text(guard.rule()), "");
    }

    void pardon(String id) {
        broken.remove(id);
    }

    List<Verdict> verdicts() {
        return broken.isEmpty()
                ? intact
                : intact.stream()
                        .map(verdict -> broken.getOrDefault(verdict.checkId(), verdict))
                        .toList();
    }

    int penalty() {
        return -broken.values().stream().mapToInt(Verdict::points).sum();
    }

    boolean voidsAttempt() {
        return guards.stream().anyMatch(guard -> guard.voids() && broken.containsKey(guard.id()));
    }

    /// Finds the VMs that the learner takes offline, for the constraints with an [OutageRule].
    ///
    /// A VM and its replica count as one. A VM that the learner created has no users.
    private static final class OutageWatch {

        private static final int MAX_NAMED = 4;

        /// @param cause empty unless the command does not explain it
        private record Outage(SimTime at, String clock, String cause) {}

        private final Guard guard;
        private final Variant variant;
        private final Set<String> withUsers;
        private final SequencedMap<String, Outage> charged = new LinkedHashMap<>();

        private final Set<String> failedHosts = new TreeSet<>();

        OutageWatch(Guard guard, Variant variant, FabricState start) {
            this.guard = guard;
            this.variant = variant;
            this.withUsers = start.vms().stream().map(vm -> vm.id().title()).collect(Collectors.toSet());
        }

        /// Returns the violation if the moment adds a VM to it.
        ///
        /// @param byFault whether the moment follows from a simulated failure or its repair
        @SuppressWarnings("ReferenceEquality") // unchanged parts of the state are shared
        Optional<Verdict> see(Moment moment, FabricState before, boolean byFault, Predicate<String> isReached) {
            FabricState after = moment.state();
            if (!moment.byLearner() || (before.residents() == after.residents() && before.hosts() == after.hosts())) {
                return Optional.empty();
            }
            int known = charged.size();
            Set<String> served = after.vms().stream()
                    .filter(vm -> LabView.servesUsers(after, vm))
                    .map(vm -> vm.id().title())
                    .collect(Collectors.toSet());
            for (Vm vm : before.vms()) {
                String name = vm.id().title();
                if (!served.contains(name)
                        && withUsers.contains(name)
                        && LabView.servesUsers(before, vm)
                        && after.vms().stream()
                                .anyMatch(
                                        now -> now.id().index() == vm.id().index() && !LabView.servesUsers(after, now))
                        && !guard.outage().orElseThrow().permits(vm, byFault, isReached, variant)) {
                    String cause = Guests.explainDrain(after, vm.id())
                            .map(reason -> ", because " + reason)
                            .orElse("");
                    charged.putIfAbsent(name, new Outage(moment.at(), moment.clock(), cause));
                    if (!after.host(vm.owner()).isRunning()) {
                        failedHosts.add(vm.owner().name());
                    }
                }
            }
            return charged.size() > known ? Optional.of(violation()) : Optional.empty();
        }

        private Verdict violation() {
            Outage first = charged.firstEntry().getValue();
            List<String> vms = List.copyOf(charged.keySet());
            String named = vms.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
                    + (vms.size() > MAX_NAMED ? " and others" : "");
            String seen = vms.size() == 1
                    ? "At " + first.clock() + ", " + named + " went offline" + first.cause() + "."
                    : "From " + first.clock() + ", " + vms.size() + " VMs went offline: " + named + ".";
            return new Verdict(
                    guard.id(),
                    Verdict.State.FAILED,
                    seen,
                    first.at(),
                    -guard.penalty() * vms.size(),
                    variant.text(guard.rule()),
                    "",
                    null,
                    Stream.concat(vms.stream(), failedHosts.stream()).toList());
        }
    }
}
