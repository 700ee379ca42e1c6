package io.faultline.rehearsal.health;

import static io.faultline.lab.health.HealthFact.CLUSTER_ONLINE;
import static io.faultline.lab.health.HealthFact.VM_ONLINE;

import io.faultline.lab.health.HealthFact;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The health facts of one state, compared with those of another.
///
/// @param readings  all readings of the later state
/// @param onlineVms how many VMs were online in the earlier state
public record HealthComparison(List<HealthReading> readings, List<Loss> losses, long onlineVms) {

    /// A reading that is worse than before.
    ///
    /// @param added     whether the earlier state has no such reading, so that it is compared with a healthy one
    /// @param newObject whether its object did not exist in the earlier state
    public record Loss(HealthReading reading, boolean added, boolean newObject) {}

    static HealthComparison of(EnvironmentHealth start, EnvironmentHealth end) {
        Map<HealthReading.Key, HealthReading> before = new LinkedHashMap<>();
        start.observed().forEach(reading -> before.put(reading.key(), reading));
        if (end.tested().stream().anyMatch(HealthReading::isUnhealthy)) {
            start.tested().forEach(reading -> before.put(reading.key(), reading));
        }
        Set<String> names = start.observed().stream().map(HealthReading::name).collect(Collectors.toSet());
        List<HealthReading> readings = end.readings();
        List<Loss> losses = new ArrayList<>();
        for (HealthReading reading : readings) {
            HealthReading earlier = before.remove(reading.key());
            boolean worse = earlier == null
                    ? reading.scale() == HealthReading.Scale.CONDITION && reading.isUnhealthy()
                    : reading.scale() != HealthReading.Scale.CLUSTER_WIDE && reading.level() < earlier.level();
            if (worse) {
                losses.add(new Loss(reading, earlier == null, !names.contains(reading.name())));
            }
        }
        before.values().stream()
                .filter(reading -> reading.scale() == HealthReading.Scale.PRESENCE)
                .forEach(reading -> losses.add(new Loss(reading, false, false)));
        return new HealthComparison(
                readings,
                losses,
                start.observed().stream()
                        .filter(reading -> reading.fact() == VM_ONLINE && !reading.isUnhealthy())
                        .count());
    }

    /// Adds the losses of a replication that the setup removed and that was recreated with weaker settings.
    HealthComparison withHidden(List<HealthReading> original, EnvironmentHealth start) {
        Map<HealthReading.Key, Long> hidden = new LinkedHashMap<>();
        original.stream()
                .filter(reading -> reading.fact() == HealthFact.REPLICATION_SETTINGS
                        || reading.fact() == HealthFact.REPLICATION_ENCRYPTION)
                .forEach(reading -> hidden.put(reading.key(), reading.level()));
        start.observed().forEach(reading -> hidden.remove(reading.key()));
        Stream<Loss> worse = readings.stream()
                .filter(reading -> reading.level() < hidden.getOrDefault(reading.key(), Long.MIN_VALUE))
                .map(reading -> new Loss(reading, false, false));
        return new HealthComparison(
                readings, Stream.concat(losses.stream(), worse).toList(), onlineVms);
    }

    /// Drops the losses that only undo a setting of the lab's setup, such as memory that it raised too far.
    ///
    /// @param original the readings before the setup
    HealthComparison withoutRestored(List<HealthReading> original) {
        Map<HealthReading.Key, HealthReading> before = new LinkedHashMap<>();
        original.forEach(reading -> before.put(reading.key(), reading));
        return new HealthComparison(
                readings,
                losses.stream()
                        .filter(loss -> !isRestored(loss.reading(), before))
                        .toList(),
                onlineVms);
    }

    private boolean isRestored(HealthReading lost, Map<HealthReading.Key, HealthReading> original) {
        if (isVlan(lost)) {
            return readings.stream()
                    .anyMatch(now -> isVlan(now)
                            && now.key().object() == lost.key().object()
                            && original.containsKey(now.key()));
        }
        HealthReading before = original.get(lost.key());
        boolean isSetting = lost.fact() == HealthFact.VM_ANTI_AFFINITY
                || (lost.scale() == HealthReading.Scale.AMOUNT && lost.fact() != HealthFact.DRIVE);
        return isSetting && before != null && lost.level() >= before.level();
    }

    private static boolean isVlan(HealthReading reading) {
        return reading.fact() == HealthFact.VM_NETWORK && reading.scale() == HealthReading.Scale.PRESENCE;
    }

    /// Returns a comparison in which nothing explains the losses with these keys.
    HealthComparison withUnexplained(Set<HealthReading.Key> keys) {
        UnaryOperator<HealthReading> changed =
                reading -> keys.contains(reading.key()) ? reading.withoutCauses() : reading;
        return new HealthComparison(
                readings.stream().map(changed).toList(),
                losses.stream()
                        .map(loss -> new Loss(changed.apply(loss.reading()), loss.added(), loss.newObject()))
                        .toList(),
                onlineVms);
    }

    /// Returns the losses that explain a loss. A stopped cluster and its stopped nodes could explain each other; the
    /// cluster is then the cause.
    List<Loss> causesOf(Loss loss) {
        HealthReading effect = loss.reading();
        return losses.stream()
                .filter(other -> effect.isExplainedBy(other.reading())
                        && !(effect.fact() == CLUSTER_ONLINE && other.reading().isExplainedBy(effect)))
                .toList();
    }

    /// Returns the losses that no other loss explains.
    public List<Loss> rootCauses() {
        return losses.stream().filter(loss -> causesOf(loss).isEmpty()).toList();
    }

    /// Returns the root causes that can have led to a loss, which is its own if nothing explains it.
    List<Loss> rootCausesOf(Loss loss) {
        List<Loss> reached = new ArrayList<>(List.of(loss));
        List<Loss> roots = new ArrayList<>();
        for (int i = 0; i < reached.size(); i++) {
            List<Loss> causes = causesOf(reached.get(i));
            if (causes.isEmpty()) {
                roots.add(reached.get(i));
            }
            reached.addAll(
                    causes.stream().filter(cause -> !reached.contains(cause)).toList());
        }
        return roots;
    }
}
