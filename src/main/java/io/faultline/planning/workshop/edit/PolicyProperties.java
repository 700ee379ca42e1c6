package io.faultline.planning.workshop.edit;

import io.faultline.advisor.OrganizationPolicy;
import io.faultline.advisor.RuleExemption;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.architecture.StandardArchitecture;
import io.faultline.advisor.format.OrganizationPolicyReader;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.Witness;
import io.faultline.spaces.Resiliency;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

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
    public static final ScenarioProperty<Optional<LocalDate>> ASSESSMENT_DATE =
            new ScenarioProperty<>("assessmentDate", Scenario::assessmentDate, Scenario::withAssessmentDate);

    private PolicyProperties() {}

    /// Replaces the policy with that of a file. The file's exceptions replace those for the same rules.
    public static Scenario apply(Scenario scenario, OrganizationPolicyReader.PolicyFile file) {
        List<String> rules = file.exemptions().stream().map(RuleExemption::rule).toList();
        Stream<RuleExemption> kept = scenario.exemptions().stream().filter(old -> !rules.contains(old.rule()));
        return scenario.withPolicy(file.policy())
                .withExemptions(Stream.concat(kept, file.exemptions().stream()).toList());
    }

    private static <T> ScenarioProperty<T> property(
            String key, Function<OrganizationPolicy, T> getter, BiConsumer<Builder, T> setter) {
        return new ScenarioProperty<>("policy-" + key, getter.compose(Scenario::policy), (scenario, value) -> {
            var builder = new Builder(scenario.policy());
            setter.accept(builder, value);
            return scenario.withPolicy(builder.build());
        });
    }

    private static final class Builder {
        String name;
        Optional<Integer> spareHosts;
        Optional<Integer> headroomPercent;
        Optional<Double> vcpusPerCore;
        boolean allowCloudServices;
        Optional<WindowsVersion> oldestWindows;
        boolean requireSupportedWindows;
        List<Witness.Kind> witnessTypes;
        List<Resiliency> resiliencyTypes;
        List<StandardArchitecture> preferredArchitectures;

        Builder(OrganizationPolicy policy) {
            name = policy.name();
            spareHosts = policy.spareHosts();
            headroomPercent = policy.headroomPercent();
            vcpusPerCore = policy.vcpusPerCore();
            allowCloudServices = policy.allowCloudServices();
            oldestWindows = policy.oldestWindows();
            requireSupportedWindows = policy.requireSupportedWindows();
            witnessTypes = policy.witnessTypes();
            resiliencyTypes = policy.resiliencyTypes();
            preferredArchitectures = policy.preferredArchitectures();
        }

        OrganizationPolicy build() {
            return new OrganizationPolicy(
                    name,
                    spareHosts,
                    headroomPercent,
                    vcpusPerCore,
                    allowCloudServices,
                    oldestWindows,
                    requireSupportedWindows,
                    witnessTypes,
                    resiliencyTypes,
                    preferredArchitectures);
        }
    }
}
