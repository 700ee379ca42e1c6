package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.format.ExamplePolicies;
import io.faultline.planning.workshop.link.ScenarioLink;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.Assertions;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/// An architect compares a cluster with a policy, and accepts a deviation.
@NullMarked
class PolicyIT extends Journey {

    private static final Scenario CLUSTER = Scenario.of("test", """
            format: faultline/scenario/1
            needs: { unplannedHostFailure: yes }
            have: { hosts: 4, hostMemory: 256GB, hostCores: 32, vmCount: 40, vmMemory: 600GB, vcpus: 160,
                    windows: 2019, oneCluster: yes, sharedStorage: yes, witnessKind: cloud }
            """);

    private final List<String> problems = new ArrayList<>();

    @Test
    void aViolationLeadsToItsRuleAndIsAcceptedByKeyboard() {
        open("/advisor?step=requirements&s=" + ScenarioLink.of(CLUSTER));
        JoinIT.button(page, "Edit policy").click();
        JoinIT.button(page, "Production").click();
        assertThat(page.getByLabel("Host failure: highest RTO")).hasValue("10");
        check("policy-dialog");
        JoinIT.button(page, "Close").click();

        new DesignFlowPage(page).goTo("Today");
        assertThat(page.locator("h1")).containsText("Windows Server version");
        check("policy-today");
        Locator version = page.getByLabel("Windows Server version, Today");
        version.press("Enter");
        page.getByText("Drools source").press("Enter");
        assertThat(page.locator(".rule-source").first()).containsText("DPO-005");
        check("policy-rule");

        JoinIT.button(page, "Accept the deviation…").press("Enter");
        page.getByLabel("Reason").fill("Upgrade in March");
        page.getByLabel("End date").fill("2099-03-31");
        page.getByLabel("End date").press("Enter");
        JoinIT.button(page, "Accept").press("Enter");
        assertThat(version).hasText("Waived: 2019");
        Assertions.assertThat(problems).isEmpty();
    }

    @Test
    void theDesignsAreComparedByLimitAndARuleOpensInTheCatalog() {
        open("/advisor?step=options&s=" + ScenarioLink.of(CLUSTER.withPolicy(ExamplePolicies.ALL.getFirst())));
        page.locator(".is-design[data-row=Policy] button").first().click();
        assertThat(page.locator(".compliance-cell").first()).containsText("Complies");
        check("policy-options");

        open("/rules");
        page.getByLabel("Word or ID").fill("witness policy");
        check("rules");
        page.locator(".rule-results a[href$=DPO-003]").press("Enter");
        assertThat(page.locator(".rule-details")).isFocused();
        assertThat(page.locator(".rule-source").first()).containsText("DPO-003");
        check("rules-rule");
        Assertions.assertThat(problems).isEmpty();
    }

    private void check(String name) {
        page.setViewportSize(390, 800);
        assertThat(page.locator("html")).hasJSProperty("scrollWidth", 390);
        picture(name + "-390");
        page.setViewportSize(1366, 768);
        picture(name);
        problems.addAll(Axe.serious(page, name));
    }
}
