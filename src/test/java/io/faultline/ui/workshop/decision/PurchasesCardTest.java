package io.faultline.ui.workshop.decision;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.textfield.TextField;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.UnitPrices;
import io.faultline.planning.report.BillOfMaterials;
import io.faultline.planning.report.BillOfMaterialsText;
import io.faultline.planning.report.price.PriceList;
import io.faultline.planning.report.price.PriceRow;
import io.faultline.testing.Screens;
import io.faultline.ui.advisor.AnswerFixture;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.ui.workshop.flow.FlowFixture;
import io.faultline.ui.workshop.flow.FlowFrame;
import io.faultline.ui.workshop.flow.FlowStep;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

class PurchasesCardTest extends FlowFixture {

    static final Scenario NEW_HOSTS = AnswerFixture.scenario("""
            needs: { unplannedHostFailure: yes, siteDisaster: { rpo: 1h } }
            have: { vmCount: 4, vcpus: 8, vmMemory: 64GB, vmStorage: 100GB, secondSite: no, azure: yes }""");

    PurchasesCardTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void everyRowCanBePricedWithoutAnotherAssessment() {
        SimulatedBrowser page = advisor(NEW_HOSTS, FlowStep.DECISION);
        assertThat(page.text()).contains("No total yet", "Not priced: Host", "Azure Site Recovery", "Azure storage");

        PriceRow.of(bill(page)).forEach(row -> page.fill("Unit price: " + row.name(), "5"));
        page.fill("Currency", "CHF");

        BillOfMaterials bill = bill(page);
        assertThat(bill.omitted()).isEmpty();
        assertThat(state(page).inputs().revision()).isEqualTo(1);
        assertThat(page.text())
                .doesNotContain("Not priced")
                .containsSubsequence(
                        "One-time total",
                        BillOfMaterialsText.shortNumber(bill.oneTime().total().orElseThrow()) + " CHF",
                        "Recurring",
                        BillOfMaterialsText.shortNumber(bill.recurring().total().orElseThrow()) + " CHF");
        page.press("Record the decision").await(() -> assertThat(page.text()).contains("CHF per month"));
    }

    @Test
    void onePriceListGivesEveryDesignItsTotalAndNamesTheCheaperDesign() {
        SimulatedBrowser page = advisor(AnswerFixture.scenario("""
                needs: { unplannedHostFailure: { rto: 10m }, siteDisaster: { rpo: 15m, rto: 4h } }
                have: { vmCount: 12, vcpus: 30, vmMemory: 100GB, vmStorage: 2TB, writes: 2MB/s, secondSite: no,
                  sharedStorage: yes, azure: yes, toAzure: 1Gbit/s, domain: yes }
                target: replace"""), FlowStep.OPTIONS);
        var list = new PriceList(state(page).summary().designs(), UnitPrices.NONE);
        String azure = "Unit price: Azure storage and compute";

        assertThat(page.press("Price list").text())
                .contains("Price per VM and month: × 12 (Cluster with Site Recovery", "Price per host: × ");
        list.rows().forEach(row -> assertThat(list.quantities(row)).matches("(× \\d|quantity unknown|\\d).*"));
        list.rows().forEach(row -> page.fill("Unit price: " + row.name(), "1"));
        page.fill(azure, "").press("Close");
        assertThat(page.texts(".result-cell"))
                .anyMatch(cell -> cell.contains("No total Not priced: Azure storage and compute."));
        assertThat(page.texts(".options-remarks")).containsExactly("");
        page.press("Price list").fill(azure, "5000").press("Close");
        assertThat(page.text()).contains("less per month").doesNotContain("No total");
        assertThat(page.texts(".result-cell"))
                .filteredOn(cell -> cell.startsWith("Cost"))
                .anyMatch(total -> total.contains("licenses to confirm"))
                .anyMatch(total -> !total.contains("licenses"));
    }

    @Test
    void anInvalidPriceKeepsItsTextAndBlocksTheRecord() {
        SimulatedBrowser page = workshop(NEW_HOSTS, FlowStep.DECISION);
        PriceRow host = PriceRow.of(bill(page)).getFirst();
        String label = "Unit price: " + host.name();
        page.fill(label, "900");
        for (String text : List.of("18.500", "-5", "ask")) {
            page.fill(label, text).fill("Currency", text).press("Record the decision");

            assertThat(field(page, label).getValue()).isEqualTo(text);
            assertThat(field(page, label).getErrorMessage())
                    .startsWith("Not saved.")
                    .contains(text);
            assertThat(host.key().read(state(page).inputs().given())).contains(new BigDecimal(900));
            assertThat(page.text()).doesNotContain("Rationale");
        }
        assertThat(page.fill(label, "").press("Record the decision").text()).contains("Rationale");
        assertThat(host.key().read(state(page).inputs().given())).isEmpty();
    }

