package io.faultline.planning.environment.migration;

import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.TargetHardware;
import io.faultline.fabric.WindowsVersion;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.environment.Environment;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The work of moving one cluster from VMware to Hyper-V, which comes on top of a design's required changes.
///
/// @param windows the version of the target hosts
/// @param summary one sentence per site to show beside the required changes
/// @param vms those of the assessed cluster that are in scope, whether they run or not
public record MigrationPlan(WindowsVersion windows, String summary, List<MigrationTask> work, List<VmReadiness> vms) {
    /// What the readiness of a VM does and does not say.
    public static final String NOTICE = "Guests are compared with Microsoft's lists of " + GuestCatalog.DATE
            + ". Applications and the support life cycle of a guest are not checked.";

    /// Returns the plan for the scenario's target; empty unless the inventory is from VMware.
    public static Optional<MigrationPlan> of(Environment environment) {
        Scenario scenario = environment.scenario();
        WindowsVersion windows = scenario.target()
                .values()
                .get(ScenarioField.WINDOWS)
                // Replacement hosts do not get the version of the old ones.
                .or(() -> scenario.have()
                        .get(ScenarioField.WINDOWS)
                        .filter(_ -> !scenario.target().is(TargetHardware.Strategy.REPLACE)))
                .orElse(WindowsVersion.WS2025);
        boolean ordered = Stream.of(
                        ScenarioField.SECOND_SITE_HOSTS,
                        ScenarioField.SECOND_SITE_HOST_MEMORY,
                        ScenarioField.SECOND_SITE_HOST_CORES)
                .anyMatch(scenario.target().values()::has);
        return plan(environment, windows, environment.hosts().size())
                .map(plan -> plan.withSecondSite(environment, scenario, ordered));
    }

    /// Returns the plan for the Windows version of a design; empty unless the inventory is from VMware.
    public static Optional<MigrationPlan> of(Environment environment, InfrastructureDesign design) {
        int unused = environment.scenario().target().strategy().isPresent()
                ? 0
                : environment.scenario().actual().hosts().size()
                        - design.scenario().actual().hosts().size();
        return plan(
                        environment,
                        design.get(ScenarioField.WINDOWS),
                        environment.hosts().size() - unused)
                .map(plan -> design.topology().secondaryHosts() == 0
                        ? plan
                        : plan.withSecondSite(
                                environment, design.scenario(), !design.layout().hasRecoveryHosts()));
    }

    private MigrationPlan withSecondSite(Environment environment, Scenario scenario, boolean replaced) {
        WindowsVersion version =
                scenario.have().get(ScenarioField.SECOND_SITE_WINDOWS).orElse(windows);
        return environment
                .recovery()
                .map(site -> new MigrationPlanner(site, version).addAsSecondSite(this, replaced))
                .orElse(this);
    }

    private static Optional<MigrationPlan> plan(Environment environment, WindowsVersion windows, int usedHosts) {
        return environment.source().isVmware()
                ? Optional.of(new MigrationPlanner(environment, windows, usedHosts).plan())
                : Optional.empty();
    }

    /// Returns the VMs in scope that appear to be VMware management appliances.
    public List<VmReadiness> appliances() {
        return vms.stream().filter(vm -> !vm.appliance().isEmpty()).toList();
    }

    /// Returns the URLs of the Microsoft pages on which this plan rests.
    public List<String> sources() {
        return Stream.concat(
                        Stream.of(MigrationPlanner.CONVERSION_PAGE, GuestCatalog.GENERATION_PAGE),
                        vms.stream()
                                .map(VmReadiness::source)
                                .filter(url -> !url.isEmpty())
                                .sorted())
                .distinct()
                .toList();
    }
}
