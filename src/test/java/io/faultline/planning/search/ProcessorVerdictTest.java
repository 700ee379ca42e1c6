package io.faultline.planning.search;

import static io.faultline.planning.search.Assessments.ASSESSOR;
import static io.faultline.planning.search.Assessments.changes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.advisor.Need;
import io.faultline.advisor.Processor;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.report.AdviceSummary;
import io.faultline.planning.report.json.AssessmentJson;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.bill.PurchaseKind;
import io.faultline.planning.result.verdict.ChangeKind;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.DesignCondition;
import io.faultline.planning.result.verdict.ProcessorDirection;
import io.faultline.planning.result.verdict.ProcessorDirection.Migration;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.simulation.DesignBlueprint;
import io.faultline.planning.simulation.RandomScenarios;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
@Tag("long")
class ProcessorVerdictTest {
    private static final String SKYLAKE = "processors: ['Xeon Gold 6130']";
    private static final String FULL_CLUSTER = SKYLAKE + ", vcpus: 300";

    private static Assessment assess(String have, String more) {
        return ASSESSOR.assess(Scenario.of("test.yaml", """
                format: faultline/scenario/1
                needs: { plannedHostMaintenance: yes, unplannedHostFailure: { rto: 10m } }
                have: { windows: 2022, datacenterEdition: yes, domain: yes, hosts: 3, hostCores: 32, hostMemory: 256GB,
                  oneCluster: yes, sharedStorage: yes, witness: yes, vmCount: 12, vmMemory: 200GB, vmStorage: 2TB,
                """ + "  " + have + " }\n" + more));
    }

