package io.faultline.planning.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.design.DesignVm;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.ChangeKind;
import io.faultline.planning.simulation.DesignBlueprint;
import io.faultline.testing.SharedAssessments;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Domain controllers run on different hosts, and replicate between sites as Active Directory does.
@NullMarked
@Tag("long")
class DomainControllerDesignTest {
    private static final String HOST_FAILURE = "unplannedHostFailure: {rto: 10m}";

    private static Scenario scenario(String needs, String have) {
        return Scenario.of("test.yaml", """
                format: faultline/scenario/1
                needs: {%s}
                have: {vmCount: 6, vcpus: 16, vmMemory: 96GB, vmStorage: 1TB, domain: yes, %s}
                workloads: [{name: DC, kind: domainController, vms: 2, memory: 8GB}, {name: ERP, vms: 1, memory: 64GB}]
                """.formatted(needs, have));
    }

    private static Scenario twoSites(String rpo, String have) {
        return scenario(
                "siteDisaster: {rpo: " + rpo + ", rto: 8h}",
                "secondSite: yes, betweenSites: 1Gbit/s, roundTrip: 14ms, writes: 2MB/s, azure: no, " + have);
    }

    private static DesignResult design(Scenario scenario) {
        return SharedAssessments.of(scenario).recommended();
    }

    private static List<DesignVm> controllers(DesignResult design) {
        return design.design().vms().stream().filter(vm -> vm.group() == 0).toList();
    }

    private static String instructions(RunbookPlan plan) {
        return plan.procedures().stream()
                .flatMap(procedure -> procedure.steps().stream())
                .map(step -> step.toStep("", RunbookStep.Status.FAILED, "", Optional.empty()))
                .map(step -> step.instruction() + step.commands())
                .toList()
                .toString();
    }

    @Test
    void theyRunOnDifferentHostsAlthoughOneHasMuchMoreFreeMemory() {
        DesignResult design = design(scenario(HOST_FAILURE, ""));

        assertThat(controllers(design)).extracting(DesignVm::host).hasSize(2).doesNotHaveDuplicates();
        assertThat(DesignBlueprint.fabric(design.design()).blueprint().state().vms())
                .filteredOn(vm -> !vm.spec().policy().antiAffinity().isEmpty())
                .hasSize(2);
        assertThat(design.checks(CheckOutcome.WARNING))
                .noneMatch(check -> check.rule().equals("DCV-003"));
    }

    @Test
    void aSingleHostGetsAWarning() {
        assertThat(design(twoSites("4h", "hosts: 1, hostMemory: 256GB")).checks(CheckOutcome.WARNING))
                .anyMatch(
                        check -> check.rule().equals("DCV-003") && check.text().contains("the only host"));
    }

    @Test
    void theRunbookSetsAntiAffinityAndSeparatesThem() {
        Scenario scenario = scenario(HOST_FAILURE + ", plannedHostMaintenance: yes", "");
        RunbookPlan plan = RunbookOperator.plan(scenario);
        var operator = new RunbookOperator(plan);
        ProcedurePlan setup = operator.advanceTo(plan, "Set up the VMs");
        assertThat(operator.follow(setup)).isEmpty();
        List<Vm> members = operator.state().vms().stream()
                .filter(vm -> !vm.spec().policy().antiAffinity().isEmpty())
                .toList();
        assertThat(members).hasSize(2);

        assertThat(operator.run("Move-ClusterVirtualMachineRole -Cluster CLU1 -Name "
                        + members.getFirst().id().title() + " -Node "
                        + members.getLast().owner()))
                .isEmpty();
        StepPlan separate = setup.steps().getLast();
        assertThat(separate.observe(operator.state()).asExpected()).isFalse();
        assertThat(operator.run(separate.script().replaceAll("\\$null = Move-Cluster.*", ""))
                        .toString())
                .contains("shares a node");
        assertThat(operator.run(separate.script())).isEmpty();
        assertThat(separate.observe(operator.state()).asExpected()).isTrue();
    }

    @Test
    void unnamedVmsThatMustBeApartGetAStep() {
        assertThat(instructions(RunbookOperator.plan(scenario(HOST_FAILURE, "machinesApart: yes"))))
                .contains("AntiAffinityClassNames = 'SET'");
        assertThat(instructions(RunbookOperator.plan(scenario(HOST_FAILURE, "machinesApart: no"))))
                .doesNotContain("'SET'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3h   |                           | PT3H    |
            179m |                           | PT15M   | -ReplicationFrequencyInMinutes 15
            17m  |                           | PT15M   | -ReplicationFrequencyInMinutes 15
            16m  |                           | PT30S   | -bor 1
            1h   | siteLinkInterval: 20m     | PT30M   |
            5m   | siteLinkNotification: yes | PT30S   |
            """)
    void theSiteLinkDecidesTheirRpo(String rpo, @Nullable String have, Duration expected, @Nullable String command) {
        Scenario scenario = twoSites(rpo, have == null ? "" : have);
        DesignResult design = design(scenario);
        RunbookPlan plan = RunbookPlan.of(scenario, design);

        assertThat(design.requirements().getFirst().expected().orElseThrow().rpo())
                .isEqualTo(expected);
        assertThat(design.changes())
                .filteredOn(change -> change.kind() == ChangeKind.SITE_LINK)
                .hasSize(command == null ? 0 : 1);
        assertThat(instructions(plan)).contains("Install-ADDSDomainController", command == null ? "dcdiag" : command);
        assertThat(plan.procedures())
                .filteredOn(procedure -> procedure.title().startsWith("Failover to"))
                .singleElement()
                .satisfies(failover ->
                        assertThat(failover.preconditions().toString()).contains("domain controllers and DNS"));
    }
}
