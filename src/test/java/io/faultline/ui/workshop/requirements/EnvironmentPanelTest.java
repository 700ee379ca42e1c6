package io.faultline.ui.workshop.requirements;

import static io.faultline.advisor.ScenarioField.BUY;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVE_SIZE;
import static io.faultline.advisor.ScenarioField.HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE;
import static io.faultline.ui.advisor.FormInputs.scenario;
import static io.faultline.ui.workshop.flow.FlowStep.REQUIREMENTS;
import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Piece;
import io.faultline.advisor.Scenario;
import io.faultline.fabric.CpuVendor;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.processor.CpuCompatibility;
import io.faultline.ui.advisor.FormInputs;
import io.faultline.ui.flows.SimulatedBrowser;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.ApplicationContext;

class EnvironmentPanelTest extends RequirementsFixture {

    EnvironmentPanelTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void everyValueHasAnInputThatReadsItsOwnTextExactly() {
        SimulatedBrowser browser = open("""
                needs: { siteDisaster: no }
                have: { vmMemory: 1399GB, cacheDriveSize: 1.92TB, writes: 1234567B/s, betweenSites: 155520Kbit/s,
                  roundTrip: 750us, decision: 90m, resiliencyPeriod: 0s, averageWrites: 500GB/day, buy: nothing,
                  newHosts: { maker: amd }, rdma: no, processors: [Intel Xeon Z9, { maker: intel }, Milan, Milan] }
                outOfScope: old*
                prices: { host: 9 }""");
        Scenario before = given(browser);

        for (String key : Holdings.KEYS) {
            if (find(browser, Component.class, key) instanceof TextField field) {
                assertThat(type(browser, key, field.getValue() + " ").isInvalid())
                        .as(key)
                        .isFalse();
            }
        }
        assertThat(given(browser)).isEqualTo(before);
        for (CpuVendor vendor : CpuVendor.values()) {
            Scenario all = before.with(
                    "processors", CpuCompatibility.generations(vendor).toString());
            act(browser, state -> assertThat(state.edit(_ -> all)).isEmpty());
            assertThat(type(browser, "processors", field(browser, "processors").getValue() + " ")
                            .isInvalid())
                    .isFalse();
            assertThat(given(browser)).isEqualTo(all);
        }
    }

    @Test
    void searchFindsAQuestion() {
        SimulatedBrowser browser = open("needs: {}").fill("Find a question", "Latency");
        assertThat(browser.attributes(".environment-form .field-grid vaadin-text-field", "id"))
                .containsExactly("roundTrip");
        assertThat(shown(type(browser, "roundTrip", "5"))).isEqualTo("5 ms");
        assertThat(browser.fill("Find a question", "zebra").text()).contains("No question matches.");
    }

    @Test
    void hostsAtASecondSiteImplyOneAndAreNotAskedWithoutOne() {
        assertThat(given(open("needs: {}").fill("Hosts at the second site", "2"))
                        .have()
                        .get(SECOND_SITE))
                .contains(true);
        assertThat(open("needs: {}\nhave: { secondSite: no }").attributes("vaadin-text-field", "id"))
                .doesNotContain("secondSiteHosts");
    }

    @Test
    void everyValueHasOneInputAlsoAtTheTop() {
        SimulatedBrowser browser = open("needs: { siteDisaster: { rpo: 15m } }\nhave: { hosts: 3 }");
        assertThat(browser.attributes(".first-questions vaadin-text-field", "id"))
                .isNotEmpty();
        assertThat(browser.attributes(".environment-form .field-grid vaadin-text-field", "id"))
                .doesNotHaveDuplicates();
    }

    @Test
    void whatBecomesOfTheHostsIsAskedFirstOnceThereAreAny() {
        assertThat(open("needs: {}\nhave: { hosts: 3 }").texts(".first-questions button"))
                .contains("Replace");
        assertThat(open("needs: {}").texts(".first-questions button")).doesNotContain("Replace");
    }

    @Test
    void zeroHostsAtTheSecondSiteMeansThatItCannotRunTheVms() {
        SimulatedBrowser browser = open("needs: {}");

        assertThat(type(browser, "secondSiteHosts", "1001").getErrorMessage()).contains("out of range");
        assertThat(type(browser, "secondSiteHosts", "10").isInvalid()).isFalse();
        assertThat(type(browser, "secondSiteHosts", "0").getValue()).isEqualTo("0");
        assertThat(given(browser)).isEqualTo(scenario("needs: {}\nhave: { secondSite: yes, secondSiteCapacity: no }"));

        type(browser, "secondSiteHosts", "2");
        assertThat(given(browser)).isEqualTo(scenario("needs: {}\nhave: { secondSite: yes, secondSiteHosts: 2 }"));

        type(browser, "secondSiteHosts", "0");
        type(browser, "secondSiteHosts", "");
        assertThat(given(browser)).isEqualTo(scenario("needs: {}\nhave: { secondSite: yes }"));
    }

