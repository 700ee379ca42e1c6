package io.faultline.workshop;

import io.faultline.advisor.Scenario;
import io.faultline.environment.Environment;
import io.faultline.environment.EnvironmentOptions;
import io.faultline.environment.InventoryClusters;
import io.faultline.inventory.Inventory;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/// What the designs of a workshop are calculated from, at one revision.
///
/// @param given       the scenario as the facilitator entered it
/// @param clusters    those of the inventory
/// @param environment empty without an inventory, or if `problem` says why it cannot be built
/// @param today       the assessment date, unless the scenario states one
public record WorkshopInputs(
        int revision,
        Scenario given,
        EnvironmentOptions options,
        Optional<Inventory> inventory,
        List<InventoryClusters.Summary> clusters,
        Optional<Environment> environment,
        String problem,
        LocalDate today) {

    static WorkshopInputs of(
            int revision, Scenario given, EnvironmentOptions options, Optional<Inventory> inventory, LocalDate today) {
        Optional<InventoryClusters> clusters = inventory.map(InventoryClusters::of);
        Optional<Environment> environment = Optional.empty();
        String problem = "";
        try {
            environment = clusters.map(all -> all.environment(options, given.withDefaultDate(today)));
        } catch (ProblemException invalid) {
            problem = describe(invalid);
        }
        return new WorkshopInputs(
                revision,
                given,
                options,
                inventory,
                clusters.map(InventoryClusters::summaries).orElse(List.of()),
                environment,
                problem,
                today);
    }

    static String describe(ProblemException invalid) {
        Problem first = invalid.problems().getFirst();
        return (first.message() + " " + first.maybe()).strip();
    }

    /// Returns the scenario that is assessed.
    public Scenario scenario() {
        return environment.map(Environment::scenario).orElseGet(() -> given.withDefaultDate(today));
    }

    @Override
    public String toString() {
        return "workshop inputs at revision " + revision;
    }
}
