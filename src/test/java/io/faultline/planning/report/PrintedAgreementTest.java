package io.faultline.planning.report;

import static io.faultline.planning.report.DecisionReportTest.bullets;
import static io.faultline.planning.report.DecisionReportTest.conditions;
import static io.faultline.planning.report.DecisionReportTest.rows;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.advisor.Advisor;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.UnitPrices;
import io.faultline.audit.Customer;
import io.faultline.audit.CustomerGenerator;
import io.faultline.planning.InProcessProduct;
import io.faultline.planning.report.ReportBlock.TableRow;
import io.faultline.planning.report.summary.DesignColumn;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.comparison.ComparisonRow;
import io.faultline.planning.result.diagram.FailedPart;
import io.faultline.planning.result.diagram.FailureOutcome;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.simulation.sweep.DesignSimulation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares the printed statements about generated customers with each other, as a reader of Options, the summary and
/// the record would. No expected value comes from the result behind them.
@NullMarked
@Tag("long")
class PrintedAgreementTest {

    private static final Assessor ASSESSOR = new Assessor(Advisor.shipped());

    /// Larger customers take too long to simulate.
    private static final int MOST_SIMULATED_VMS = 30;

    private final SoftAssertions softly = new SoftAssertions();

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Sweep.of(10, 200));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noStatementContradictsAnother(long seed) {
        Customer customer = CustomerGenerator.draw(seed);
        check(InProcessProduct.scenario(customer), customer.vms().size() <= MOST_SIMULATED_VMS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"betweenSites: 1Gbit/s", "betweenSites: 20Mbit/s, buy: nothing"})
    void norForDomainControllersOrAMissedRpo(String link) {
        check(Scenario.of("groups.yaml", """
            format: faultline/scenario/1
            needs: { siteDisaster: { rpo: 1h, rto: 4h } }
            have: { windows: 2025, hosts: 2, hostMemory: 256GB, sharedStorage: yes, vmCount: 12, vmMemory: 96GB,
                    secondSite: yes, secondSiteHosts: 1, secondSiteHostMemory: 256GB, azure: no,
                    writes: 8MB/s, averageWrites: 1MB/s, peakDuration: 15m, %s }
            workloads:
              - { name: Ledger, kind: sqlServer, vms: 2, needs: { siteDisaster: { rpo: 15m } } }
              - { name: Directory, kind: domainController, vms: 2 }
            """.formatted(link)), true);
    }

    @Test
    void norForAzureBesideASecondInstance() {
        Report report = check(Scenario.of("clinic.yaml", """
            format: faultline/scenario/1
            needs: { unplannedHostFailure: { rto: 10m }, siteDisaster: { rpo: 1h, rto: 8h }, noExternalSan: yes }
            have: { windows: 2025, datacenterEdition: yes, domain: yes, hosts: 3, hostMemory: 512GB, hostCores: 48,
                    oneCluster: yes, sharedStorage: yes, localDrives: no, storageNetwork: 10Gbit/s, vmCount: 50,
                    vmMemory: 700GB, vmStorage: 12TB, writes: 26MB/s, secondSite: no, azure: yes, toAzure: 500Mbit/s }
            workloads:
              - { name: Records, kind: sqlServer, vms: 3, memory: 240GB, writes: 9MB/s, needs: { siteDisaster: { rpo: 5m } } }
              - { name: Applications, kind: other, vms: 47 }
            """), false);

        assertThat(column(report, "Why this option", 1))
                .contains("For Records: Replication every 5 min loses", "purchases: more hosts");
        assertThat(bullets(report, "Risks"))
                .filteredOn(risk -> risk.startsWith("Initial replication"))
                .singleElement()
                .asString()
                .contains("WAN link", "link to Azure");
    }

    @Test
    void norForTwoStandaloneHosts() {
        check(Scenario.of("pair.yaml", """
            format: faultline/scenario/1
            needs: { unplannedHostFailure: { rpo: 15m, rto: 2h } }
            have: { windows: 2022, datacenterEdition: no, hosts: 2, hostMemory: 128GB, hostCores: 16, oneCluster: no,
                    processors: [Intel Xeon Silver 4314], sharedStorage: no, localDrives: yes, vmCount: 8,
                    vmMemory: 88GB, writes: 6MB/s, storageNetwork: 10Gbit/s, secondSite: no, azure: no }
            """), true);
    }

    private Report check(Scenario scenario, boolean small) {
        Assessment assessment = ASSESSOR.assess(scenario);
        List<DesignResult> designs = new ArrayList<>(assessment.allDesigns());
        boolean simulated = small
                && designs.getFirst().isBuilt()
                && designs.getFirst().finalState().compareTo(VerdictState.MET_IF) <= 0;
        if (simulated) {
            designs.set(0, DesignSimulation.complete(designs.getFirst(), ProductLimits.shipped()));
        }
        Report report = TestReports.write(
                assessment.scenario(), designs, 0, Optional.empty(), List.of(), Optional.empty(), DecisionNotes.NONE);
        String text = ReportMarkdown.write(report.asPrinted());
        String signed = text.substring(0, text.indexOf("## Appendix"));

        checkConditions(report);
        checkPurchases(report, AdviceSummary.write(assessment).replace("\n    ", " "));
        checkFigures(
                designs.getFirst(),
                report,
                AdviceSummary.write(simulated ? assessment.withSimulated(designs.subList(0, 1)) : assessment)
                        .replace("\n    ", " "));
        checkRisks(report);
        checkAppendix(report, designs);
        softly.assertThat(text.contains("### Further risks"))
                .as("further risks")
                .isEqualTo(signed.contains("further risks"));
        if (simulated) {
            checkRecoveredVms(FailureOutcome.of(designs.getFirst(), FailedPart.SITE), signed);
        }
        softly.assertAll();
        return report;
    }

    private void checkConditions(Report report) {
        softly.assertThat(find("(?:if|given|,) (\\d+)", column(report, "Results", -1)))
                .as("cited conditions")
                .hasSameElementsAs(IntStream.rangeClosed(1, conditions(report).size())
                        .mapToObj(String::valueOf)
                        .toList());
        for (TableRow row : rows(report, "Results")) {
            List<String> cited = find("(\\d+)(?:,|$)", row.cells().getLast()).stream()
                    .map(number -> conditions(report).get(Integer.parseInt(number) - 1))
                    .toList();
            if (row.cells().reversed().get(1).startsWith("Azure Site Recovery")
                    && row.cells().getLast().startsWith("Met")) {
                softly.assertThat(cited)
                        .as("conditions of %s", row.cells())
                        .containsAll(conditions(report).stream()
                                .filter(text -> text.matches("Make the listed.*|Someone starts .* site failure.*"))
                                .toList());
            }
        }
    }

    private void checkPurchases(Report report, String summary) {
        softly.assertThat(rows(report, "Purchases"))
                .as("distinct purchases")
                .map(row -> row.cells().subList(0, 2))
                .doesNotHaveDuplicates();
        if (rows(report, "Purchases").stream()
                .anyMatch(row -> String.join("|", row.cells()).matches("Shared storage\\|Second site\\|\\d.*"))) {
            softly.assertThat(summary).as("ordered storage").doesNotContain("Storage at the second site");
        }
        String items = column(report, "Purchases", 0) + column(report, "Recurring charges, per month", 0);
        if (items.toLowerCase(Locale.ROOT).contains("witness") && summary.contains("\nRecommendation:")) {
            softly.assertThat(find("\nBuy:(.*(?:\n  - .*)*)", summary))
                    .as("witness to buy")
                    .anyMatch(orders -> orders.contains("witness"));
        }
    }

    private void checkRisks(Report report) {
        List<String> risks = bullets(report, "Risks");
        softly.assertThat(risks.stream()
                        .filter(risk -> risk.matches("(Partial disaster recovery|Not protected against a site).*")))
                .as("unprotected groups")
                .hasSizeLessThan(2);
        String figures = column(report, "Results", -2);
        softly.assertThat(find(
                        "(?m)^(?:Host|Site) failure(?: \\([^)]*\\))?: .*?(?:loses up to|Recovery takes) ((?:about )?\\d.*?) (?:of data|\\()",
                        String.join("\n", risks)))
                .as("times of missed targets in %s", figures)
                .allMatch(time -> figures.contains("–") || figures.contains("O " + time));
        if (!column(report, "Results", -1).contains("Not met")) {
            softly.assertThat(risks).as("doubts about a met RPO").noneMatch(risk -> risk.startsWith("The RPO "));
        }
    }

    private void checkAppendix(Report report, List<DesignResult> designs) {
        softly.assertThat(bullets(report, "Trade-offs"))
                .as("trade-offs")
                .noneMatch(text -> String.join(" ", bullets(report, "Reasons")).contains(text));
        if (designs.getFirst().cpuSummary().text().matches("(?i).*live migration.*")) {
            softly.assertThat(bullets(report, "Design")).noneMatch(text -> text.contains("live-migrate between all"));
        }
        softly.assertThat(rows(report, "Why this option"))
                .as("no advantage over an option that was not assessed")
                .filteredOn(row -> row.cells().getLast().contains("no advantage"))
                .flatMap(row -> List.of(
                        row.cells().getFirst().replace(" (recommended)", "").split("; ", -1)))
                .isSubsetOf(designs.stream().map(DesignResult::name).toList());
    }

    /// Compares the table of Options, the summary, the record and its Word file.
    private void checkFigures(DesignResult design, Report report, String summary) {
        var options = new DesignColumn(design, UnitPrices.NONE);
        List<List<String>> word = WordContent.of(report).rows();
        for (ComparisonRow row : ComparisonRow.of(List.of(design), Set.of())) {
            List<String> signed = rows(report, "Results").stream()
                    .map(TableRow::cells)
                    .filter(cells -> cells.getFirst().equals(row.title()))
                    .findFirst()
                    .orElseThrow();
            softly.assertThat(word).as("rows in Word").contains(signed);
            for (String figure :
                    find("(R[PT]O (?:about )?\\d[^,(]*[a-z])", options.cell(row).result())) {
                softly.assertThat(signed.get(signed.size() - 2)).as("record").contains(figure);
                if (summary.contains("\nRecommendation:")) {
                    softly.assertThat(summary).as("summary").contains(figure);
                }
            }
        }
    }

    private void checkRecoveredVms(FailureOutcome card, String signed) {
        for (String drawn : find("\"(\\d+) VMs?<br/>Recovered here after a site failure, plus", signed)) {
            softly.assertThat(card.text())
                    .as("VMs that fail over")
                    .containsPattern("\\b" + drawn + "( of \\d+ VMs)? (fail|restart)");
        }
    }

    private static String column(Report report, String section, int index) {
        return rows(report, section).stream()
                .map(row -> row.cells().get(Math.floorMod(index, row.cells().size())))
                .collect(Collectors.joining("\n"));
    }

    private static List<String> find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .toList();
    }
}
