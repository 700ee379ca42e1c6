package io.faultline.planning.report;

import static io.faultline.planning.report.DecisionReportTest.bullets;
import static io.faultline.planning.report.DecisionReportTest.rows;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.planning.report.DecisionNotes.Position;
import io.faultline.planning.result.DecisionReasons;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.testing.SharedAssessments;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A reader of the signed part alone can say what was rejected, why, and who disagreed.
@NullMarked
@Tag("long")
class ChoiceSectionsTest {

    /// Site Recovery is recommended, although its link is unknown and a cluster with Replica meets everything.
    private static final String NO_SECOND_SITE = """
            needs: {plannedHostMaintenance: yes, unplannedHostFailure: {rto: 10m}, siteDisaster: {rpo: 15m, rto: 4h}}
            have: {hosts: 6, hostMemory: 256GB, vmCount: 92, vcpus: 300, vmMemory: 700GB, vmStorage: 32TB,
                   writes: 20MB/s, growthPercent: 20, secondSite: no, sharedStorage: yes}
            target: {strategy: replace}
            """;

    private static final String LOST_BECAUSE = "It needs a second site";
    private static final String RECOMMENDED = "Cluster with Site Recovery";

    @Test
    void anotherDesignThanTheRecommendationIsExplainedByItsAdvantages() {
        Report report = report(NO_SECOND_SITE, "Cluster with Replica", notes("Our data stays here.", ""));

        assertThat(signed(report))
                .contains("The decision differs from the advisor's recommendation, Cluster with Site Recovery.");
        assertThat(signed(report))
                .contains("Compared with Cluster with Site Recovery, it ")
                .doesNotContain(LOST_BECAUSE);
        assertThat(option(report, "Cluster with Site Recovery (recommended)"))
                .doesNotContain(DecisionReasons.NO_ADVANTAGE);
        assertThat(ReportMarkdown.write(report))
                .contains("Compared with " + RECOMMENDED, "Rationale:\n\n> Our data stays here.")
                .containsSubsequence("### Ranking by the rules", LOST_BECAUSE);
    }

    @Test
    void theRecommendationHasItsRuleAndTheOthersTheirObjections() {
        Report report = report(NO_SECOND_SITE, RECOMMENDED, DecisionNotes.NONE);

        assertThat(signed(report))
                .contains("The decision follows the advisor's recommendation.", "No objection is recorded.")
                .doesNotContain("## Objections", "(recommended)", "rationale", "Rationale");
        assertThat(option(report, "Cluster with Replica")).contains(LOST_BECAUSE);
    }

    @Test
    void aNamedArchitectureIsNotPassedOffAsTheRecommendation() {
        String named = NO_SECOND_SITE.replace("replace}", "replace, architecture: stretchCluster}");
        Report report = report(named, "Stretch cluster", DecisionNotes.NONE);

        assertThat(signed(report)).contains("differs from the advisor's recommendation, Cluster with Site Recovery.");
        assertThat(signed(report)).contains("The scenario names this architecture.", "No rationale is recorded.");
        // Both need a second site, so that is no reason against the other.
        assertThat(option(report, "Cluster with Replica"))
                .contains("The chosen design loses less data in a site failure (RPO 0 s instead of ")
                .doesNotContain("second site");
        assertThat(option(report, "Stretch cluster, smaller hosts")).contains("needs fewer hosts (4 instead of 6)");
        assertThat(signed(report(named.replace("stretchCluster", "siteRecovery"), RECOMMENDED, DecisionNotes.NONE)))
                .contains("The advisor recommends no other architecture");
    }

    @Test
    void everyObjectionIsSignedWithItsNameAndReason() {
        var agrees = new Position("Ada", true, "agrees", "It is simple.");
        var silent = new Position("Linus", false, "objects to all designs", "");
        var dissents = new Position("Grace", false, "prefers Cluster with Replica", "No data in Azure.");
        Report report =
                report(NO_SECOND_SITE, RECOMMENDED, notes("Cheap.", "Legal objects.", dissents, silent, agrees));

        assertThat(signed(report))
                .containsSubsequence("## Objections", "> Legal objects.")
                .doesNotContain("No objection", "Ada");
        assertThat(bullets(report, "Objections"))
                .containsExactly(
                        "Grace prefers Cluster with Replica: “No data in Azure.”",
                        "Linus objects to all designs, and gave no reason.");
        assertThat(signed(report(NO_SECOND_SITE, RECOMMENDED, notes("Cheap.", "", agrees))))
                .contains("No objection is recorded; 1 participant agrees.");
    }