    private static List<String> orderedHosts(DesignResult design) {
        return design.bill().lines().stream()
                .filter(line -> line.kind() == PurchaseKind.HOST)
                .map(BillLine::specification)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Xeon Gold 6130 | Xeon Gold 6430 | LIVE                     | NEEDS_COMPATIBILITY_MODE | MET
        Xeon Gold 6430 | Xeon Gold 6338 | NEEDS_COMPATIBILITY_MODE | LIVE                     | MET_IF
        Xeon Gold 6430 | Emerald Rapids | LIVE                     | LIVE                     | MET
        Xeon Gold 6430 | Sierra Forest  | NEEDS_COMPATIBILITY_MODE | NEEDS_COMPATIBILITY_MODE | MET_IF
        Xeon Gold 6130 | EPYC 9354      | SHUT_DOWN                | SHUT_DOWN                | MET_IF
        EPYC 9354      | Xeon Gold 6430 | SHUT_DOWN                | SHUT_DOWN                | MET_IF
        Intel          | Xeon Gold 6430 | UNKNOWN                  | UNKNOWN                  | MET_IF
        """)
    void aRefreshHasBothDirections(String old, String next, Migration there, Migration back, VerdictState state) {
        Assessment assessment = assess("processors: ['" + old + "'], newHosts: '" + next + "'", "");
        Processor present =
                assessment.scenario().have().processors().or(List.of()).getFirst();
        Processor planned = assessment
                .scenario()
                .have()
                .get(ScenarioField.NEW_HOSTS)
                .orElseThrow()
                .processor();

        assertThat(assessment.recommended().cpuCompatibility().directions())
                .containsExactlyInAnyOrder(
                        new ProcessorDirection(present, planned, there),
                        new ProcessorDirection(planned, present, back));
        assertThat(assessment.recommended().cpuCompatibility().state()).contains(state);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "target: replace"})
    void summaryCardAndJsonSayThatOnlyTheWayBackNeedsTheMode(String target) {
        Assessment assessment = assess(SKYLAKE + ", newHosts: 'Xeon Gold 6430'", target);

        assertThat(AdviceSummary.write(assessment).replaceAll("\\s+", " "))
                .contains("Met. VMs live-migrate from Intel Skylake to Sapphire Rapids.")
                .contains(
                        "started on the newer host needs compatibility mode to move back; enabling it takes one shutdown")
                .doesNotContain("between all hosts");
        assertThat(assessment.recommended().cpuSummary().text())
                .isEqualTo("Live to newer CPUs, back only in compatibility mode");
        assertThat(AssessmentJson.of(assessment).at("/designs/0/cpuCompatibility/directions"))
                .extracting(node -> node.get("from").asString() + ": "
                        + node.get("migration").asString())
                .containsExactly("Intel Skylake: live", "Intel Sapphire Rapids: needs-compatibility-mode");
    }

    @Test
    void equalHostsHaveNoDirections() {
        DesignResult design = assess(SKYLAKE, "").recommended();

        assertThat(design.cpuCompatibility().directions()).isEmpty();
        assertThat(design.cpuCompatibility().text()).contains("between all hosts");
        assertThat(design.limits()).isEmpty();
    }

    @Test
    void mixedHostsNeedOneShutdownForTheMode() {
        DesignResult design = assess("processors: ['Xeon Gold 6430', 'Xeon Gold 6338', 'Xeon Gold 6130']", "")
                .recommended();

        assertThat(design.cpuCompatibility().directions()).hasSize(6);
        assertThat(design.cpuCompatibility().text())
                .startsWith(
                        "VMs live-migrate from Intel Skylake to Ice Lake, and from Intel Skylake and Intel Ice Lake to Sapphire Rapids.")
                .containsOnlyOnce("shutdown")
                .containsOnlyOnce("compatibility mode");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "target: replace"})
    void hostsOfAnotherVendorAreKeptAndTheVmsMoveWhileOff(String target) {
        DesignResult design =
                assess(SKYLAKE + ", newHosts: 'EPYC 9354'", target).recommended();

        assertThat(orderedHosts(design)).singleElement().asString().contains("8 cores, AMD Genoa");
        assertThat(design.conditions())
                .anyMatch(condition -> condition.text().equals("Order EPYC 9354 only if it has at least 8 cores."));
        assertThat(design.design().hosts())
                .allMatch(host -> host.processor().generation().equals("Genoa"));
        assertThat(design.cpuCompatibility().text()).contains("only while it is shut down", "separate clusters");
        assertThat(design.cpuSummary().text()).isEqualTo("Other CPU vendor: move VMs while off");
        assertThat(changes(design)).noneMatch(text -> text.contains("Skylake"));
        assertThat(design.conditions())
                .filteredOn(condition -> condition.rule().equals("DCP-001"))
                .isEmpty();
    }

    @Test
    void anotherVendorCannotExtendTheClusterButDoesNotAffectKeptHosts() {
        DesignResult extended = assess(FULL_CLUSTER + ", newHosts: 'EPYC 9354'", "target: extend")
                .recommended();
        DesignResult kept =
                assess(SKYLAKE + ", newHosts: 'EPYC 9354'", "target: keep").recommended();

        assertThat(extended.requirement(Need.PLANNED_HOST_MAINTENANCE)
                        .orElseThrow()
                        .state())
                .isEqualTo(VerdictState.NOT_MET);
        assertThat(orderedHosts(extended)).singleElement().asString().contains("AMD Genoa");
        assertThat(kept.finalState()).isEqualTo(VerdictState.MET);
        assertThat(kept.cpuCompatibility().hasDirection(Migration.SHUT_DOWN)).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        , newHosts: Xeon Gold 6526Y | ''                                                    | 6526Y          | Emerald Rapids
        , newHosts: Xeon Gold 6526Y | target: extend                                        | 6526Y          | Emerald Rapids
        ''                          | target: {strategy: extend, processor: Xeon Gold 6430} | 6430           | Sapphire Rapids
        ''                          | ''                                                    | Granite Rapids | Granite Rapids
        ''                          | target: extend                                        | Granite Rapids | Granite Rapids
        """)
    void addedHostsAreOrderedJudgedAndSimulatedWithOneProcessor(
            String have, String target, String model, String generation) {
        DesignResult design =
                assess(FULL_CLUSTER + ", buy: [hosts]" + have, target).recommended();

        assertThat(orderedHosts(design)).singleElement().asString().contains(generation);
        assertThat(orderedHosts(design) + design.conditions().toString()).contains(model);
        assertThat(design.design().hosts())
                .map(host -> host.processor().generation())
                .containsExactly("Skylake", "Skylake", "Skylake", generation);
        assertThat(DesignBlueprint.write("Test", List.of(design.design()))).contains(generation);
        assertThat(design.requirement(Need.PLANNED_HOST_MAINTENANCE)
                        .orElseThrow()
                        .verdicts()
                        .getFirst()
                        .conditions())
                .anyMatch(change -> change.kind() == ChangeKind.PROCESSOR_COMPATIBILITY);
        assertThat(Assessments.simulate(design).design().finalState()).isEqualTo(VerdictState.MET_IF);
    }

