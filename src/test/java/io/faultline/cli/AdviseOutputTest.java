package io.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.faultline.rehearsal.Schemas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The options `--format`, `--fail-on` and `--inventory` of `advise`.
class AdviseOutputTest {

    private static final String HOST_FAILURE = "needs: {unplannedHostFailure: {rto: 10m}}\n";

    @TempDir
    private Path folder = Path.of("");

    private Ran advise(String scenario, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("s.yaml"), "format: faultline/scenario/1\n" + scenario);
        return Ran.by(Stream.concat(Stream.of("advise", file.toString(), "--date", "2027-01-15"), Stream.of(options))
                .toArray(String[]::new));
    }

    private Ran withInventory(String scenario, String... options) throws IOException {
        Path vms = Files.writeString(folder.resolve("RVTools_tabvInfo.csv"), """
                VM,Powerstate,Template,CPUs,Memory,Provisioned MiB,In Use MiB,Cluster,Host
                SQL1,poweredOn,False,4,16384,102400,51200,Prod,esx1
                Web1,poweredOn,False,2,4096,102400,51200,Prod,esx2
                Lab1,poweredOn,False,2,4096,102400,51200,Test,esx3
                """);
        Path hosts = Files.writeString(folder.resolve("RVTools_tabvHost.csv"), """
                Host,Cluster,CPU Model,# CPU,Cores per CPU,# Cores,# Memory
                esx1,Prod,AMD EPYC 7543 32-Core Processor,1,32,32,131072
                esx2,Prod,AMD EPYC 7543 32-Core Processor,1,32,32,131072
                esx3,Test,AMD EPYC 7543 32-Core Processor,1,32,32,131072
                """);
        return advise(
                scenario,
                Stream.concat(
                                Stream.of("--inventory", vms.toString(), "--inventory", hosts.toString()),
                                Stream.of(options))
                        .toArray(String[]::new));
    }

    @Test
    void jsonIsTheDefaultAndTheOtherFormatsAreTheRecord() throws IOException {
        assertThat(advise(HOST_FAILURE, "--format", "json")).isEqualTo(advise(HOST_FAILURE));
        assertThat(advise(HOST_FAILURE).out()).doesNotContain("\"environment\"");
        assertThat(advise(HOST_FAILURE, "--format", "text").out())
                .startsWith("Cluster on shared storage")
                .contains("\nDECISION\n");
        assertThat(advise(HOST_FAILURE, "--format", "markdown").out())
                .startsWith("# Cluster on shared storage")
                .doesNotContain("Open this record");
    }

    @Test
    void failOnNotMetHasItsOwnExitCodeAndStillPrintsTheAdvice() throws IOException {
        String unmet = "needs: {siteDisaster: {rpo: 0s}}\nhave: {secondSite: no, azure: no, buy: nothing}\n";
        Ran without = advise(unmet);
        Ran with = advise(unmet, "--fail-on", "not-met");
        assertThat(without.code()).isZero();
        assertThat(with.code()).isEqualTo(3);
        assertThat(with.out()).isEqualTo(without.out());
        assertThat(with.err()).contains("Not met: 1 of 1");
    }

    @Test
    void anUnknownVerdictDoesNotFail() throws IOException {
        Ran ran = advise(HOST_FAILURE, "--fail-on", "not-met", "--format", "markdown");
        assertThat(ran.out()).contains("| Unknown |");
        assertThat(ran.code()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"yes, met-if, 0", "no, met-if, 3", "no, unknown, 0", "unknown, unknown, 3", "unknown, met-if, 3"})
    void failOnCoversItsVerdictAndWorseOnes(String secondVolume, String failOn, int code) throws IOException {
        String scenario = "needs: {storageMoveWithoutDowntime: yes}\nhave: {secondVolume: " + secondVolume + "}";
        assertThat(advise(scenario, "--fail-on", failOn).code()).isEqualTo(code);
    }

    @ParameterizedTest
    @CsvSource({
        "stretchCluster, --fail-on, unknown, 3",
        "stretchCluster, --fail-on-displayed, unknown, 3",
        "stretchCluster, --fail-on, not-met, 0",
        "sharedStorageCluster, --fail-on, unknown, 0"
    })
    void aNamedArchitectureThatWasNotJudgedCountsAsUnknown(String architecture, String option, String limit, int code)
            throws IOException {
        String scenario = HOST_FAILURE + "have: {sharedStorage: yes}\ntarget: {architecture: " + architecture + "}";

        assertThat(withInventory(scenario, option, limit).code()).isEqualTo(code);
    }

    @ParameterizedTest
    @CsvSource({"SQL*, 0", "Lab1, 0", "SLQ*, 2", "Web1, 2"})
    void aGroupNeedsAVmInSomeClusterOfTheInventory(String match, int code) throws IOException {
        Ran ran = withInventory(
                HOST_FAILURE + "workloads: [{name: Web, match: [web1]}, {name: ERP, match: ['" + match + "']}]");

        assertThat(ran.code()).isEqualTo(code);
        assertThat(ran.err().contains("Update scenarios and blueprints")).isEqualTo(code == 2);
    }

    @Test
    void theTargetIsComparedWithTheHostsOfTheInventory() throws IOException {
        assertThat(withInventory(HOST_FAILURE + "target: {strategy: keep}").err())
                .doesNotContain("not sized");
        assertThat(withInventory(HOST_FAILURE + "target: {strategy: extend, hosts: 1}")
                        .err())
                .contains("below the 2 existing hosts");
    }

    @Test
    void anInventorySuppliesTheVcpusAndKeepsThePolicy() throws IOException {
        assertThat(withInventory(HOST_FAILURE + "policy: {spareHosts: N+2}", "--format", "markdown")
                        .out())
                .contains("vcpus: 6", "spareHosts: 2", "assessmentDate: 2027-01-15");
    }

    @Test
    void theAdviceNamesTheVmsOutOfScopeAndTheWorkOfLeavingVmware() throws IOException {
        String scenario = HOST_FAILURE + "outOfScope: ['Web*']";
        JsonNode environment =
                new JsonMapper().readTree(withInventory(scenario).out()).path("environment");

        assertThat(environment.path("outOfScope").toString()).isEqualTo("[\"Web1\"]");
        assertThat(environment.at("/leavingVmware/vms/0/support").asString()).isEqualTo("unknown");
        String summary = environment.at("/leavingVmware/summary").asString();
        assertThat(summary).contains("rebuild 2 ESXi hosts and convert 1 VM with 100 GiB");
        assertThat(withInventory(scenario, "--format", "markdown").out())
                .contains("rebuild 2 ESXi hosts and convert 1 VM with 100 GiB", "Remove VMware Tools");
    }

    @Test
    void invalidOptionsNameTheFix() throws IOException {
        assertRefused(advise(HOST_FAILURE, "--format", "html"), "Valid values: json, summary, text, markdown, docx.");
        assertRefused(advise(HOST_FAILURE, "--fail-on", "never"), "Valid values: not-met, unknown, met-if.");
        assertRefused(advise(HOST_FAILURE, "--cluster", "Prod"), "Add --inventory FILE.");
        assertRefused(withInventory(HOST_FAILURE, "--cluster", "Prud"), "Did you mean Prod?");
        assertRefused(advise(HOST_FAILURE, "--second-site", "Test"), "Add --inventory FILE.");
        assertRefused(withInventory(HOST_FAILURE, "--second-site", "Prod"), "cannot be its own second site");
        assertRefused(
                withInventory(HOST_FAILURE + "workloads: [{name: ERP, kind: other}]\n"),
                "The workload 'ERP' has no match");
    }

    private static void assertRefused(Ran ran, String message) {
        assertThat(ran.err()).contains(message);
        assertThat(ran.out()).isEmpty();
        assertThat(ran.code()).isEqualTo(2);
    }

    @Test
    void theLargestClusterIsAssessedAndItsFailuresAreSimulated() throws IOException {
        Ran ran = withInventory(
                HOST_FAILURE + "have: {sharedStorage: yes}\n"
                        + "workloads: [{name: Gold, kind: other, match: ['SQL*']}]\n",
                "--prove");
        assertThat(ran.err())
                .contains("Using Prod, which has the most VMs", "--cluster: Test.", "VMware", "Assumption: ");
        assertThat(SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                        .getSchema(Schemas.closed("advice"))
                        .validate(ran.out(), InputFormat.JSON))
                .isEmpty();
        JsonNode advice = new JsonMapper().readTree(ran.out());
        JsonNode environment = advice.path("environment");
        assertThat(environment.path("vms").asInt()).isEqualTo(2);
        assertThat(environment.path("designs").size())
                .isEqualTo(advice.path("designs").size());
        assertThat(environment.at("/currentDesign/requirements/0/verdict").asString())
                .as("the witness is not stated")
                .isEqualTo("unknown");
        assertThat(advice.at("/designs/0/values/hosts/origin").asString()).isEqualTo("given");
        assertThat(advice.at("/designs/0/values/hosts/fromInventory").asBoolean())
                .isTrue();
        // Today the two nodes have no witness, so an operator has to force quorum. The design adds one.
        assertThat(firstOutcome(environment.path("current"))).containsExactly("SQL1", "Gold", "esx2", "missed");
        assertThat(firstOutcome(environment.at("/designs/0"))).containsExactly("SQL1", "Gold", "esx2", "met");
    }

    private static Stream<String> firstOutcome(JsonNode sweep) {
        JsonNode outcome = sweep.at("/failures/0/interrupted/0");
        return Stream.of("vm", "tier", "host", "target")
                .map(key -> outcome.path(key).asString(""));
    }

    @Test
    void aNamedClusterIsReportedWithoutFailuresUnlessTheyAreRequested() throws IOException {
        Ran ran = withInventory(HOST_FAILURE, "--cluster", "test", "--format", "text");
        assertThat(ran.out()).contains("Test has 1 host and 1 VM.").doesNotContain("FAILURE RESULTS");
        assertThat(ran.err()).doesNotContain("which has the most VMs");
    }

    @Test
    void theRecordOfAnInventoryTellsOriginsApartAndKeepsAnUnknownVerdict() throws IOException {
        String record = withInventory(HOST_FAILURE + "have: {witness: yes}", "--prove", "--format", "markdown")
                .out();

        assertThat(record)
                .containsSubsequence("| Unknown |", "## Appendix", "## Availability today", "tabvInfo.csv")
                .contains("| Number of VMs | 2 | From the inventory |", "| Quorum witness | yes | Given |")
                .doesNotContain("targets are met");
    }

    @Test
    void theRecordAsPrintedHasNoRuleIdsAlsoForAnInventoryThatFailsARule() throws IOException {
        String tight = HOST_FAILURE + "have: {hostMemoryReserve: 120GB}\n";

        assertThat(withInventory(tight, "--format", "markdown").out())
                .containsPattern("N\\+1 headroom.*\\(DME-002\\)")
                .contains("```yaml", "## Sources", "## Rule trace");
        assertThat(withInventory(tight, "--format", "markdown", "--as-printed").out())
                .contains("## Why this option", "N+1 headroom")
                .doesNotContainPattern("[A-Z]{2,3}-\\d{3}")
                .doesNotContain("```yaml", "## Sources", "## Rule trace");
    }
}
