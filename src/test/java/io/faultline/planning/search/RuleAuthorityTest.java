package io.faultline.planning.search;

import static io.faultline.planning.search.Assessments.ASSESSOR;
import static io.faultline.planning.search.SoundScenario.HOST_FAILURE;
import static io.faultline.planning.search.SoundScenario.objections;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Need;
import io.faultline.advisor.Piece;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Technology;
import io.faultline.advisor.library.RuleFile;
import io.faultline.advisor.library.RuleLibrary;
import io.faultline.advisor.lint.RuleForm;
import io.faultline.advisor.lint.RuleLint;
import io.faultline.ledger.Facts;
import io.faultline.planning.report.DecisionNotes;
import io.faultline.planning.report.ReportText;
import io.faultline.planning.report.TestReports;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.VerdictState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The rule files decide the verdicts, and nothing that a custom rule reports is lost.
@Tag("long")
class RuleAuthorityTest {

    private static final Path EXAMPLES = Path.of("src/docs/examples/policy-rules");
    private static final Scenario SOUND = SoundScenario.of(
            "plannedHostMaintenance: yes, unplannedHostFailure: yes, siteDisaster: { rpo: 6m }, plannedSiteMove: { rto: 3m }",
            "buy: nothing");

    /// Returns a complete library of the design rules and the rules that name technologies.
    private static Assessor library(Path folder, Predicate<String> kept, UnaryOperator<String> edit)
            throws IOException {
        List<String> names = new ArrayList<>();
        for (String name : RuleLibrary.names(Path.of("rules"))) {
            String rule = Files.readString(Path.of("rules", name + ".drl"));
            if (kept.test(name)
                    && (name.startsWith("checks/") || name.startsWith("design/") || rule.contains("advice.answers"))) {
                names.add(name);
                Files.createDirectories(folder.resolve(name).getParent());
                Files.writeString(folder.resolve(name + ".drl"), edit.apply(rule));
                for (String extension : List.of(".md", ".suite.yaml")) {
                    Files.copy(Path.of("rules", name + extension), folder.resolve(name + extension));
                }
            }
        }
        Files.write(folder.resolve("index.txt"), names);
        return new Assessor(Advisor.of(RuleLibrary.in(folder)));
    }