    @Test
    void keepingTheHostsIsAnOptionOnlyIfThereAreHosts() {
        String needs = "needs: {unplannedHostFailure: {rto: 10m}, storageMoveWithoutDowntime: yes}\n";
        Report newBuild =
                DecisionReportTest.report(needs + "have: {vmCount: 25, vcpus: 80, vmMemory: 400GB, vmStorage: 10TB}");
        Report upgrade = DecisionReportTest.report(
                needs + "have: {hosts: 3, sharedStorage: yes, hostMemory: 256GB, vmMemory: 600GB, vcpus: 60}");

        assertThat(ReportMarkdown.write(newBuild)).doesNotContain("Existing hosts, if any");
        assertThat(ReportMarkdown.write(newBuild.asPrinted())).doesNotContain("Existing hosts, if any");
        assertThat(option(upgrade, "No purchases")).contains("It misses the host failure requirement.");
    }

    @Test
    void aChosenDesignWithAnUnknownVerdictKeepsItsAdvantages() {
        String yaml = """
                needs: {unplannedHostFailure: {rto: 10m}, siteDisaster: {rpo: 15m, rto: 4h}}
                have: {hosts: 3, hostMemory: 384GB, vmCount: 40, vcpus: 140, vmMemory: 520GB, vmStorage: 8TB,
                       writes: 12MB/s, secondSite: yes, betweenSites: 1Gbit/s, sharedStorage: yes}
                target: {compare: [storageReplica]}
                """;
        List<DesignResult> designs =
                SharedAssessments.of(TestReports.scenario(yaml)).allDesigns();
        String chosen = "Cluster with Storage Replica";

        assertThat(designs)
                .filteredOn(design -> design.label().equals(chosen))
                .extracting(DesignResult::finalState)
                .containsExactly(VerdictState.UNKNOWN);
        assertThat(option(report(yaml, chosen, DecisionNotes.NONE), "Cluster with Replica (recommended)"))
                .contains("RPO")
                .doesNotContain(DecisionReasons.NO_ADVANTAGE);
    }

    @Test
    void aDesignWithPermittedPurchasesIsNotCalledNoPurchases() {
        Report upgrade = DecisionReportTest.report("""
                needs: {unplannedHostFailure: yes}
                have: {hosts: 3, sharedStorage: yes, hostMemory: 256GB, vmMemory: 700GB, vcpus: 60, buy: [memory]}
                """);

        assertThat(ReportMarkdown.write(upgrade))
                .contains("Minimum purchases")
                .doesNotContain("No purchases", DecisionReasons.NO_ADVANTAGE);
    }

    @Test
    void completePricesSayWhichOptionIsCheaper() {
        String unpriced = """
                needs: {unplannedHostFailure: {rto: 10m}}
                have: {hosts: 3, sharedStorage: yes, vmCount: 40, vcpus: 160, vmMemory: 1400GB, vmStorage: 4TB}
                target: {strategy: replace}
                """;
        String priced = unpriced + """
                prices: {currency: EUR, host: 20000, bootDrive: 0, networkSwitch: 0, datacenterCorePack: 0, witness: 0}
                """;
        String fewer = "Cluster on shared storage";
        String smaller = fewer + ", smaller hosts";

        assertThat(option(report(priced, fewer, DecisionNotes.NONE), smaller))
                .containsPattern("This alternative costs [\\d,]+ EUR more to buy");
        assertThat(option(report(priced, smaller, DecisionNotes.NONE), fewer + " (recommended)"))
                .containsPattern("This alternative costs [\\d,]+ EUR less to buy");

        assertThat(option(report(unpriced, fewer, DecisionNotes.NONE), smaller)).doesNotContain("costs");
        assertThat(signed(report(priced.replace("host: 20000, ", ""), fewer, DecisionNotes.NONE)))
                .contains("No total. Not priced: Host")
                .doesNotContain("less to buy");
    }

    private static Report report(String yaml, String name, DecisionNotes notes) {
        Scenario scenario = TestReports.scenario(yaml);
        List<DesignResult> designs = SharedAssessments.of(scenario).allDesigns();
        int selected = designs.stream().map(DesignResult::label).toList().indexOf(name);
        return TestReports.write(scenario, designs, selected, Optional.empty(), List.of(), Optional.empty(), notes);
    }

    private static DecisionNotes notes(String rationale, String objections, Position... positions) {
        return new DecisionNotes(
                "", Optional.empty(), "", rationale, objections, Optional.empty(), List.of(positions), List.of());
    }

    private static String signed(Report report) {
        return ReportMarkdown.write(new Report("", "", "", report.summary(), List.of(), Optional.empty()));
    }

    private static String option(Report report, String name) {
        return rows(report, "Why this option").stream()
                .filter(row -> List.of(row.cells().getFirst().split("; ", -1)).contains(name))
                .map(row -> String.join("|", row.cells()))
                .findFirst()
                .orElseThrow();
    }
}
