package io.faultline.ui.workshop.options;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.planning.result.DesignResult;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.ui.workshop.flow.FlowFixture;
import io.faultline.ui.workshop.flow.FlowStep;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

/// A design's sandbox has its name, its targets, its policy and the way back.
@NullMarked
class TryItTest extends FlowFixture {
    private static final Scenario SCENARIO = Scenario.of("s.yaml", """
            format: faultline/scenario/1
            needs: { unplannedHostFailure: { rto: 6m }, siteDisaster: { rpo: 15m, rto: 2h } }
            have: { hosts: 3, hostMemory: 128GB, hostCores: 32, processors: [Gold 6338], windows: 2025, domain: yes, oneCluster: yes,
                    sharedStorage: yes, witness: yes, secondSite: yes, azure: no, betweenSites: 1Gbit/s, roundTrip: 20ms,
                    vmCount: 9, vmMemory: 72GB, vmStorage: 900GB, writes: 2MB/s }
            policy: { name: House rules, spareHosts: 1 }
            workloads:
              - { name: Test, vms: 3, memory: 24GB, needs: { siteDisaster: exempt } }
            """);

    TryItTest(ApplicationContext beans) {
        super(beans);
    }

    private static void awaitRow(SimulatedBrowser browser, int index, String... parts) {
        browser.await(() -> {
            assertThat(browser.attributes(".resilience", "aria-busy")).containsExactly("false");
            assertThat(browser.texts(".resilience-row"))
                    .element(index)
                    .asString()
                    .contains(parts);
        });
    }

    @Test
    void theSandboxIsJudgedByTheDesignsRequirements() {
        SimulatedBrowser browser = awaitDesigns(workshop(SCENARIO, FlowStep.OPTIONS));
        DesignResult design = state(browser).selectedDesign().orElseThrow();
        String options = browser.path();

        awaitRow(browser.press("Try it: " + design.name()), 1, "Host failure Covered");

        assertThat(browser.texts(".bar").getFirst()).contains(design.name());
        awaitRow(browser, 4, "Partly covered", "3 VMs");
        awaitRow(browser, 7, "Policy: House rules");
        assertThat(browser.attributes(".resilience-back", "href"))
                .singleElement()
                .asString()
                .endsWith(options);

        awaitRow(browser.enterCommand("(Get-Cluster).ResiliencyDefaultPeriod = 600"), 1, "Not covered", "6 min");
    }

    @Test
    void aVisitorIsAskedToSignInFirst() {
        SimulatedBrowser browser = awaitDesigns(advisor(SCENARIO, FlowStep.OPTIONS));

        browser.press("Try it: " + state(browser).selectedDesign().orElseThrow().name());

        assertThat(browser.text()).contains("it needs an account");
        assertThat(browser.path()).doesNotContain("bench");
    }
}
