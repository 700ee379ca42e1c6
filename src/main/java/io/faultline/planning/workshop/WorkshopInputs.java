package io.faultline.planning.workshop;

import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.UnitPrices;
import io.faultline.advisor.architecture.StandardArchitecture;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.EnvironmentOptions;
import io.faultline.planning.environment.InventoryClusters;
import io.faultline.planning.environment.ListedVm;
import io.faultline.planning.inventory.Inventory;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/// What the designs of a workshop are calculated from, at one revision.
///
/// @param vms         the entries of all clusters
/// @param clusters    those of the inventory
/// @param environment empty without an inventory, or if `problem` says why it cannot be built
/// @param today       the assessment date, unless the scenario states one
/// @param limits      those with which the environment is built
/// @param standard    the server's policy, if it applies
public record WorkshopInputs(
        int revision,
        WorkshopAnswers answers,
        Optional<Inventory> inventory,
        List<InventoryClusters.Summary> clusters,
        List<ListedVm> vms,
        Optional<Environment> environment,
        String problem,
        LocalDate today,
        ProductLimits limits,
        Optional<StandardPolicy> standard) {

    /// Identifies the list of designs. Adding or removing an architecture changes it, but starts no revision.
    public record Version(int revision, List<StandardArchitecture> compared, boolean underStandard) {
        static Version of(int revision, WorkshopAnswers answers, Optional<StandardPolicy> standard) {
            return new Version(revision, answers.given().target().compared(), standard.isPresent());
        }
    }

    static WorkshopInputs of(
            int revision,
            WorkshopAnswers answers,
            Optional<Inventory> inventory,
            LocalDate today,
            ProductLimits limits,
            Optional<StandardPolicy> standard) {
        Optional<InventoryClusters> clusters = inventory.map(listed -> InventoryClusters.of(listed, limits));
        Optional<Environment> environment = Optional.empty();
        String problem = "";
        try {
            environment = clusters.map(all -> all.environment(answers.options(), assessed(answers, standard, today)));
        } catch (ProblemException invalid) {
            problem = describe(invalid);
        }
        return new WorkshopInputs(
                revision,
                answers,
                inventory,
                clusters.map(InventoryClusters::summaries).orElse(List.of()),
                clusters.map(InventoryClusters::listedVms).orElse(List.of()),
                environment,
                problem,
                today,
                limits,
                standard);
    }

    private static Scenario assessed(WorkshopAnswers answers, Optional<StandardPolicy> standard, LocalDate today) {
        Scenario given = answers.withoutPrices().given();
        return standard.map(policy -> policy.applyTo(given)).orElse(given).withDefaultDate(today);
    }

    /// Returns the inputs of a scenario that is not stored and has no inventory.
    public static WorkshopInputs of(int revision, Scenario given, LocalDate today, Optional<StandardPolicy> standard) {
        return of(revision, WorkshopAnswers.of(given), Optional.empty(), today, ProductLimits.shipped(), standard);
    }

    public Version version() {
        return Version.of(revision, answers, standard);
    }

    WorkshopInputs withPrices(UnitPrices prices) {
        return new WorkshopInputs(
                revision,
                answers.withScenario(given().withPrices(prices)),
                inventory,
                clusters,
                vms,
                environment,
                problem,
                today,
                limits,
                standard);
    }

    public static String describe(ProblemException invalid) {
        Problem first = invalid.problems().getFirst();
        return (first.message() + " " + first.maybe()).strip();
    }

    /// Returns the scenario as the facilitator entered it for the selected cluster.
    public Scenario given() {
        return answers.given();
    }

    /// Returns the scenario as it was entered, under the server's policy.
    public Scenario governed() {
        return standard.map(policy -> policy.applyTo(given())).orElseGet(this::given);
    }

    /// Returns whether an exception for a rule can only be made in the server's policy file.
    public boolean enforcesStandard(String rule) {
        return standard.filter(policy -> policy.isEnforcedBy(rule)).isPresent();
    }

    public EnvironmentOptions options() {
        return answers.options();
    }

    public List<String> clusterNames() {
        return clusters.stream().map(InventoryClusters.Summary::name).toList();
    }

    /// Returns the name of the selected cluster; empty without an inventory.
    public String cluster() {
        return options().cluster().isEmpty() && !clusters.isEmpty()
                ? clusters.getFirst().name()
                : options().cluster();
    }

    /// Returns the inputs as they are when another cluster is selected.
    public WorkshopInputs forCluster(String name) {
        return name.equals(cluster())
                ? this
                : of(revision, answers.select(name, answers.byCluster(cluster())), inventory, today, limits, standard);
    }

    WorkshopAnswers answersWith(EnvironmentOptions other) {
        if (clusters.isEmpty()) {
            return answers.withOptions(other);
        }
        String name;
        try {
            name = other.cluster().isEmpty()
                    ? clusters.getFirst().name()
                    : InventoryClusters.of(inventory.orElseThrow()).titleOf(other.cluster());
        } catch (ProblemException unknown) {
            throw new WorkshopRefusedException(describe(unknown));
        }
        if (other.secondSite().equals(name)) {
            throw new WorkshopRefusedException("A cluster cannot be its own second site. Select another one.");
        }
        if (!other.secondSite().isEmpty()) {
            requireCluster(other.secondSite());
        }
        return answers.select(name, answers.byCluster(cluster()))
                .withOptions(new EnvironmentOptions(name, other.includePoweredOff(), other.secondSite()));
    }

    void requireCluster(String name) {
        if (!clusterNames().contains(name)) {
            throw new WorkshopRefusedException("The inventory has no cluster " + name + ". Select another one.");
        }
    }

    /// Returns the scenario that is assessed. It has no prices, so that changing them repeats no calculation.
    public Scenario scenario() {
        return environment
                .map(Environment::scenario)
                .orElseGet(() -> assessed(answers, standard, today).forCluster(""));
    }

    @Override
    public String toString() {
        return "workshop inputs at revision " + revision;
    }
}
