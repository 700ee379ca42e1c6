package io.faultline.planning.workshop.edit;

import io.faultline.advisor.Answer;
import io.faultline.advisor.Demand;
import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Told;
import io.faultline.advisor.Workload;
import io.faultline.planning.environment.TierMatcher;
import io.faultline.planning.environment.Tiers;
import io.faultline.planning.workshop.WorkshopRefusedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/// The editable values of one group of VMs. Groups have no ID, so an instance follows its group through the
/// scenarios that it sees, also when the group is renamed or another one is removed.
public final class GroupProperties {

    private List<String> names;
    private int index;
    private Workload lastSeen;

    public GroupProperties(Scenario scenario, int index) {
        this.index = index;
        names = namesIn(scenario);
        lastSeen = scenario.workloads().get(index);
    }

    /// Appends a group with an unused name and no requirements of its own.
    public static Scenario add(Scenario scenario) {
        List<String> taken = namesIn(scenario);
        String name = IntStream.rangeClosed(1, taken.size() + 1)
                .mapToObj(number -> "Group " + number)
                .filter(candidate -> taken.stream().noneMatch(candidate::equalsIgnoreCase))
                .findFirst()
                .orElseThrow();
        return Tiers.save(scenario, name, name, List.of(), Answer.unknown());
    }

    public Scenario remove(Scenario scenario) {
        List<Workload> groups = new ArrayList<>(scenario.workloads());
        if (locate(scenario)) {
            groups.remove(index);
        }
        return scenario.withWorkloads(groups);
    }

    public ScenarioProperty<String> name() {
        return property("name", Workload::name, (group, name) -> {
            if (name.isBlank()) {
                throw new WorkshopRefusedException("Enter a name for the group.");
            }
            if (name.equalsIgnoreCase(TierMatcher.OTHER_VMS)
                    || others(names).stream().anyMatch(name::equalsIgnoreCase)) {
                throw new WorkshopRefusedException("A group of that name exists already.");
            }
            group.name = name;
        });
    }

    public ScenarioProperty<Workload.Kind> kind() {
        return property("kind", Workload::kind, (group, value) -> group.kind = value);
    }

    public ScenarioProperty<Optional<Integer>> vms() {
        return property(
                "vms", group -> group.vms().optional(), (group, value) -> group.vms = ScenarioProperty.toAnswer(value));
    }

    public ScenarioProperty<Optional<Long>> memory() {
        return property(
                "memory",
                group -> group.memory().optional(),
                (group, value) -> group.memory = ScenarioProperty.toAnswer(value));
    }

    public ScenarioProperty<Optional<Long>> writes() {
        return property(
                "writes",
                group -> group.writes().optional(),
                (group, value) -> group.writes = ScenarioProperty.toAnswer(value));
    }

    public ScenarioProperty<Optional<Long>> storage() {
        return property(
                "storage",
                group -> group.resources().storage().optional(),
                (group, value) -> group.storage = ScenarioProperty.toAnswer(value));
    }

    public ScenarioProperty<Optional<Integer>> vcpus() {
        return property(
                "vcpus",
                group -> group.resources().vcpus().optional(),
                (group, value) -> group.vcpus = ScenarioProperty.toAnswer(value));
    }

    public ScenarioProperty<Optional<Long>> averageWrites() {
        return property(
                "averageWrites",
                group -> group.resources().averageWrites().optional(),
                (group, value) -> group.averageWrites = ScenarioProperty.toAnswer(value));
    }

    public ScenarioProperty<Told> applicationReplication() {
        return property(
                "applicationReplication",
                Workload::applicationReplication,
                (group, value) -> group.applicationReplication = value);
    }

    public DemandProperties demand(Need need) {
        return new DemandProperties(
                property("", Workload::demands, (group, value) -> group.demands = value), need, Told.UNKNOWN);
    }

    private <T> ScenarioProperty<T> property(String key, Function<Workload, T> getter, BiConsumer<Builder, T> setter) {
        return new ScenarioProperty<>("group", this::read, this::write).part(key, getter, (group, value) -> {
            var builder = new Builder(group);
            setter.accept(builder, value);
            return builder.build();
        });
    }

    private Workload read(Scenario scenario) {
        if (locate(scenario)) {
            lastSeen = scenario.workloads().get(index);
        }
        return lastSeen;
    }

    private Scenario write(Scenario scenario, Workload group) {
        if (!locate(scenario)) {
            throw new WorkshopRefusedException("Another editor has removed this group.");
        }
        List<Workload> groups = new ArrayList<>(scenario.workloads());
        groups.set(index, group);
        return scenario.withWorkloads(groups);
    }

    private boolean locate(Scenario scenario) {
        List<String> current = namesIn(scenario);
        if (index >= 0 && (current.size() != names.size() || !others(current).equals(others(names)))) {
            index = current.indexOf(names.get(index));
        }
        names = current;
        return index >= 0;
    }

    private List<String> others(List<String> all) {
        return IntStream.range(0, all.size())
                .filter(other -> other != index)
                .mapToObj(all::get)
                .toList();
    }

    private static List<String> namesIn(Scenario scenario) {
        return scenario.workloads().stream().map(Workload::name).toList();
    }

    private static final class Builder {
        String name;
        Workload.Kind kind;
        Map<Need, Demand> demands;
        Answer<Long> writes;
        Answer<Long> memory;
        Answer<Integer> vms;
        Told applicationReplication;
        List<String> match;
        Answer<Long> storage;
        Answer<Integer> vcpus;
        Answer<Long> averageWrites;

        Builder(Workload group) {
            name = group.name();
            kind = group.kind();
            demands = group.demands();
            writes = group.writes();
            memory = group.memory();
            vms = group.vms();
            applicationReplication = group.applicationReplication();
            match = group.match();
            storage = group.resources().storage();
            vcpus = group.resources().vcpus();
            averageWrites = group.resources().averageWrites();
        }

        Workload build() {
            return new Workload(
                    name,
                    kind,
                    demands,
                    writes,
                    memory,
                    vms,
                    applicationReplication,
                    match,
                    new Workload.Resources(storage, vcpus, averageWrites));
        }
    }
}
