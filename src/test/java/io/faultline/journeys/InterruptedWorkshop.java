package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.assertj.core.api.Assertions;
import org.jspecify.annotations.NullMarked;

/// An architect and a guest go from a workbook to a printed record. [AfterPowerCutIT] kills their server in between.
@NullMarked
final class InterruptedWorkshop {
    private static final String REASON = "Our <b>second site</b> is ready";

    private final Page page;
    private final DesignFlowPage flow;
    private final DesignFlowPage guest;
    private final Hands mouse;

    /// What the two browsers keep while the server is down, and the architect's clicks so far.
    record Progress(String decisionPath, String architectStorage, String guestStorage, int clicks) {}

    InterruptedWorkshop(Page architect, Page guest) {
        this.page = architect;
        this.flow = new DesignFlowPage(architect);
        this.guest = new DesignFlowPage(guest);
        this.mouse = Hands.withMouse(architect);
        guest.setViewportSize(390, 800);
    }

    /// Creates the workshop, and stops before the guest saves a position.
    Progress begin(FaultlineServer server, Path workbook) {
        page.navigate(server.url());
        importAndPrice(workbook);
        String decisionPath = URI.create(page.url()).getPath();
        invite();
        return new Progress(
                decisionPath,
                page.context().storageState(),
                guest.page().context().storageState(),
                mouse.acts());
    }

    /// Makes the last changes before the kill.
    void compare() {
        flow.button("Host failure").click();
        guest.button("Save position").click();
        guest.button("Show in Options").click();
        assertThat(guest.button("Host failure")).hasAttribute("aria-pressed", "true");
    }

    void finish(FaultlineServer server, Progress progress) throws IOException {
        String decision = server.url() + progress.decisionPath();
        page.setViewportSize(1280, 720);
        page.navigate(decision);
        guest.page().navigate(decision);
        guest.goTo("Options");
        assertThat(guest.button("Host failure")).hasAttribute("aria-pressed", "true");
        recordAndPrint();
        Assertions.assertThat(progress.clicks() + mouse.acts())
                .as("clicks from the home page to the PDF")
                .isLessThanOrEqualTo(18);

        page.navigate(decision.replace("decision", "people"));
        flow.button("Revoke all access").click();
        page.getByRole(AriaRole.ALERTDIALOG)
                .getByText(Pattern.compile("^Revoke all access$"))
                .click();
        assertThat(guest.page().getByText("You do not have access to this workshop"))
                .isVisible();
        assertLogHasNoVmNameOrError(server);
    }

    static void assertLogHasNoVmNameOrError(FaultlineServer server) {
        Assertions.assertThat(server.log()).noneMatch(line -> line.contains("Payroll") || line.contains("ERROR"));
    }

    private void importAndPrice(Path workbook) {
        mouse.act(flow.link("Advisor").first());
        mouse.act(flow.checkbox("Host failure"));
        mouse.act(flow.checkbox("Site failure"));
        mouse.act(flow.field("Site failure RPO"));
        page.keyboard().type("15");
        mouse.act(flow.link("Today"));
        mouse.act(flow.button("Import inventory"));
        mouse.act(flow.button("Continue as a guest"));
        flow.field("Workshop name").fill("Data center refresh");
        mouse.act(flow.button("Create workshop"));
        page.waitForFileChooser(() -> mouse.act(flow.button("Upload inventory")))
                .setFiles(workbook);
        assertThat(page.locator("main")).containsText("VMs in scope");
        mouse.act(flow.button("Describe environment"));
        mouse.act(flow.button("Replace"));
        mouse.act(flow.button("Close"));
        flow.goTo("Requirements");
        assertThat(flow.field("Site failure RPO")).hasValue("15");
        mouse.act(flow.link("Options"));
        mouse.act(flow.button("Review decision"));
        flow.checkAllSteps("workbook");
        mouse.act(flow.field("Unit price"));
        page.keyboard().type("12345\n");
    }

    private void invite() {
        flow.button("Invite").click();
        guest.page()
                .navigate(
                        Objects.requireNonNull(page.locator(".invitation-link").textContent()));
        guest.field("Your name").fill("Bø");
        guest.button("Join").click();
        guest.goTo("Decision");
        guest.button("State your position").click();
        guest.page().getByRole(AriaRole.RADIO).first().check();
        guest.field("Your reason").fill(REASON);
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("Bø");
        assertEquals(List.of(), Axe.serious(page, "the invitation"));
        flow.button("Close").click();
        flow.goTo("Options");
    }

    private void recordAndPrint() throws IOException {
        mouse.act(flow.button("Record the decision"));
        flow.field("Rationale").fill("It meets our targets.");
        flow.field("Decided by").focus();
        page.waitForFunction("() => Object.values(sessionStorage).includes('It meets our targets.')");
        page.reload();
        flow.button("Record the decision").click();
        assertThat(flow.field("Rationale")).hasValue("It meets our targets.");
        mouse.act(flow.button("Record"));
        page.locator(".signed-part").waitFor(new Locator.WaitForOptions().setTimeout(DesignFlowPage.SIMULATION_MILLIS));
        for (String text : List.of("version 1", "It meets our targets.", REASON, "12,345", "export.xlsx")) {
            assertThat(page.locator(".paper")).containsText(text);
        }
        page.evaluate("() => { window.print = () => document.body.dataset.printed = 'yes' }");
        mouse.act(flow.button("Print or save as PDF"));
        assertThat(page.locator("body")).hasAttribute("data-printed", "yes");
        SignedRecordIT.assertTwoPages(page, "workshop-record");
        Path markdown = page.waitForDownload(() -> flow.link("Save as Markdown").click())
                .path();
        Assertions.assertThat(Files.readString(markdown)).contains("Bø").doesNotContain("?s=");
    }
}
