package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.LocatorAssertions.HasCountOptions;
import com.microsoft.playwright.assertions.LocatorAssertions.IsVisibleOptions;
import com.microsoft.playwright.options.AriaRole;
import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// All that a learner does on a bench, done by typing.
class LabByConsoleIT extends Journey {
    private static final IsVisibleOptions PATIENT = new IsVisibleOptions().setTimeout(30_000);

    @Test
    void aVmIsMovedAHostIsLostAndItsVmsComeBackElsewhere() {
        JoinIT.joinAndOpen(page, "Grace Console", "free");
        assertThat(page.locator("fabric-map")).containsText("HV04");

        assertAccessible("a quiet bench");
        type(page, "Get-ClusterNode");
        assertThat(page.getByRole(AriaRole.COLUMNHEADER, new Page.GetByRoleOptions().setName("Type")))
                .isInViewport();
        assertThat(page.locator("command-line .table")).containsText("HV03");

        type(page, "Move-ClusterVirtualMachineRole -Name SQL01 -Node HV03 -MigrationType Live");
        assertThat(page.locator("fabric-map")).containsText(Pattern.compile("pass \\d+, [\\d,]+ pages left"));
        assertThat(page.locator("command-line .progress")).containsText("Move-ClusterVirtualMachineRole SQL01");
        type(page, "Stop-Cluster");
        assertThat(page.locator("command-line .queued")).containsText("Stop-Cluster");
        picture("bench-migrating");
        assertAccessible("a migration");
        pace(60);
        assertThat(page.locator("command-line .queued")).hasCount(0, new HasCountOptions().setTimeout(30_000));
        assertThat(page.locator("command-line [role=log]")).containsText("[Y] Yes");
        type(page, "N");
        assertThat(page.locator("command-line .says")).hasCount(0);
        assertThat(vm("SQL01", "Running", "HV03")).isVisible(PATIENT);

        pace(10);
        type(page, "Invoke-Fault -PowerLoss HV02");
        assertThat(vm("APP01", "Unmonitored", "HV02")).isVisible(PATIENT);
        assertThat(page.locator("fabric-map")).containsText("Isolated");
        picture("bench-host-lost");
        assertAccessible("a lost host");
        JoinIT.button(page, "Inject fault").click();
        assertThat(page.getByRole(AriaRole.MENU)).isVisible();
        assertAccessible("a menu");
        page.keyboard().press("Escape");
        pace(60);
        assertThat(vm("APP01", "Running", "HV0[134]")).isVisible(PATIENT);
        LabPage.tab(page, "Timeline").click();
        assertThat(page.locator("fault-lanes")).containsText("ResiliencyDefaultPeriod 240 s");

        type(page, "Get-Nothing");
        assertThat(page.locator("command-line .error")).containsText("not recognized");
        assertThat(page.locator("command-line .error b")).isInViewport();
        JoinIT.button(page, "Failover phases").click();
        assertThat(page.getByText("ResiliencyDefaultPeriod 240 s")).isInViewport();
        for (int[] size : new int[][] {{1920, 1080}, {1280, 720}, {1024, 768}, {768, 1024}, {390, 844}}) {
            page.setViewportSize(size[0], size[1]);
            assertThat(page.locator("time-controls time")).isInViewport();
            page.waitForFunction(Sight.STILL);
        }
        page.locator("bench-dock nav").getByText("Console").click();
        assertThat(page.locator(".bench-text")).not().isVisible();

        String tooLong = "Get-VM " + "x".repeat(44_993);
        type(page, tooLong);
        assertThat(page.locator("command-line .over")).hasText("Too long: 45,000 characters, limit 40,000");
        assertThat(page.getByLabel("Command line")).hasValue(tooLong);
    }

    @Test
    void theConsoleHandlesScriptsPromptsAndAResynchronization() throws IOException {
        JoinIT.joinAndOpen(page, "Ada Script", "free");
        aScriptKeepsItsLinesAndObjectsArriveAsAFile();
        aDoubleClickAnswersOneConfirmation();
        controlCFreesThePrompt();
        theLabIsShownAgainAfterVaadinResynchronizesThePage();
    }

