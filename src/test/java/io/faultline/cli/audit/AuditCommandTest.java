package io.faultline.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.library.RuleLibrary;
import io.faultline.cli.Ran;
import io.faultline.planning.status.ResilienceTopic;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import org.xml.sax.InputSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@NullMarked
class AuditCommandTest {

    private static final String COLLECTED = "src/test/resources/collector/recorded/san-cluster.json";

    @TempDir
    private Path folder;

    private String inventory = "";

    /// With one host down, 240 GB remain: PROD needs 200 GB of them, and the other cluster 100 GB.
    @BeforeEach
    void writeInventory() throws IOException {
        Path files = Files.createDirectory(folder.resolve("inventory"));
        var hosts = new StringBuilder("Host,Cluster,Memory (GB),Cores\n");
        var vms = new StringBuilder("VM,Host,Cluster,Memory (GB),vCPU\n");
        for (String cluster : List.of("PROD", "R&D Köln")) {
            for (int host = 1; host <= 3; host++) {
                hosts.append("%s%s,%s,128,16\n".formatted(cluster.charAt(0), host, cluster));
            }
            for (int vm = 0; vm < (cluster.equals("PROD") ? 20 : 10); vm++) {
                vms.append("%1$s-vm%2$s,%1$s%3$s,%4$s,10,2\n".formatted(cluster.charAt(0), vm, 1 + vm % 3, cluster));
            }
        }
        Files.writeString(files.resolve("hosts.csv"), hosts);
        Files.writeString(files.resolve("vms.csv"), vms);
        inventory = files.toString();
    }

    private String policy(String limits) throws IOException {
        return Files.writeString(folder.resolve("policy.yaml"), "format: faultline/policy/1\n" + limits)
                .toString();
    }

    private Ran audit(String limits, String... more) throws IOException {
        return Ran.by(Stream.concat(
                        Stream.of("audit", "--date", "2027-01-09", "--policy", policy(limits), inventory),
                        Stream.of(more))
                .toArray(String[]::new));
    }

    private static List<String> states(Ran answer, String key) {
        return json(answer)
                .path("clusters")
                .valueStream()
                .map(cluster -> cluster.path("name").asString() + " "
                        + cluster.path("compliance")
                                .path("limits")
                                .valueStream()
                                .filter(limit -> limit.path("key").asString().equals(key))
                                .findFirst()
                                .orElseThrow()
                                .path("state")
                                .asString())
                .toList();
    }

    private static JsonNode json(Ran answer) {
        return JsonMapper.shared().readTree(answer.out());
    }

    @Test
    void aViolationInAnyClusterFails() throws IOException {
        Ran violated = audit("vcpusPerCore: 1.24", "--format", "json");

        assertThat(violated.code()).as(violated.err()).isEqualTo(3);
        assertThat(states(violated, "vcpusPerCore")).containsExactly("PROD violates", "R&D Köln complies");
        assertThat(audit("vcpusPerCore: 1.25").code()).isZero();
    }

    /// PROD's VMs grow from 200 GB to 250 GB, which two hosts cannot hold.
    @Test
    void eachClusterHasItsOwnVerdictOnAHostFailure() throws IOException {
        Files.writeString(Path.of(inventory, "vms.csv"), "big,P1,PROD,50,2\n", StandardOpenOption.APPEND);

        Ran answer = audit("vcpusPerCore: 8", "--format", "json");

        assertThat(json(answer)
                        .path("clusters")
                        .valueStream()
                        .flatMap(cluster -> cluster.path("status").valueStream())
                        .filter(row -> row.path("topic").asString().equals(ResilienceTopic.HOST_FAILURE.key()))
                        .map(row -> row.path("verdict").asString()))
                .containsExactly("NOT_COVERED", "UNKNOWN");
        assertThat(answer.code()).as("only the policy decides the exit code").isZero();
    }

    @Test
    void anUnknownResultIsCountedAndFailsOnRequest() throws IOException {
        Ran unknown = audit("oldestWindows: 2022");

        assertThat(unknown.code()).isZero();
        assertThat(unknown.out())
                .contains("2 results are unknown", "Windows Server version")
                .doesNotContain("omplies");
        assertThat(audit("oldestWindows: 2022", "--fail-on", "unknown").code()).isEqualTo(3);
        assertThat(audit("vcpusPerCore: 4", "--fail-on", "unknown").code()).isZero();
    }

