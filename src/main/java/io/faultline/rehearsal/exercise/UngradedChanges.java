package io.faultline.rehearsal.exercise;

import io.faultline.fabric.Rows;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.Table;
import io.faultline.rehearsal.exercise.ExerciseProposal.UngradedChange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the changes of a recording that no check requires.
///
/// It compares the whole state of the simulator, takes back each lasting difference in turn, and asks whether the
/// checks still pass. So a setting that is added to the simulator is reported without any change here.
final class UngradedChanges {

    /// Record types and components that hold progress, history or what the simulator derives, and no setting.
    private static final List<String> NOT_SETTINGS = List.of("""
        SimTime Session Moves Cut Drain Joining Flapping Failures Pause VmIndex SendQueues ChangeLog ReplicationTally
        Shipment RecoveryPoint ReplicaFailover WitnessFailure NetworkOutage Stall Copies Health StorageJob TaskRun
        UpdatingRun VaultJob StorageMove CheckpointMerge HostLife.epoch HostLife.silences HostLife.next Node.vote
        HostNetworking.explicit Cluster.nodes Cluster.coreGroupDrainedFrom Quorum.witnessWeight Quorum.former Volume.next
        Vm.starts Vm.heartbeatOk Vm.role Vm.wanted Vm.drainedFrom Vm.features Vm.bootFailed VmDisks.grown
        Residents.guests Residents.held Residents.leftOver ComputerAccount.known ComputerAccount.changes
        LocalStorage.next StoragePool.metadata Replicas.sending Replicas.of Replication.schedule Replication.tries
        Replication.preparing Replication.seeded ReplicationEnds ReplicationSettings.server""".split("\\s+", -1));

    /// Components that mostly change along with others. They are reported only if nothing that their command did is
    /// graded.
    private static final List<String> SIDE_EFFECTS = List.of(
            "Node.state",
            "Node.paused",
            "Vm.state",
            "VmDisks.bytes",
            "VhdInventory.detached",
            "Drive.pool",
            "HyperV.switches");

    /// The first value of a part, and what changed it last.
    ///
    /// @param command empty if it changed only while time passed
    private record Change(@Nullable Object original, String command, String owner, String component) {

        String label() {
            String words = component.substring(component.indexOf('.') + 1).replaceAll("(?<=[a-z])(?=[A-Z])", " ");
            return words.toLowerCase(Locale.ROOT) + (owner.isEmpty() ? "" : " of " + owner);
        }
    }

    private enum Coverage {
        GRADED,
        UNGRADED,
        SIDE_EFFECT
    }

    private final Map<List<String>, Change> changes = new LinkedHashMap<>();
    private final List<CreationSettings.Setting> creationSettings = new ArrayList<>();
    private FabricState latest;

    UngradedChanges(FabricState start) {
        latest = start;
    }

    /// Notes what has changed since the previous call.
    ///
    /// @param command the command that has just run; empty if time has passed
    void observe(FabricState state, String command) {
        compare(List.of(), latest, state, command, "", "");
        latest = state;
    }

    /// Notes the settings that a command gave to new objects.
    void addCreationSettings(List<CreationSettings.Setting> settings) {
        creationSettings.addAll(settings);
    }

    /// Returns the parts in which two states differ, with their values in the first.
    static List<CreationSettings.Alternative> differences(FabricState first, FabricState second) {
        var comparison = new UngradedChanges(first);
        comparison.observe(second, "");
        return comparison.changes.entrySet().stream()
                .map(change -> new CreationSettings.Alternative(
                        change.getKey(), change.getValue().original()))
                .toList();
    }