    private static List<Need> needsNotMet(DesignResult design) {
        return design.requirements().stream()
                .filter(verdict -> verdict.state() != VerdictState.MET)
                .map(RequirementVerdict::need)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "cpu-compatibility, PLANNED_HOST_MAINTENANCE",
        "quorum, UNPLANNED_HOST_FAILURE",
        "rpo, SITE_DISASTER",
        "rto, PLANNED_SITE_MOVE"
    })
    void aTopicIsUnknownIfItsRulesAreDisabledButNotIfTheyAreLeftOut(String topic, Need need, @TempDir Path folder)
            throws IOException {
        DesignResult removed = library(folder, name -> !name.startsWith("checks/" + topic), rule -> rule)
                .assess(SOUND)
                .recommended();
        DesignResult disabled = ASSESSOR.assess(SOUND.withOff(Advisor.shipped().library().rules().stream()
                        .filter(rule -> rule.path().contains("checks/" + topic))
                        .map(RuleFile::id)
                        .toList()))
                .recommended();

        assertThat(needsNotMet(ASSESSOR.assess(SOUND).recommended())).isEmpty();
        assertThat(needsNotMet(removed)).isEmpty();
        assertThat(disabled).satisfies(design -> {
            assertThat(design.state()).isEqualTo(VerdictState.UNKNOWN);
            assertThat(needsNotMet(design)).containsExactly(need);
            assertThat(design.quorum().state())
                    .contains(topic.equals("quorum") ? VerdictState.UNKNOWN : VerdictState.MET);
            assertThat(design.cpuCompatibility().state())
                    .contains(topic.startsWith("cpu") ? VerdictState.UNKNOWN : VerdictState.MET);
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        DCP-001 | PLANNED_HOST_MAINTENANCE | vendors() > 1               | vendors() > 0
        DQU-002 | UNPLANNED_HOST_FAILURE   | < $votes.requiredVotes()    | < $votes.requiredVotes() + 2
        DTG-001 | SITE_DISASTER            | <= $loss.targetSeconds()    | <= $loss.targetSeconds() - 60
        DTG-003 | PLANNED_SITE_MOVE        | > $downtime.targetSeconds() | > $downtime.targetSeconds() - 120
        """)
    void anEditedThresholdChangesTheVerdict(String rule, Need need, String shipped, String edited, @TempDir Path folder)
            throws IOException {
        DesignResult design = library(folder, _ -> true, text -> text.replace(shipped, edited))
                .assess(SOUND)
                .recommended();

        assertThat(needsNotMet(design)).containsExactly(need);
        assertThat(objections(design)).contains(rule);
    }

    @Test
    void theExampleRulesPassLintAndSteerThePlanner() {
        Advisor advisor = Advisor.of(RuleLibrary.in(EXAMPLES));
        Assessor assessor = new Assessor(advisor);
        Change hosts = assessor.assess(SoundScenario.of(HOST_FAILURE, "vmCount: 201"))
                .recommended()
                .changes()
                .getFirst();
        Scenario database = SoundScenario.of(
                "siteDisaster: { rpo: 24h, rto: 24h }",
                "betweenSites: 10Mbit/s, backupLink: 1Gbit/s",
                "workloads: [{ name: Reports, kind: sqlServer, vms: 60 }]");

        assertThat(RuleLint.failures(advisor)).isEmpty();
        assertThat(advisor.library().rules())
                .flatMap(rule -> RuleForm.check(rule, Facts.load()))
                .isEmpty();
        assertThat(hosts.text()).isEqualTo("Add 2 hosts of 512 GB (6 in total)");
        assertThat(hosts.causes().getFirst().source()).isEqualTo("Example virtualization standard IT-7, section 3");
        assertThat(assessor.assess(SoundScenario.of(HOST_FAILURE, "vmCount: 150"))
                        .recommended()
                        .state())
                .isEqualTo(VerdictState.MET);
        assertThat(ASSESSOR.assess(database).recommended().technologies()).containsExactly(Technology.BACKUP);
        assertThat(assessor.assess(database).recommended().technologies()).containsExactly(Technology.HYPER_V_REPLICA);
    }

    private static void writeRule(Path folder, String id, String when, String then) throws IOException {
        Path site = Files.createDirectories(folder.resolve("site"));
        String name = id.toLowerCase(Locale.ROOT);
        Files.writeString(
                site.resolve(name + ".drl"),
                "package faultline.rules.site;\nimport io.faultline.advisor.Finding;\nimport io.faultline.advisor.Technology;\n"
                        + "global io.faultline.advisor.drools.Report advice;\nrule \"" + id + "\"\n@id(\"" + id
                        + "\") @fact(\"policy/IT-7\")\nwhen\nio.faultline.advisor."
                        + when + "\nthen\nadvice." + then + ", \"Site policy.\" );\nend\n");
        Files.copy(EXAMPLES.resolve("site/vm-density.md"), site.resolve(name + ".md"));
        Files.writeString(site.resolve(name + ".suite.yaml"), "");
    }

    @Test
    void customScenarioRulesBlockAndReachTheRecord(@TempDir Path folder) throws IOException {
        writeRule(folder, "ST-901", "drools.Hosts( count == 17 )", "finds( Finding.About.CAPACITY, Finding.Weight.BAD");
        writeRule(
                folder, "ST-902", "drools.Hosts( count == 18 )", "finds( Finding.About.CAPACITY, Finding.Weight.COST");
        writeRule(folder, "ST-903", "drools.Hosts( count == 19 )", "finds( Finding.About.QUORUM, Finding.Weight.BAD");
        writeRule(
                folder,
                "ST-904",
                "drools.Hosts( count == 3 )",
                "requires( Technology.FAILOVER_CLUSTERING, \"hosts\", \"4\"");
        writeRule(
                folder,
                "ST-905",
                "drools.WantedRoom( wanted > 0 )",
                "finds( Finding.About.CAPACITY, Finding.Weight.BAD");
        Assessor assessor = new Assessor(Advisor.of(RuleLibrary.in(folder)));
        Function<String, DesignResult> with =
                have -> assessor.assess(SoundScenario.of(HOST_FAILURE, have)).recommended();

        assertThat(Stream.of("hosts: 16", "hosts: 18").map(with))
                .allMatch(design -> design.state() == VerdictState.MET);
        assertThat(Stream.of("hosts: 17", "hosts: 19", "hosts: 3, buy: nothing", "usableCapacity: 20TB")
                        .map(with))
                .allMatch(design -> design.state() == VerdictState.NOT_MET);
        assertThat(recordOf(with.apply("hosts: 17"))).contains("Problem: Site policy. (ST-901)", "IT-7, section 3");
        assertThat(recordOf(with.apply("hosts: 18"))).contains("Trade-off: Site policy. (ST-902)");
        assertThat(with.apply("hosts: 19").quorum().state()).contains(VerdictState.NOT_MET);
        assertThat(with.apply("hosts: 3").changes()).extracting(Change::piece).containsExactly(Piece.HOSTS);
    }

    @Test
    void aFindingAboutUnusedTechnologiesIsShownWithThatReason() {
        DesignResult design = ASSESSOR.assess(SoundScenario.of("siteDisaster: { rpo: 0s }", "roundTrip: 2ms"))
                .recommended();

        assertThat(design.state()).isEqualTo(VerdictState.MET);
        assertThat(design.findings())
                .anyMatch(found -> found.finding().rule().equals("TG-015")
                        && found.notApplicable().endsWith("which the design does not use for this purpose."));
        assertThat(recordOf(design)).containsPattern("Not applicable to this design: [^.]*TG-015");
    }

    @Test
    void aDesignRuleThatCouldNeverBeHeardIsRefused(@TempDir Path folder) throws IOException {
        writeRule(
                folder,
                "ST-901",
                "facts.DesignLayout( nodes > 16 )",
                "finds( Finding.About.CAPACITY, Finding.Weight.BAD");

        assertThatThrownBy(() -> RuleLibrary.in(folder))
                .hasMessageContaining("st-901.drl:")
                .hasMessageContaining("advice.check");
    }

    static String recordOf(DesignResult design) {
        return ReportText.write(TestReports.write(
                        design.design().scenario(),
                        List.of(design),
                        0,
                        Optional.empty(),
                        List.of(),
                        Optional.empty(),
                        DecisionNotes.NONE))
                .replaceAll("\\s+", " ");
    }
}