    @Test
    void anExceptionForOneClusterDoesNotWaiveAnother() throws IOException {
        String limit = "vcpusPerCore: 0.5\noff: [{ rule: DCU-001, cluster: %s, expires: %s }]";

        assertThat(states(audit(limit.formatted("prod", "2027-01-09"), "--format", "json"), "vcpusPerCore"))
                .containsExactly("PROD waived", "R&D Köln violates");
        assertThat(states(audit(limit.formatted("PROD", "2027-01-08"), "--format", "json"), "vcpusPerCore"))
                .containsExactly("PROD violates", "R&D Köln violates");
        assertThat(audit(limit.formatted("PORD", "2027-01-09")).err()).contains("'PORD'");
    }

    @Test
    void junitXmlHasASuiteForEachClusterAndACaseForEachLimit() throws Exception {
        String limits = "vcpusPerCore: 1\noldestWindows: 2022";
        Document report = xml(audit(limits, "--format", "junit"));

        assertThat(report.getElementsByTagName("testsuite")
                        .item(1)
                        .getAttributes()
                        .getNamedItem("name")
                        .getNodeValue())
                .isEqualTo("R&D Köln");
        assertThat(Stream.of("testcase", "failure", "skipped")
                        .map(tag -> report.getElementsByTagName(tag).getLength()))
                .containsExactly(6, 1, 4);
        assertThat(Stream.of("tests", "failures", "skipped").map(report.getDocumentElement()::getAttribute))
                .containsExactly("6", "1", "4");
        assertThat(xml(audit(limits, "--format", "junit", "--fail-on", "unknown"))
                        .getElementsByTagName("failure")
                        .getLength())
                .isEqualTo(3);
    }

