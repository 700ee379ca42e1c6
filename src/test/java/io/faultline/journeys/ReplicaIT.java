package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page.GetByRoleOptions;
import com.microsoft.playwright.options.AriaRole;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// A site burns, a person decides, and the VM answers in the other one; with the mouse.
class ReplicaIT extends Journey {

    @Test
    void aSiteBurnsAndSomebodyDecides() {
        JoinIT.join(page, "Rita Replica");
        JoinIT.button(page, "Sandbox with two sites").click();
        page.waitForURL(Pattern.compile("/bench/\\d+$"));
        JoinIT.button(page, "Replica").click();
        assertThat(grounds()).containsText("If Lyon failed now, you would lose");
        JoinIT.button(page, "60 times real time").click();
        assertThat(grounds().locator("strong")).containsText("min");
        picture("replica");
        List<String> faults = new ArrayList<>(Axe.serious(page, "what is replicated"));

        JoinIT.button(page, "Inject fault").click();
        entry("Power loss").click();
        JoinIT.button(page, "Cut power to HV01").click();
        assertThat(grounds()).containsText("Lyon is unreachable");
        JoinIT.button(page, "Fail over 3 VMs").click();
        JoinIT.button(page, "Fail over").click();
        JoinIT.button(page, "Start 3 VMs").click();
        assertThat(page.locator(".outage").first()).containsText("Downtime:");
        picture("replica-failed-over");
        faults.addAll(Axe.serious(page, "a VM that failed over"));
        org.assertj.core.api.Assertions.assertThat(faults).isEmpty();
    }

    @Test
    void aRecoveryPlanWaitsForAPersonAndStartsOneGroupAfterTheOther() {
        JoinIT.join(page, "Petra Plan");
        JoinIT.button(page, "Sandbox with two sites").click();
        JoinIT.button(page, "Replica").click();
        JoinIT.button(page, "New recovery plan…").click();
        page.getByLabel("Manual action (first step)").fill("Tell the customers");
        JoinIT.button(page, "Create").click();
        Locator plan = page.getByRole(AriaRole.REGION, new GetByRoleOptions().setName("Recovery plan Plan1"));
        assertThat(plan.getByRole(AriaRole.LISTITEM).first()).containsText("Shut down");

        JoinIT.button(page, "Planned Failover").click();
        JoinIT.button(page, "Fail over all VMs").click();
        JoinIT.button(page, "60 times real time").click();
        assertThat(plan.getByRole(AriaRole.STATUS)).containsText("is waiting for you: Tell the customers");
        JoinIT.button(page, "Complete Manual Action").click();
        assertThat(plan.getByRole(AriaRole.STATUS)).hasText("Planned failover completed");
        assertThat(plan).containsText("SQL01 lost no data.");
    }

    @Test
    void savedLinesRunAtAClick() {
        JoinIT.join(page, "Sam Script");
        JoinIT.button(page, "Sandbox with two sites").click();
        JoinIT.button(page, "Cluster…").click();
        entry("New Script").click();
        page.getByRole(AriaRole.TEXTBOX, new GetByRoleOptions().setName("Commands"))
                .fill("Stop-VM WEB01\nStart-Sleep 30\nStart-VM WEB01");
        JoinIT.button(page, "Save").click();
        Locator card = page.getByRole(AriaRole.REGION, new GetByRoleOptions().setName("Saved scripts"));
        assertThat(card).containsText("On demand");
        JoinIT.button(page, "Run now: Script1").click();
        JoinIT.button(page, "60 times real time").click();
        assertThat(card.getByRole(AriaRole.STATUS)).hasText("Completed");
    }

    private Locator grounds() {
        return page.locator("replica-grounds");
    }

    private Locator entry(String words) {
        return Menus.item(page, words);
    }
}