    @Test
    void aProcessorNameShowsItsGenerationOrAWarning() {
        SimulatedBrowser browser = open("needs: {}");
        assertThat(type(browser, "processors", "Xeon Gold 6338; Intel Xeon Z9").getHelperText())
                .startsWith("Recognized: Intel Ice Lake; Warning:");
        assertThat(type(browser, "processors", "Ampere Altra").isInvalid()).isTrue();
        assertThat(type(browser, "processors", "Xeon Gold 6338, Xeon Gold 6248").getErrorMessage())
                .contains("semicolons");
        assertThat(given(browser))
                .isEqualTo(scenario("needs: {}\nhave: { processors: [Xeon Gold 6338, Intel Xeon Z9] }"));
    }

    @Test
    void purchasesAreAnySubsetNothingOrUnrestricted() {
        SimulatedBrowser browser = open("needs: {}");
        check(browser, "buy", true);
        assertThat(given(browser).have().get(BUY)).contains(List.of());
        check(browser, "buy-1", true);
        assertThat(given(browser).have().get(BUY)).contains(List.of(Piece.WITNESS));
        check(browser, "buy", false);
        assertThat(given(browser).have().get(BUY)).isEmpty();
    }

    @Test
    void aDriveSizeKeepsItsNumberWhenItsUnitBecomesBinary() {
        SimulatedBrowser browser = open("needs: {}").fill("Capacity drive size", "4");
        assertThat(given(browser).have().get(CAPACITY_DRIVE_SIZE)).contains(4_000_000_000_000L);
        Component decimal = find(browser, Component.class, "decimalDriveSizes");
        act(browser, _ -> FormInputs.press(decimal, "No"));
        assertThat(given(browser).have().get(CAPACITY_DRIVE_SIZE)).contains(4L << 40);
        assertThat(shown(field(browser, "capacityDriveSize"))).isEqualTo("4 TiB");
    }

    @Test
    void valuesOfTheInventoryAreShownAndNotAsked() {
        SimulatedBrowser browser = enterHardware(workshop(TestInventories.cluster(3, 6), REQUIREMENTS));
        assertThat(browser.text()).contains("Hosts at the primary site 3 (from the inventory)");
        assertThat(browser.attributes("vaadin-text-field", "id"))
                .contains("writes")
                .doesNotContain("hosts");
    }

    @Test
    void theQuestionForTheWriteRateAsksOnlyForIt() {
        SimulatedBrowser browser = answer(open("""
                needs: { siteDisaster: { rpo: 15m, rto: 4h } }
                have: { hosts: 3, vmCount: 90, secondSite: yes, betweenSites: 100Mbit/s }
                policy: { allowCloudServices: no }"""), "peak write rate");
        assertThat(browser.attributes(".first-questions vaadin-text-field", "id"))
                .containsExactly("writes");
        type(browser, "writes", "2");
        assertThat(state(awaitDesigns(browser)).selectedDesign().orElseThrow().questions())
                .noneMatch(check -> check.text().contains("peak write rate"));
    }

    @ParameterizedTest
    @CsvSource({"512 GB, false", "128 GB, true"})
    void anAnswerDescribesTheNewHostsAndDecidesTheVerdict(String memory, boolean tooSmall) {
        SimulatedBrowser browser = answer(open("""
                needs: { unplannedHostFailure: yes }
                have: { hosts: 2, hostMemory: 64GB, vmCount: 10, sharedStorage: yes, witness: yes }
                target: { strategy: replace, hosts: 2 }"""), "memory");
        type(browser, "target-hostMemory", memory);
        type(browser, "vmMemory", "300 GB");
        DesignResult design = state(awaitDesigns(browser)).selectedDesign().orElseThrow();
        assertThat(given(browser).have().get(HOST_MEMORY)).contains(64L << 30);
        assertThat(design.configuration().orElseThrow().summary()).isEqualTo("2 hosts of " + memory);
        assertThat(design.state() == VerdictState.NOT_MET).isEqualTo(tooSmall);
    }

    private static SimulatedBrowser answer(SimulatedBrowser browser, String words) {
        return act(
                browser,
                state -> EnvironmentPanel.open(
                        state,
                        state.selectedDesign().orElseThrow().questions().stream()
                                .filter(check -> check.text().contains(words))
                                .findFirst()
                                .orElseThrow()));
    }
}