    private static Document xml(Ran answer) throws Exception {
        return DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(answer.out())));
    }

    @Test
    void eachArgumentIsAnInventoryOfItsOwn() throws IOException {
        assertThat(states(audit("oldestWindows: 2016", COLLECTED, "--format", "json"), "oldestWindows"))
                .containsExactly("PROD unknown", "R&D Köln unknown", "TRN-CLU complies");
    }

    @Test
    void aVmWithoutSizesHidesNoViolationOfTheOthers() throws IOException {
        Files.writeString(
                Path.of(inventory, "vms.csv"), "P-gap,P1,PROD,,\nR-gap,R1,R&D Köln,,\n", StandardOpenOption.APPEND);

        Ran answer = audit("headroomPercent: 20\nvcpusPerCore: 1", "--format", "json");

        assertThat(states(answer, "memoryHeadroom")).containsExactly("PROD violates", "R&D Köln unknown");
        assertThat(states(answer, "vcpusPerCore")).containsExactly("PROD violates", "R&D Köln unknown");
    }

    @Test
    void aSecondDiskCountsOnItsOwnVolume() throws IOException {
        Path export = Files.createDirectory(folder.resolve("rvtools"));
        Files.writeString(export.resolve("RVTools_tabvInfo.csv"), """
                VM,Powerstate,Template,CPUs,Memory,Provisioned MiB,Cluster,Host,Path
                db,poweredOn,False,2,4096,1000,ESX,h1,[os] db/db.vmx
                log,poweredOn,False,2,4096,10,ESX,h2,[data] log/log.vmx
                """);
        Files.writeString(export.resolve("RVTools_tabvDisk.csv"), """
                VM,Powerstate,Template,Disk,Capacity MiB,Path
                db,poweredOn,False,Hard disk 1,100,[os] db/db.vmdk
                db,poweredOn,False,Hard disk 2,900,[data] db/db_1.vmdk
                log,poweredOn,False,Hard disk 1,10,[data] log/log.vmdk
                """);
        Files.writeString(
                export.resolve("RVTools_tabvDatastore.csv"),
                "Name,Type,Capacity MiB,# Hosts\nos,VMFS,9000,2\ndata,VMFS,1000,2\n");
        inventory = export.toString();

        assertThat(states(audit("headroomPercent: 9", "--format", "json"), "storageHeadroom"))
                .containsExactly("ESX complies");
        assertThat(states(audit("headroomPercent: 10", "--format", "json"), "storageHeadroom"))
                .containsExactly("ESX violates");
    }

    @Test
    void anAuditWithoutALimitIsRefused() throws IOException {
        assertThat(audit("name: Empty").code()).isEqualTo(2);
        assertThat(Ran.by("audit", inventory).code()).isEqualTo(2);
    }

    @Test
    @Tag("long")
    void aLoneRuleFileRunsAsUntestedButDoesNotPassLint() throws IOException {
        Path rules = Files.createDirectories(folder.resolve("rules/site"));
        Path rule = Files.writeString(
                rules.resolve("density.drl"),
                Files.readString(Path.of("src/docs/examples/policy-rules/site/vm-density.drl"))
                        .replace("> 50", "> 5"));
        String first = Files.readString(rule);
        Path several = Files.writeString(
                folder.resolve("several.drl"),
                first
                        + first.substring(first.indexOf("rule \""))
                                .replace("ORG-001", "ORG-002")
                                .replace("rule \"", "rule \"Looser: ")
                                .replace("> 5", "> 50"));
        Ran both = Ran.by("audit", "--rules", several.toString(), "--format", "json", inventory);
        assertThat(states(both, "ORG-001")).containsExactly("PROD violates", "R&D Köln complies");
        assertThat(states(both, "ORG-002")).containsExactly("PROD complies", "R&D Köln complies");

        Path withoutHosts = Files.writeString(folder.resolve("only-vms.csv"), "VM,Cluster,Memory (GB)\nweb,NEW,4\n");
        Path nodes = Files.writeString(
                folder.resolve("nodes.drl"),
                first.substring(0, first.indexOf("advice.check"))
                        + "advice.check( DesignTopic.POLICY, Affects.ALL ).pass( \"{nodes} nodes.\" );\nend\n");
        assertThat(states(
                        Ran.by(
                                "audit",
                                "--rules",
                                nodes.toString(),
                                "--format",
                                "json",
                                inventory,
                                withoutHosts.toString()),
                        "ORG-001"))
                .containsExactly("PROD complies", "R&D Köln complies", "NEW unknown");

        Ran answer = audit("name: Own rules only", "--rules", rule.toString(), "--format", "json");

        assertThat(states(answer, "ORG-001")).containsExactly("PROD violates", "R&D Köln complies");
        assertThat(json(answer).path("untestedRules").valueStream().map(JsonNode::asString))
                .containsExactly("ORG-001");
        assertThat(RuleLibrary.withUntested(folder.resolve("rules")).customRules())
                .containsOnlyKeys("ORG-001");
        assertThat(Ran.by("lint", "rules", "--rules", folder.resolve("rules").toString())
                        .err())
                .contains("density.md");
    }

    @Test
    @Tag("long")
    void theAuditTheAdviceAndTheRecordAgree() throws IOException {
        String limits = "headroomPercent: 20\nvcpusPerCore: 1\noldestWindows: 2022";
        JsonNode audited =
                json(audit(limits, "--format", "json")).path("clusters").path(0).path("compliance");
        String scenario = Files.writeString(
                        folder.resolve("scenario.yaml"),
                        "format: faultline/scenario/1\nneeds: {unplannedHostFailure: yes}")
                .toString();
        List<String> advise = List.of(
                "advise",
                scenario,
                "--policy",
                policy(limits),
                "--inventory",
                inventory,
                "--date",
                "2027-01-09",
                "--format");
        JsonNode advice =
                json(Ran.by(Stream.concat(advise.stream(), Stream.of("json")).toArray(String[]::new)));
        String record = Ran.by(
                        Stream.concat(advise.stream(), Stream.of("markdown")).toArray(String[]::new))
                .out();

        assertThat(advice.path("environment").path("compliance")).isEqualTo(audited);
        JsonNode planned = advice.path("designs").path(0).path("compliance").path("limits");
        assertThat(planned.size()).isEqualTo(6);
        for (int index = 0; index < planned.size(); index++) {
            String title = planned.path(index).path("title").asString();
            assertThat(record.lines()
                            .filter(line -> line.startsWith("| " + title + " |"))
                            .findFirst()
                            .orElseThrow())
                    .containsSubsequence(
                            audited.path("limits").path(index).path("actual").asString(),
                            planned.path(index).path("actual").asString());
        }
    }
}