    @Test
    void theRuleOrdersCurrentProcessorsAndCanBeDisabled() {
        String have = FULL_CLUSTER + ", buy: [hosts]";

        assertThat(assess(have, "").recommended().changes())
                .filteredOn(change -> change.kind() == ChangeKind.HOST_MODEL)
                .singleElement()
                .satisfies(
                        change -> assertThat(change.causes()).map(Check::rule).containsExactly("DCP-002"));
        assertThat(orderedHosts(assess(have, "off: [DCP-002]").recommended()))
                .singleElement()
                .asString()
                .contains("Skylake");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "target: extend", "target: replace"})
    void aDiscontinuedProcessorThatTheUserNamedIsKeptWithACondition(String target) {
        DesignResult design =
                assess(FULL_CLUSTER + ", newHosts: 'Xeon Gold 6230'", target).recommended();

        assertThat(design.design().hosts())
                .filteredOn(DesignHost::isNew)
                .allMatch(host -> host.processor().generation().equals("Cascade Lake"));
        assertThat(design.finalState()).isEqualTo(VerdictState.MET_IF);
        assertThat(design.conditions())
                .map(DesignCondition::text)
                .anyMatch(text -> text.contains("still supply Cascade Lake"));
        assertThat(assess(FULL_CLUSTER + ", newHosts: 'Xeon Gold 6338'", target)
                        .recommended()
                        .limits())
                .isEmpty();
    }

    @Test
    void hostsThatReplaceAnotherVendorAreCurrent() {
        DesignResult design =
                assess("processors: ['Xeon Gold 6130', 'EPYC 9354']", "").recommended();

        assertThat(changes(design)).contains("Replace the hosts of the other processor vendor with Intel hosts");
        assertThat(orderedHosts(design)).singleElement().asString().contains("Granite Rapids");
    }

    @Test
    void noBillHasADiscontinuedProcessorThatNobodyNamed() {
        List<String> discontinued = ProductLimits.shipped()
                .get(ProductLimit.DISCONTINUED_PROCESSORS)
                .generations();

        LongStream.range(0, 12).forEach(seed -> {
            Scenario drawn = Scenario.of("test.yaml", RandomScenarios.small(seed));
            Scenario scenario = drawn.withHoldings(drawn.have()
                    .without(ScenarioField.NEW_HOSTS)
                    .overriddenBy(Scenario.of(
                                    "test.yaml",
                                    "format: faultline/scenario/1\nneeds: {unplannedHostFailure: yes}\nhave: {"
                                            + SKYLAKE + "}")
                            .have()));

            assertThat(ASSESSOR.assess(scenario).designs())
                    .as("seed %d", seed)
                    .filteredOn(DesignResult::isBuilt)
                    .flatMap(ProcessorVerdictTest::orderedHosts)
                    .noneMatch(text -> discontinued.stream().anyMatch(text::contains));
        });
    }

    @Test
    void aRuleFolderListsItsOwnDiscontinuedGenerations() {
        String file =
                "format: faultline/limits/1\nlimits:\n  discontinuedProcessors: { value: [%s], chosen: Our vendor. }\n";

        assertThat(ProductLimits.shipped()
                        .overriddenBy("limits.yaml", file.formatted("Rome, Ice Lake"))
                        .get(ProductLimit.DISCONTINUED_PROCESSORS)
                        .generations())
                .containsExactly("Ice Lake", "Rome");
        assertThatThrownBy(() -> ProductLimits.shipped().overriddenBy("limits.yaml", file.formatted("Skylak")))
                .hasMessageContainingAll("limits.yaml", "Skylak'", "Skylake");
    }
}
