package io.faultline.grading;

import io.faultline.fabric.state.FabricState;
import io.faultline.lab.Guard;
import io.faultline.lab.Past;
import io.faultline.lab.Variant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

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
}