    private void aScriptKeepsItsLinesAndObjectsArriveAsAFile() throws IOException {
        Locator input = page.getByLabel("Command line");
        Locator log = page.locator("command-line [role=log]");

        input.fill("$who = @'\nAda\nGrace\n'@ -split \"`n\"\nforeach ($name in $who) {\n  \"Dear $name\"\n}");
        input.press("Enter");
        assertThat(log).containsText(Pattern.compile("Dear Ada\\s+Dear Grace"));

        input.pressSequentially("if ($who.Count -eq 2) {");
        input.press("Enter");
        assertThat(input).hasValue("if ($who.Count -eq 2) {\n");
        input.pressSequentially("'both'");
        input.press("Shift+Enter");
        input.pressSequentially("}");
        input.press("Enter");
        assertThat(input).hasValue("");
        assertThat(log).containsText("both");
        input.press("ArrowUp");
        assertThat(input).hasValue("if ($who.Count -eq 2) {\n'both'\n}");

        Download file =
                page.waitForDownload(() -> type(page, "Get-ClusterNode | Select-Object Name | Export-Csv nodes.csv"));
        assertThat(file.suggestedFilename()).isEqualTo("nodes.csv");
        assertThat(Files.readString(file.path())).startsWith("\"Name\"\r\n\"HV01\"\r\n");

        type(page, "'a\0b'");
        assertThat(log).containsText("contains the character U+0000");

        type(page, "cls");
        assertThat(log).hasText("");
    }

    private void aDoubleClickAnswersOneConfirmation() {
        Locator question = page.getByRole(AriaRole.GROUP, new Page.GetByRoleOptions().setName("Confirm the command"));
        type(page, "Stop-VM DC01 -TurnOff -Confirm; Stop-VM DC02 -TurnOff -Confirm");
        assertThat(page.locator("command-line")).containsText("[Y] Yes");
        assertThat(question).containsText("DC01");
        picture("confirmation");
        JoinIT.button(page, "No").dblclick();
        assertThat(question).containsText("DC02");
        JoinIT.button(page, "Yes").click();
        assertThat(question).hasCount(0);
        type(page, "\"$((Get-VM DC01).State)/$((Get-VM DC02).State)\"");
        assertThat(page.locator("command-line")).containsText("Running/Off");
    }

    private void controlCFreesThePrompt() {
        type(page, "Move-ClusterVirtualMachineRole -Name SQL01 -Node HV03 -MigrationType Live");
        assertThat(page.locator("command-line .progress")).isVisible();
        page.getByLabel("Command line").press("Control+c");
        type(page, "6 * 7007");
        assertThat(page.locator("command-line")).containsText("42042");
    }

    private void theLabIsShownAgainAfterVaadinResynchronizesThePage() {
        assertThat(page.locator("fabric-map")).containsText("HV04");
        page.route(
                Pattern.compile("v-r=uidl"),
                route -> route.resume(new Route.ResumeOptions()
                        .setPostData(route.request().postData().replaceFirst("\\{", "{\"resynchronize\":true,"))),
                new Page.RouteOptions().setTimes(1));

        page.waitForResponse(
                response -> response.request().isNavigationRequest(),
                () -> JoinIT.button(page, "Play")
                        .or(JoinIT.button(page, "Pause"))
                        .click());

        assertThat(page.locator("fabric-map")).containsText("HV04");
    }

    private void assertAccessible(String screen) {
        assertThat(Axe.serious(page, screen)).isEmpty();
    }

    private void pace(int factor) {
        LabPage.runAt(page, factor);
    }

    private Locator vm(String name, String state, String host) {
        return page.getByLabel(Pattern.compile("^VM " + name + ", " + state + ", .*on " + host + "$"));
    }

    static void type(Page page, String line) {
        Locator input = page.getByLabel("Command line");
        input.fill(line);
        input.press("Enter");
    }
}
