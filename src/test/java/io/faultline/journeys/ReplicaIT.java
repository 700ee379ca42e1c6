package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// A site burns, a person decides, and the VM answers in the other one; with the mouse.
class ReplicaIT extends Journey {

    @Test
    void aSiteBurnsAndSomebodyDecides() {
        JoinIT.joinAndStartTemplate(page, "Rita Replica", "A second site");
        page.waitForURL(Pattern.compile("/bench/\\d+$"));
        JoinIT.button(page, "Replica").click();
        assertThat(grounds()).containsText("If Lyon failed now, you would lose");
        LabPage.runAt(page, 60);
        assertThat(grounds().locator("strong")).containsText("min");
        picture("replica");
        List<String> faults = new ArrayList<>(Axe.serious(page, "what is replicated"));

        JoinIT.button(page, "Inject fault").click();
        entry("Power loss").click();
        JoinIT.button(page, "Cut power to HV01").click();
        assertThat(grounds()).containsText("Lyon is unreachable");
        JoinIT.button(page, "Failover…").click();
        JoinIT.button(page, "Fail Over").click();
        assertThat(page.locator(".outage").first()).containsText("Downtime:");
        picture("replica-failed-over");
        faults.addAll(Axe.serious(page, "a VM that failed over"));
        org.assertj.core.api.Assertions.assertThat(faults).isEmpty();
    }

    @Test
    void aPrerequisiteIsFixedFromTheWizardByKeyboard() {
        JoinIT.joinAndStartTemplate(page, "Paula Planned", "A second site");
        page.waitForURL(Pattern.compile("/bench/\\d+$"));
        JoinIT.button(page, "Replica").click();
        LabByConsoleIT.type(
                page,
                "Set-VMReplicationServer -ReplicationEnabled $false -ComputerName HV01 -Force; Suspend-VMReplication SQL01 -ComputerName HV01");
        assertThat(grounds()).containsText("is paused");
        LabPage.runAt(page, 60);

        JoinIT.button(page, "Planned Failover…").press("Enter");
        assertThat(JoinIT.button(page, "Fail Over")).isEnabled();
        picture("failover-prerequisites");
        org.assertj.core.api.Assertions.assertThat(Axe.serious(page, "prerequisites"))
                .isEmpty();
        page.setViewportSize(390, 800);
        picture("failover-prerequisites-phone");
        page.setViewportSize(1366, 768);
        JoinIT.button(page, "Resume Replication…").press("Enter");
        JoinIT.button(page, "Resume Replication").press("Enter");
        assertThat(page.locator(".wizard-prerequisites").getByText("Not met")).hasCount(2);
        JoinIT.button(page, "Shut Down…").press("Enter");
        JoinIT.button(page, "Shut Down").press("Enter");
        assertThat(page.locator(".wizard-prerequisites").getByText("Not met")).hasCount(1);
        assertThat(page.getByLabel("Reverse the replication direction after failover"))
                .isFocused();
        JoinIT.button(page, "Fail Over").press("Enter");

        assertThat(page.locator(".outage").first()).containsText("lost no data. Downtime:");
    }

    private Locator grounds() {
        return page.locator("replica-grounds");
    }

    private Locator entry(String words) {
        return Menus.item(page, words);
    }
}
