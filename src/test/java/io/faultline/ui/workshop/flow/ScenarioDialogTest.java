package io.faultline.ui.workshop.flow;

import static io.faultline.ui.advisor.AnswerFixture.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.advisor.UnitPrices;
import io.faultline.advisor.format.PriceFile;
import io.faultline.planning.workshop.link.Founding;
import io.faultline.ui.flows.SimulatedBrowser;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ApplicationContext;

class ScenarioDialogTest extends FlowFixture {

    ScenarioDialogTest(ApplicationContext beans) {
        super(beans);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFileIsOpenedEditedAndSavedWithoutLoss(boolean stored) {
        String yaml = """
                name: Town hall
                needs: { unplannedHostFailure: { rto: 10m }, siteDisaster: no }
                have: { hosts: 5, processors: [{ maker: intel }, Milan] }
                workloads: [{ name: Web, vms: 3, needs: { plannedHostMaintenance: { rpo: 1s } } }]
                target: { hosts: 3, capacityDriveSize: 3.84TB, resiliency: threeWayMirror }
                policy: { spareHosts: 2, witnessTypes: [fileShare] }
                off: [{ rule: FC-014, reason: Accepted, expires: 2099-06-30 }]
                outOfScope: old*
                prices: { host: 9 }""";
        SimulatedBrowser browser = stored
                ? workshop(scenario("needs: {}"), FlowStep.REQUIREMENTS)
                : advisor("edit", FlowStep.REQUIREMENTS);

        enterHardware(openFile(browser.press("File"), yaml)).fill("Number of VMs", "20");
        browser.open(goTo(browser, FlowStep.OPTIONS).path()).press("File");

        var saved = new String(FileTransfers.download(browser, "Save scenario file"), StandardCharsets.UTF_8);
        assertThat(Scenario.of("saved", saved)).isEqualTo(scenario(yaml).with("vmCount", "20"));
    }

    @Test
    void aRefusedFileChangesNothingAndAWarningStaysVisible() {
        SimulatedBrowser browser =
                advisor("case=host-failure", FlowStep.REQUIREMENTS).press("File");

        assertThat(openFile(browser, "needs: {}\nhave: { hots: 5 }").text())
                .contains("site.yaml:3: The key 'hots' is not known.");
        assertThat(openFile(browser, "#".repeat(1 << 20)).text()).contains("larger than 1 MB");
        assertThat(state(browser).inputs().given()).isEqualTo(Founding.HOST_FAILURE.scenario());
        assertThat(openFile(browser, "needs: {}\nhave: { storageNetwork: 2x25G }")
                        .text())
                .contains("is read as 25 Gbit/s");
    }

    @Test
    void aPriceFileAddsItsPricesAndLinesAndIsSavedAgain() {
        SimulatedBrowser browser = advisor(
                        scenario(
                                "needs: { unplannedHostFailure: yes }\nprices: { currency: EUR, host: 9, witness: 1 }"),
                        FlowStep.OPTIONS)
                .press("File");
        UnitPrices before = state(browser).inputs().given().prices();
        assertThat(openPrices(browser, "prices:\n  currency: CHF\n  host: 1").text())
                .contains("prices.yaml:2", "CHF");
        assertThat(openPrices(browser, "prices:\n  hots: 1").text()).contains("prices.yaml:2", "hots");
        assertThat(state(browser).inputs().given().prices()).isEqualTo(before);

        openPrices(browser, "prices: { host: 12, lines: [{ name: Migration, quantity: 5, price: 900 }] }");
        String saved = new String(FileTransfers.download(browser, "Save price file"), StandardCharsets.UTF_8);
        assertThat(PriceFile.addTo(scenario("needs: {}"), "saved", saved))
                .isEqualTo(scenario("needs: {}\nprices: { currency: EUR, host: 12, witness: 1,"
                        + " lines: [{ name: Migration, quantity: 5, price: 900 }] }"));
    }

    private static SimulatedBrowser openPrices(SimulatedBrowser browser, String yaml) {
        return FileTransfers.upload(browser, "Open price file", "prices.yaml", yaml);
    }

    @Test
    void everyExampleOpensWithItsOptions() {
        SimulatedBrowser browser =
                advisor("edit", FlowStep.REQUIREMENTS).press("File").press("Examples");

        assertThat(browser.attributes(".flow-examples a", "href"))
                .hasSameSizeAs(Founding.values())
                .allSatisfy(
                        link -> assertThat(awaitDesigns(browser.follow(link)).texts(".option-result"))
                                .isNotEmpty());
    }

    private static SimulatedBrowser openFile(SimulatedBrowser browser, String yaml) {
        return FileTransfers.upload(
                browser, "Open scenario file", "site.yaml", "format: faultline/scenario/1\n" + yaml);
    }
}
