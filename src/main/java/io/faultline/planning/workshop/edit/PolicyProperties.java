package io.faultline.planning.workshop.edit;

import io.faultline.advisor.Answer;
import io.faultline.advisor.Demand;
import io.faultline.advisor.Need;
import io.faultline.advisor.OrganizationPolicy;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Told;
import io.faultline.advisor.architecture.StandardArchitecture;
import io.faultline.advisor.format.OrganizationPolicyReader;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.Witness;
import io.faultline.spaces.Resiliency;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;

/// The editable values of a scenario's policy.
public final class PolicyProperties {

    public static final ScenarioProperty<String> NAME =
            property("name", OrganizationPolicy::name, (policy, value) -> policy.name = value);
    public static final ScenarioProperty<Optional<Integer>> SPARE_HOSTS =
            property("spareHosts", OrganizationPolicy::spareHosts, (policy, value) -> policy.spareHosts = value);
    public static final ScenarioProperty<Optional<Integer>> HEADROOM = property(
            "headroomPercent", OrganizationPolicy::headroomPercent, (policy, value) -> policy.headroomPercent = value);
    public static final ScenarioProperty<Optional<Double>> VCPUS_PER_CORE =
            property("vcpusPerCore", OrganizationPolicy::vcpusPerCore, (policy, value) -> policy.vcpusPerCore = value);
    public static final ScenarioProperty<Boolean> ALLOW_CLOUD = property(
            "allowCloudServices",
            OrganizationPolicy::allowCloudServices,
            (policy, value) -> policy.allowCloudServices = value);
    public static final ScenarioProperty<Optional<WindowsVersion>> OLDEST_WINDOWS = property(
            "oldestWindows", OrganizationPolicy::oldestWindows, (policy, value) -> policy.oldestWindows = value);
    public static final ScenarioProperty<Boolean> REQUIRE_SUPPORT = property(
            "requireSupportedWindows",
            OrganizationPolicy::requireSupportedWindows,
            (policy, value) -> policy.requireSupportedWindows = value);
    public static final ScenarioProperty<List<Witness.Kind>> WITNESS_TYPES =
            property("witnessTypes", OrganizationPolicy::witnessTypes, (policy, value) -> policy.witnessTypes = value);
    public static final ScenarioProperty<List<Resiliency>> RESILIENCY_TYPES = property(
            "resiliencyTypes", OrganizationPolicy::resiliencyTypes, (policy, value) -> policy.resiliencyTypes = value);
    public static final ScenarioProperty<List<StandardArchitecture>> ARCHITECTURES = property(
            "preferredArchitectures",
            OrganizationPolicy::preferredArchitectures,
            (policy, value) -> policy.preferredArchitectures = value);
    public static final ScenarioProperty<List<StandardArchitecture>> FORBIDDEN_ARCHITECTURES = property(
            "forbiddenArchitectures",
            OrganizationPolicy::forbiddenArchitectures,
            (policy, value) -> policy.forbiddenArchitectures = value);
    public static final ScenarioProperty<Optional<Integer>> MINIMUM_S2D_NODES = property(
            "minimumS2dNodes", OrganizationPolicy::minimumS2dNodes, (policy, value) -> policy.minimumS2dNodes = value);
    public static final ScenarioProperty<Optional<Duration>> MAXIMUM_ROUND_TRIP = property(
            "maximumRoundTrip",
            OrganizationPolicy::maximumRoundTrip,
            (policy, value) -> policy.maximumRoundTrip = value);
    public static final ScenarioProperty<Optional<LocalDate>> ASSESSMENT_DATE =
            new ScenarioProperty<>("assessmentDate", Scenario::assessmentDate, Scenario::withAssessmentDate);

    private PolicyProperties() {}

    /// Replaces the policy with that of a file. The file's exceptions replace those for the same rules.
    public static Scenario apply(Scenario scenario, OrganizationPolicyReader.PolicyFile file) {
        return scenario.withPolicy(file.policy()).withAddedExemptions(file.exemptions());
    }

    /// Returns whether the policy requires protection in a situation. Clearing it also clears its targets.
    public static ScenarioProperty<Boolean> required(Need need) {
        return property(need.key(), policy -> policy.needs().containsKey(need), (policy, required) -> {
            if (required) {
                policy.needs.putIfAbsent(need, Demand.of(need, Told.YES));
            } else {
                policy.needs.remove(need);
            }
        });
    }

    /// Returns the highest RPO of a situation. Setting it requires the situation.
    public static ScenarioProperty<Optional<Duration>> rpo(Need need) {
        return target(need, "rpo", Demand::rpo, (old, rpo) -> new Demand(need, Told.YES, rpo, old.rto()));
    }

    /// Returns the highest RTO of a situation. Setting it requires the situation.
    public static ScenarioProperty<Optional<Duration>> rto(Need need) {
        return target(need, "rto", Demand::rto, (old, rto) -> new Demand(need, Told.YES, old.rpo(), rto));
    }

    private static ScenarioProperty<Optional<Duration>> target(
            Need need,
            String key,
            Function<Demand, Answer<Duration>> getter,
            BiFunction<Demand, Answer<Duration>, Demand> setter) {
        return property(
                need.key() + "-" + key,
                policy -> Optional.ofNullable(policy.needs().get(need))
                        .flatMap(demand -> getter.apply(demand).optional()),
                (policy, value) -> {
                    if (value.isPresent() || policy.needs.containsKey(need)) {
                        Demand old = policy.needs.getOrDefault(need, Demand.of(need, Told.YES));
                        policy.needs.put(
                                need, setter.apply(old, value.map(Answer::of).orElseGet(Answer::unknown)));
                    }
                });
    }

    private static <T> ScenarioProperty<T> property(
            String key, Function<OrganizationPolicy, T> getter, BiConsumer<OrganizationPolicy.Builder, T> setter) {
        return new ScenarioProperty<>(
                "policy-" + key,
                getter.compose(Scenario::policy),
                (scenario, value) ->
                        scenario.withPolicy(scenario.policy().with(policy -> setter.accept(policy, value))));
    }
}
