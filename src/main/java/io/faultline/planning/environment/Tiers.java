package io.faultline.planning.environment;

import io.faultline.advisor.Answer;
import io.faultline.advisor.Demand;
import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Workload;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Edits the tiers of a scenario, which are its workloads.
public final class Tiers {

    private Tiers() {}

    /// Adds a tier, or replaces the name and targets of the one called `previousName`.
    ///
    /// @param demands replace those of the tier for the same needs
    /// @param writes  the peak of its VMs together, in bytes per second
    public static Scenario save(
            Scenario scenario, String previousName, String name, List<Demand> demands, Answer<Long> writes) {
        List<Workload> tiers = new ArrayList<>(scenario.workloads());
        int index = tiers.stream().map(Workload::name).toList().indexOf(previousName);
        Workload before = index >= 0
                ? tiers.remove(index)
                : new Workload(name, Workload.Kind.OTHER, Map.of(), Answer.unknown(), Answer.unknown());
        Map<Need, Demand> all = new EnumMap<>(before.demands());
        demands.forEach(demand -> all.put(demand.need(), demand));
        tiers.add(
                index >= 0 ? index : tiers.size(),
                new Workload(
                        name,
                        before.kind(),
                        all,
                        writes,
                        before.memory(),
                        before.vms(),
                        before.applicationReplication(),
                        before.match(),
                        before.resources()));
        return scenario.withWorkloads(tiers);
    }

    public static Scenario remove(Scenario scenario, String name) {
        return scenario.withWorkloads(scenario.workloads().stream()
                .filter(tier -> !tier.name().equals(name))
                .toList());
    }

    /// Moves VMs into a tier by their exact names. If there is no such tier, they belong to none afterwards.
    public static Scenario assign(Scenario scenario, String name, Collection<String> vms) {
        Set<String> moved = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        moved.addAll(vms);
        return scenario.withWorkloads(scenario.workloads().stream()
                .map(tier -> withMatch(
                        tier,
                        Stream.concat(
                                        tier.match().stream().filter(entry -> !moved.contains(entry)),
                                        tier.name().equals(name) ? moved.stream() : Stream.empty())
                                .toList()))
                .toList());
    }

    /// Moves VMs from one tier into a new one with the same targets. A name that is taken gets a number.
    public static Scenario separate(
            Scenario scenario, String from, String name, Workload.Kind kind, Collection<String> vms) {
        List<Workload> tiers = new ArrayList<>(scenario.workloads());
        String unused = IntStream.rangeClosed(1, tiers.size() + 1)
                .mapToObj(number -> number == 1 ? name : name + " " + number)
                .filter(candidate ->
                        tiers.stream().noneMatch(tier -> tier.name().equalsIgnoreCase(candidate)))
                .findFirst()
                .orElseThrow();
        Map<Need, Demand> demands = tiers.stream()
                .filter(tier -> tier.name().equals(from))
                .findFirst()
                .map(Workload::demands)
                .orElse(Map.of());
        tiers.add(new Workload(unused, kind, demands, Answer.unknown(), Answer.unknown()));
        return assign(scenario.withWorkloads(tiers), unused, vms);
    }

    /// Keeps the tiers and their targets, without any VM names.
    public static Scenario unassignAll(Scenario scenario) {
        return scenario.withWorkloads(scenario.workloads().stream()
                .map(tier -> withMatch(tier, List.of()))
                .toList());
    }

    private static Workload withMatch(Workload tier, List<String> match) {
        return new Workload(
                tier.name(),
                tier.kind(),
                tier.demands(),
                tier.writes(),
                tier.memory(),
                tier.vms(),
                tier.applicationReplication(),
                match,
                tier.resources());
    }
}
