package io.faultline.planning.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.planning.report.ReportBlock.Bullet;
import io.faultline.planning.report.ReportBlock.TableRow;
import io.faultline.planning.result.DesignResult;
import io.faultline.testing.SharedAssessments;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DecisionReportTest {

    static Report report(String yaml) {
        return TestReports.of(TestReports.scenario(yaml), Optional.empty(), DecisionNotes.NONE);
    }

    private static <T> Stream<T> blocks(Report report, String title, Class<T> type) {
        return report.allSections().stream()
                .filter(section -> title.equals("Options")
                        ? section.title().equals(title)
                        : section.title().startsWith(title))
                .flatMap(section -> section.blocks().stream())
                .filter(type::isInstance)
                .map(type::cast);
    }

    static List<String> bullets(Report report, String title) {
        return blocks(report, title, ReportBlock.Bullets.class)
                .flatMap(list -> list.items().stream())
                .map(Bullet::text)
                .toList();
    }

    static List<String> conditions(Report report) {
        return blocks(report, "Conditions", ReportBlock.Numbered.class)
                .flatMap(list -> list.items().stream())
                .toList();
    }

    static List<String> conditionsAndPrerequisites(Report report) {
        return Stream.concat(conditions(report).stream(), bullets(report, "Prerequisites").stream())
                .toList();
    }

    static List<TableRow> rows(Report report, String title) {
        return blocks(report, title, ReportBlock.Table.class)
                .flatMap(table -> table.rows().stream())
                .toList();
    }

    @Test
    void aVerdictHasOneNameAndAnOptionListsItsPurchases() {
        Report report = report("""
                needs: { unplannedHostFailure: { rto: 2m } }
                have: { hosts: 2, hostMemory: 128GB, vmCount: 8, vmMemory: 200GB, largestVm: 32GB, sharedStorage: yes }
                """);

        assertThat(rows(report, "Results").getFirst().cells()).endsWith("Met if 1, 2, 3");
        assertThat(String.join("|", rows(report, "Options").getFirst().cells()))
                .contains("512 GB more memory, witness", "1 requirement met with")
                .doesNotContain("Least cost");
    }

    @Test
    void aWorkshopRecordHasEveryPartInOrder() {
        assertThat(ReportMarkdown.write(TestReports.WORKSHOP))
                .containsSubsequence(
                        "## Decision",
                        "```mermaid",
                        "## Results",
                        "## Why this option",
                        "## Objections",
                        "## Purchases",
                        "Windows Server Datacenter",
                        "## Prerequisites",
                        "## Risks",
                        "Inventory: RVTools, undated.",
                        "Not checked: ",
                        "| Role | Name | Date | Signature |",
                        "## Appendix",
                        "## Positions",
                        "| Order memory | Linus | 15 January 2027 |",
                        "## Design",
                        "## Requirements and results",
                        "## Current environment",
                        "Prod has 2 hosts and 3 VMs.",
                        "as if the ESXi hosts ran Hyper-V",
                        "| N+1 headroom | 8 GB short |",
                        "### Assumed for the inventory",
                        "Template: Golden.",
                        "| Host failure: esx1 | 1 VM does not return",
                        "## Leaving VMware",
                        "| Windows Server 2022 | 3 | Supported |",
                        "## Sizing",
                        "## Assumptions",
                        "## Weakest points",
                        "## Options",
                        "## Rule trace",
                        "```yaml");
    }

    @Test
    void theRisksComeNeitherFromTodayNorFromUnsimulatedRecoveries() {

        assertThat(bullets(TestReports.WORKSHOP, "Risks"))
                .extracting(risk -> risk.substring(0, risk.indexOf(':')))
                .containsExactly("Single SAN (assumed)", "Single site");
    }

    @Test
    void anUnmetNeedHasARowAndIsTheTopRisk() {
        Report report = report("""
                needs: {unplannedHostFailure: yes, siteDisaster: {rpo: 0s, rto: 5m}}
                have: {hosts: 3, sharedStorage: yes, secondSite: no, azure: no, buy: nothing}
                """);
        for (String table : List.of("Results", "Requirements and results")) {
            List<String> cells = rows(report, table).get(1).cells();
            assertThat(cells.getFirst()).startsWith("Site failure");
            assertThat(cells.getLast()).startsWith("Not met");
        }
        assertThat(bullets(report, "Risks").getFirst()).startsWith("Site failure: There is no second site.");
    }

    @Test
    void aProposedStretchClusterDoesNotPresentItsChangesAsExisting() {
        Scenario scenario = TestReports.scenario("""
                needs: {unplannedHostFailure: yes, siteDisaster: {rpo: 0s, rto: 10m}}
                have: {hosts: 2, secondSiteHosts: 2, secondSite: yes, sharedStorage: yes, witness: no, copiedDisks: no}
                """);
        List<DesignResult> stretched = SharedAssessments.of(scenario).designs().stream()
                .filter(design -> design.design().topology().stretched())
                .toList();
        Report report = TestReports.write(
                scenario, stretched, 0, Optional.empty(), List.of(), Optional.empty(), DecisionNotes.NONE);
        assertThat(report.title()).contains("Stretch cluster");
        assertThat(bullets(report, "Required changes")).anyMatch(change -> change.contains("witness"));
        assertThat(rows(report, "Design values"))
                .filteredOn(row -> row.cells().getFirst().equals("Quorum witness"))
                .singleElement()
                .satisfies(row -> assertThat(row.cells().getLast()).isEqualTo("Proposed"));
        assertThat(ReportMarkdown.write(report))
                .contains("## Sizing\n\nThis section describes the design after the required changes")
                .contains("subgraph site1[\"Second site\"]", "One cluster across both sites");
    }

    @Test
    void aSuitableTechnologyIsNotListedAsRejected() {
        Report report = report("""
                needs: {siteDisaster: {rpo: 15m, rto: 4h}}
                have: {hosts: 2, secondSite: yes, azure: yes, betweenSites: 1Gbit/s, toAzure: 1Gbit/s, writes: 1MB/s}
                """);

        assertThat(bullets(report, "Rejected technologies"))
                .isNotEmpty()
                .allMatch(line -> line.matches(".*: (blocked|missing prerequisites)"))
                .noneMatch(line -> line.startsWith("Azure Site Recovery") || line.startsWith("Hyper-V Replica"));
    }

    @Test
    void theSignedPartHasEveryTierAndTheWholeReason() {
        String tiers = IntStream.range(0, 10)
                .mapToObj(tier -> "  - {name: Tier " + tier + ", kind: other, needs: {siteDisaster: {rto: "
                        + (20 - tier) + "h}}}\n")
                .collect(Collectors.joining());
        Report report = TestReports.of(
                TestReports.scenario("needs: {unplannedHostFailure: yes}\nworkloads:\n" + tiers),
                Optional.empty(),
                new DecisionNotes(
                        "", Optional.empty(), "", "Why.\n".repeat(500), "", Optional.empty(), List.of(), List.of()));
        assertThat(rows(report, "Results"))
                .extracting(row -> row.cells().getFirst())
                .hasSize(15)
                .startsWith("Host failure", "Site failure: Tier 0")
                .endsWith("Site failure: Tier 9", "CPU compatibility", "Quorum", "To buy", "Cost");
        assertThat(rows(report, "Requirements and results"))
                .hasSize(11)
                .first()
                .satisfies(row -> assertThat(row.cells().getFirst()).startsWith("Host failure: all 10 workloads"));
        assertThat(blocks(report, "Decision", ReportBlock.Quote.class)
                        .flatMap(quote -> quote.text().lines()))
                .hasSize(500);
    }
}
