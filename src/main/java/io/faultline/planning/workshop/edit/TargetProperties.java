package io.faultline.planning.workshop.edit;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.TargetHardware;
import io.faultline.advisor.TargetHardware.Storage;
import io.faultline.advisor.TargetHardware.Strategy;
import io.faultline.advisor.architecture.StandardArchitecture;
import io.faultline.planning.workshop.WorkshopRefusedException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The editable values of the target hardware.
public final class TargetProperties {

    private static final ScenarioProperty<TargetHardware> TARGET =
            new ScenarioProperty<>("target", Scenario::target, Scenario::withTarget);

    private TargetProperties() {}

    /// Returns the strategy. A host count or size means something else with another strategy, so it is not carried
    /// over. The returned property restores it when its strategy is selected again.
    public static ScenarioProperty<Optional<Strategy>> strategy() {
        Map<Optional<Strategy>, TargetHardware> earlier = new HashMap<>();
        return TARGET.part("strategy", TargetHardware::strategy, (before, strategy) -> {
            earlier.put(before.strategy(), before);
            var empty = new TargetHardware(strategy, strategy.flatMap(_ -> before.storage()), Holdings.NEW);
            return earlier.getOrDefault(strategy, empty)
                    .withArchitecture(before.architecture())
                    .withCompared(before.compared());
        });
    }

    /// Returns the storage type. Selecting shared storage removes the drives of a pool.
    public static ScenarioProperty<Optional<Storage>> storage() {
        return TARGET.part("storage", TargetHardware::storage, (before, storage) -> {
            TargetHardware target = withStorage(before, storage);
            return target.withValues(target.values().only(target::accepts));
        });
    }

    public static ScenarioProperty<Optional<StandardArchitecture>> architecture() {
        return TARGET.part("architecture", TargetHardware::architecture, TargetHardware::withArchitecture);
    }

    /// Returns one of [TargetHardware#FIELDS]; empty means that the advisor sizes it.
    public static <T> ScenarioProperty<Optional<T>> value(ScenarioField<T> field) {
        return TARGET.part(
                TargetHardware.keyOf(field), target -> target.values().get(field), (before, value) -> {
                    TargetHardware target = withStorage(before, before.storage())
                            .withValues(before.values().with(field, ScenarioProperty.toAnswer(value)));
                    if (value.isPresent() && !target.accepts(field)) {
                        throw new WorkshopRefusedException(
                                "This value does not apply to the selected hardware and storage.");
                    }
                    target.socketError().ifPresent(error -> {
                        throw new WorkshopRefusedException(error);
                    });
                    return target;
                });
    }

    /// As in a scenario file, hardware without a strategy describes new hosts.
    private static TargetHardware withStorage(TargetHardware target, Optional<Storage> storage) {
        return new TargetHardware(
                Optional.of(target.strategy().orElse(Strategy.REPLACE)),
                storage,
                target.values(),
                target.architecture(),
                target.compared());
    }
}