    private void compare(
            List<String> path,
            @Nullable Object before,
            @Nullable Object after,
            String command,
            String owner,
            String property) {
        Object present = after == null ? before : after;
        if (present == null
                || Objects.equals(before, after)
                || NOT_SETTINGS.contains(present.getClass().getSimpleName())) {
            return;
        }
        String name = StateTree.parts(present).values().stream()
                .limit(1)
                .filter(id -> owner.isEmpty() && present instanceof Record && StateTree.isId(id))
                .map(Object::toString)
                .findFirst()
                .orElse(owner);
        if (!StateTree.hasParts(before) || !StateTree.hasParts(after)) {

            changes.merge(
                    path,
                    new Change(before, command, name, property),
                    (first, _) -> new Change(
                            first.original(), command.isEmpty() ? first.command() : command, name, property));
            return;
        }
        Map<String, Object> old = StateTree.parts(before);
        Map<String, Object> current = StateTree.parts(after);
        String type = present.getClass().getSimpleName() + ".";
        boolean collection = present instanceof List<?> || present instanceof Rows<?>;
        Stream.concat(old.keySet().stream(), current.keySet().stream())
                .distinct()
                .filter(key -> !NOT_SETTINGS.contains(type + key))
                .forEach(key -> compare(
                        Stream.concat(path.stream(), Stream.of(key)).toList(),
                        old.get(key),
                        current.get(key),
                        command,
                        name,
                        collection ? property : type + key));
    }

    /// Returns the changes without which the checks still pass, by command.
    List<UngradedChange> find(Predicate<FabricState> passes) {
        Map<String, Set<String>> ungraded = new LinkedHashMap<>();
        Set<String> graded = new TreeSet<>();
        List<Map.Entry<Change, Coverage>> open = new ArrayList<>();
        changes.forEach((path, change) -> {
            Object parent = StateTree.find(latest, path.subList(0, path.size() - 1));
            if (parent == null || Objects.equals(change.original(), StateTree.find(latest, path))) {
                return;
            }
            Coverage coverage = classify(path, change, parent, passes);
            if (coverage == Coverage.GRADED) {
                graded.add(change.command());
            } else {
                open.add(Map.entry(change, coverage));
            }
        });
        for (var entry : open) {
            String command = entry.getKey().command();
            if (entry.getValue() == Coverage.UNGRADED || (!command.isEmpty() && !graded.contains(command))) {
                ungraded.computeIfAbsent(command, _ -> new TreeSet<>())
                        .add(entry.getKey().label());
            }
        }
        for (CreationSettings.Setting setting : creationSettings) {
            if (graded.contains(setting.command()) && isUngraded(setting, passes)) {
                ungraded.computeIfAbsent(setting.command(), _ -> new TreeSet<>())
                        .add(setting.parameter());
            }
        }
        List<UngradedChange> found = new ArrayList<>();
        ungraded.forEach((command, labels) -> {
            String note = (command.isEmpty() ? "Later effects: " : "Partly graded. No check for: ")
                    + String.join(", ", labels) + ".";
            found.add(new UngradedChange(command, command.isEmpty() || graded.contains(command) ? note : ""));
        });
        return found;
    }

    /// Returns whether a setting has lasted, and the checks require no part of it.
    private boolean isUngraded(CreationSettings.Setting setting, Predicate<FabricState> passes) {
        List<Coverage> parts = setting.alternatives().stream()
                .filter(part -> StateTree.find(
                                latest, part.path().subList(0, part.path().size() - 1))
                        != null)
                .filter(part -> !Objects.equals(part.value(), StateTree.find(latest, part.path())))
                .map(part -> replace(part.path(), part.value(), passes))
                .toList();
        return parts.contains(Coverage.UNGRADED) && !parts.contains(Coverage.GRADED);
    }

    /// Returns whether the checks notice another value at the path.
    private Coverage replace(List<String> path, @Nullable Object value, Predicate<FabricState> passes) {
        try {
            return StateTree.replace(latest, path, value) instanceof FabricState other && !passes.test(other)
                    ? Coverage.GRADED
                    : Coverage.UNGRADED;
        } catch (ReflectiveOperationException | IndexOutOfBoundsException | NoSuchElementException cannotChangeAlone) {
            return Coverage.SIDE_EFFECT;
        }
    }

    private Coverage classify(List<String> path, Change change, Object parent, Predicate<FabricState> passes) {
        Coverage coverage = replace(path, change.original(), passes);
        if (coverage != Coverage.UNGRADED) {
            return coverage;
        }
        // A whole object can come or go with a graded one, as a replica VM does.
        return parent instanceof Rows<?> || parent instanceof Table<?> || SIDE_EFFECTS.contains(change.component())
                ? Coverage.SIDE_EFFECT
                : Coverage.UNGRADED;
    }
}