    @Test
    void aPriceOverridesItsFallbackKeepsOtherPricesAndReachesParticipants() {
        var prices = new UnitPrices(
                "EUR", Map.of("host", BigDecimal.TEN), Map.of("Host: of another design", BigDecimal.ONE), List.of());
        SimulatedBrowser page = workshop(NEW_HOSTS.withPrices(prices), FlowStep.DECISION);
        SimulatedBrowser ines = participant(page, "Ines", FlowStep.DECISION);
        String label = "Unit price: " + PriceRow.of(bill(page)).getFirst().name();

        page.press("Details and download").fill("Host, per host", "20");
        assertThat(page.text())
                .contains("Save bill of materials", "A quote adds")
                .doesNotContain("(fallback)");
        assertThat(field(page, label).getPlaceholder()).isEqualTo("20");
        page.press("Close").fill(label, "700");

        assertThat(state(page).inputs().given().prices().items()).hasSize(2).containsAllEntriesOf(prices.items());
        ines.await(() -> assertThat(field(ines, label).getValue()).isEqualTo("700"));
        assertThat(field(ines, label).isReadOnly()).isTrue();
    }

    @Test
    void rowsMergeBothSitesAndAddUpToTheRecordsTotal() {
        BillOfMaterials bill = BillOfMaterials.of(
                AnswerFixture.calculated(AnswerFixture.scenario("""
            needs: { unplannedHostFailure: yes, siteDisaster: { rpo: 15m, rto: 4h } }
            have: { vmCount: 47, vcpus: 257, vmMemory: 1195GB, vmStorage: 4TB, writes: 5MB/s, secondSite: no, azure: no }
            prices: { host: 18500, bootDrive: 99.5, datacenterCorePack: 770 }""")).design());
        List<PriceRow> rows = PriceRow.of(bill);

        assertThat(rows)
                .hasSizeLessThan(bill.items().size())
                .extracting(PriceRow::name)
                .doesNotHaveDuplicates();
        assertThat(rows).anyMatch(row -> row.omission().contains("more to confirm"));
        assertThat(rows.stream().flatMap(row -> row.part().sum().stream()).reduce(BigDecimal::add))
                .isEqualTo(bill.sum());
    }

    @Test
    void aHostKeepsItsAssumedSocketsInItsName() {
        BillOfMaterials bill = BillOfMaterials.of(
                AnswerFixture.calculated(AnswerFixture.scenario("""
                needs: { unplannedHostFailure: yes }
                have: { hosts: 1, hostCores: 16, hostMemory: 256GB, vmMemory: 100GB, sharedStorage: yes }""")).design());

        assertThat(PriceRow.of(bill)).anyMatch(row -> row.name().startsWith("Host, 2 × 8 cores"));
    }

    private static BillOfMaterials bill(SimulatedBrowser page) {
        return BillOfMaterials.of(
                state(page).selectedDesign().orElseThrow(),
                state(page).inputs().given().prices());
    }

    private static TextField field(SimulatedBrowser page, String label) {
        return page.onView(
                FlowFrame.class,
                frame -> Screens.all(frame, TextField.class).stream()
                        .filter(field -> field.getAriaLabel().equals(Optional.of(label)))
                        .findFirst()
                        .orElseThrow());
    }

    @Test
    void anOwnLineIsAddedPricedAndRemoved() {
        SimulatedBrowser page = advisor("case=site-disaster", FlowStep.OPTIONS).press("Price list");
        assertThat(page.fill("Quantity", "0")
                        .fill("Own line", "Migration")
                        .press("Add line")
                        .text())
                .doesNotContain("Remove");

        page.fill("Quantity", "5").press("Add line").fill("Unit price: Migration", "900");
        assertThat(page.texts(".result-cell")).contains("Cost 4,500");
        assertThat(advisor(state(page).linkQuery(), FlowStep.DECISION).text()).contains("Migration", "4,500");

        page.press("Remove: Migration");
        assertThat(state(page).inputs().given().prices()).isEqualTo(UnitPrices.NONE);
    }

    @Test
    void aPriceThatIsCorrectedInThePriceListNoLongerBlocksTheRecord() {
        SimulatedBrowser page = advisor(AnswerFixture.scenario("""
                needs: { unplannedHostFailure: yes }
                prices: { lines: [{ name: Migration }] }"""), FlowStep.DECISION);
        assertThat(page.fill("Unit price: Migration", "2,400")
                        .press("Record the decision")
                        .path())
                .doesNotContain("record");

        page.press("Price list").fill("Unit price: Migration", "2400").press("Close");
        assertThat(page.press("Record the decision").path()).contains("record");
    }
}
