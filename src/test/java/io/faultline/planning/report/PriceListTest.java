package io.faultline.planning.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.advisor.UnitPrices;
import io.faultline.planning.report.price.PriceKey;
import io.faultline.planning.report.price.PriceList;
import io.faultline.planning.report.price.PriceRow;
import io.faultline.planning.report.summary.PriceTotal;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.bill.PurchaseKind;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.testing.SharedAssessments;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class PriceListTest {

    private static final String YAML = """
            needs: { unplannedHostFailure: { rto: 10m }, siteDisaster: { rpo: 15m, rto: 4h } }
            have: { vmCount: 92, vcpus: 300, vmMemory: 700GB, vmStorage: 32TB, writes: 20MB/s, secondSite: no,
              sharedStorage: yes, azure: yes, toAzure: 1Gbit/s, domain: yes }
            target: replace
            """;
    private static final Assessment ASSESSMENT = assess(TestReports.scenario(YAML));
    private static final PriceList UNPRICED = PriceList.of(ASSESSMENT);
    private static final DesignResult AZURE = needing(PurchaseKind.AZURE_RESOURCES);
    private static final DesignResult REPLICA = needing(PurchaseKind.SECOND_SITE);

    @Test
    void oneListHasARowForEveryItemOfEveryDesign() {
        assertThat(UNPRICED.rows()).extracting(PriceRow::name).doesNotHaveDuplicates();
        assertThat(UNPRICED.rows())
                .filteredOn(row -> row.period().equals("per month"))
                .extracting(PriceRow::name)
                .contains("Azure Site Recovery", "Azure storage and compute", "Second site");
        assertThat(UNPRICED.designs())
                .allMatch(design -> PriceTotal.of(design, prices(Map.of())).isPresent());
        assertThat(UNPRICED.hasPrices()).isFalse();
        assertThat(AdviceSummary.write(ASSESSMENT)).doesNotContain("Totals");
    }

    @Test
    void aSecondDomainControllerNeedsNoPriceButOtherSecondInstancesDo() {
        DesignResult design = assess(TestReports.scenario("""
                        needs: { siteDisaster: { rpo: 1h, rto: 8h } }
                        have: { hosts: 2, hostMemory: 256GB, vmCount: 12, vmMemory: 96GB, vmStorage: 2TB,
                          writes: 2MB/s, secondSite: yes, secondSiteHosts: 1, secondSiteHostMemory: 256GB,
                          betweenSites: 100Mbit/s, roundTrip: 30ms, domain: yes, azure: no, sharedStorage: no }
                        workloads: [{ name: DC, kind: domainController, vms: 2, memory: 16GB }]
                        """)).recommended();
        BillOfMaterials frozen = BillOfMaterialsJson.read(BillOfMaterialsJson.write(BillOfMaterials.of(design)));
        PurchaseKind kind = PurchaseKind.APPLICATION_INSTANCE;

        assertThat(frozen.items()).anyMatch(line -> line.kind() == kind);
        assertThat(frozen.missing()).noneMatch(line -> line.kind() == kind);
        assertThat(BillLine.of(kind, BillLine.Site.SECOND, 1, BillLine.Sizes.NONE, "SQL Server", ""))
                .matches(BillLine::isMain);
    }

    @Test
    void anUnpricedMainItemWithholdsEveryTotalButAnAccessoryDoesNot() {
        for (BillLine line : AZURE.bill().lines()) {
            UnitPrices prices = PriceKey.of(line)
                    .write(ASSESSMENT.scenario().withPrices(prices(Map.of())), Optional.empty())
                    .prices();
            BillOfMaterials bill = BillOfMaterials.of(AZURE, prices);
            BillOfMaterials frozen = BillOfMaterialsJson.read(BillOfMaterialsJson.write(bill));

            assertThat(List.of(bill.oneTime(), bill.recurring(), frozen.oneTime()))
                    .as(line.title())
                    .allMatch(part -> part.total().isEmpty() == line.isMain());
            assertThat(PriceTotal.describe(AZURE, prices))
                    .contains(line.isMain() ? "No total. Not priced: " + line.title() + "." : "without ");
        }
    }

    @Test
    void aCheaperDesignIsNamedWithWhatItCostsMore() {
        PriceList dearAzure = list(Map.of(PurchaseKind.AZURE_RESOURCES, 900, PurchaseKind.SECOND_SITE, 400));
        PriceList tradeOff = list(Map.of(PurchaseKind.AZURE_RESOURCES, 900, PurchaseKind.STORAGE, 10));

        assertThat(dearAzure.cheaperThan(AZURE).orElseThrow().sentence())
                .startsWith(REPLICA.name() + " meets every requirement")
                .endsWith("Compared with " + AZURE.name() + ", it costs 500 EUR less per month.");
        assertThat(dearAzure.cheaperThan(REPLICA)).isEmpty();
        assertThat(tradeOff.cheaperThan(AZURE).orElseThrow().sentence())
                .containsPattern("900 EUR less per month, but \\d+ EUR more to buy");
        assertThat(list(Map.of()).cheaperThan(AZURE)).isEmpty();
    }

    @Test
    void aFrozenBillOfAnEarlierReleaseKeepsItsPartialTotalAndItsPeriod() {
        var json = BillOfMaterialsJson.write(BillOfMaterials.of(
                REPLICA, new UnitPrices("EUR", Map.of("secondSite", BigDecimal.TEN), Map.of(), List.of())));

        assertThat(BillOfMaterialsText.total(BillOfMaterialsJson.read(json))).startsWith("No total. Not priced: Host");
        json.remove("period");
        assertThat(BillOfMaterialsText.total(BillOfMaterialsJson.read(json))).contains("10.00 EUR per billing period");
    }

    @Test
    void licensesToConfirmQualifyTheTotalAndTheSaving() {
        var list = new PriceList(
                List.of(AZURE, REPLICA),
                prices(Map.of(PurchaseKind.AZURE_RESOURCES, 900, PurchaseKind.DATACENTER_LICENSE, 1)));

        assertThat(PriceTotal.describe(REPLICA, list.prices())).containsPattern("without \\d+ EUR for licenses");
        assertThat(list.cheaperThan(AZURE).orElseThrow().sentence()).contains("With the licenses to confirm");
    }

    @Test
    void aDesignWithoutATotalOrWithAnOpenRequirementIsNeverCalledCheaper() {
        UnitPrices prices = prices(Map.of(PurchaseKind.AZURE_RESOURCES, 900));
        UnitPrices noSite = new PriceKey("secondSite", false)
                .write(ASSESSMENT.scenario().withPrices(prices), Optional.empty())
                .prices();
        DesignResult open = assess(TestReports.scenario("""
                        needs: { unplannedHostFailure: yes }
                        have: { hosts: 3, sharedStorage: yes, witness: yes }""")).recommended();

        assertThat(new PriceList(UNPRICED.designs(), noSite).cheaperThan(AZURE)).isEmpty();
        assertThat(open.finalState()).isEqualTo(VerdictState.UNKNOWN);
        assertThat(new PriceList(List.of(AZURE, open), prices).cheaperThan(AZURE))
                .isEmpty();
    }

    @Test
    void theSummaryHasTheTotalAndKeepsItsRecommendation() {
        DesignResult first = UNPRICED.designs().getFirst();
        PurchaseKind own = first.equals(AZURE) ? PurchaseKind.AZURE_RESOURCES : PurchaseKind.SECOND_SITE;
        Assessment priced = assess(ASSESSMENT.scenario().withPrices(prices(Map.of(own, 900))));

        assertThat(priced.recommended().title()).isEqualTo(first.title());
        assertThat(AdviceSummary.write(priced).replaceAll("\\s+", " "))
                .containsSubsequence("Total: 0 EUR, plus 900 EUR per month", "Alternatives", "900 EUR less");
        assertThat(TestReports.of(priced.scenario(), Optional.empty(), DecisionNotes.NONE)
                        .summary()
                        .toString())
                .contains("costs 900 EUR less per month");
    }

    private static PriceList list(Map<PurchaseKind, Integer> amounts) {
        return new PriceList(UNPRICED.designs(), prices(amounts));
    }

    /// Prices every row, with 0 unless its kind has an amount.
    private static UnitPrices prices(Map<PurchaseKind, Integer> amounts) {
        Scenario scenario = ASSESSMENT.scenario().withPrices(UnitPrices.NONE.withCurrency("EUR"));
        for (PriceRow row : UNPRICED.rows()) {
            int amount = amounts.getOrDefault(row.part().items().getFirst().kind(), 0);
            scenario = row.key().write(scenario, Optional.of(BigDecimal.valueOf(amount)));
        }
        return scenario.prices();
    }

    private static DesignResult needing(PurchaseKind kind) {
        return UNPRICED.designs().stream()
                .filter(design -> design.bill().lines().stream().anyMatch(line -> line.kind() == kind))
                .findFirst()
                .orElseThrow();
    }

    private static Assessment assess(Scenario scenario) {
        return SharedAssessments.of(scenario);
    }
}
