package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.format.ScenarioReader;
import io.faultline.planning.workshop.link.ScenarioLink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/// Follows `src/docs/workshop-example.md` in the browser, and saves its decision record. Roles stand in for names.
@NullMarked
final class WorkedWorkshop {
    private static final Path FOLDER = Path.of("src/docs/examples/workshop");

    private final Page page;
    private final DesignFlowPage flow;

    /// Starts from the list of workshops, as a visitor who is not signed in.
    WorkedWorkshop(Page page) {
        this.page = page;
        flow = new DesignFlowPage(page);
    }

    void saveRecord() {
        importInventory();
        enterValues();
        setRequirements();
        flow.goTo("Decision");
        flow.awaitSimulation();
        statePosition(
                "Database team",
                "Cluster on shared storage",
                "It meets the RTO of the databases, if the assumed boot time holds.");
        decide();
        page.waitForDownload(() -> flow.link("Save as Markdown").click()).saveAs(FOLDER.resolve("record.md"));
    }

    /// Decides the scenario of the README's sample record, which has prices and two sites, against one objection.
    void saveTwoSiteRecord() throws IOException {
        Path folder = FOLDER.resolveSibling("two-sites");
        Scenario scenario = ScenarioReader.read("scenario.yaml", Files.readString(folder.resolve("scenario.yaml")));
        flow.button("Continue as a guest").click();
        flow.field("Workshop name").waitFor();
        page.navigate(page.url().replace("workshops", "advisor?workshop=decision&s=" + ScenarioLink.of(scenario)));
        flow.button("Create workshop").click();
        page.waitForURL("**/workshops/**");
        flow.awaitSimulation();
        statePosition(
                "Finance",
                "Site Recovery",
                "Two hosts would stand idle for five years. A monthly fee needs no investment.");
        record("The warehouse exists and has the link, and the replicas stay on our own hosts.");
        page.waitForDownload(() -> flow.link("Save as Markdown").click()).saveAs(folder.resolve("record.md"));
    }

    private void importInventory() {
        flow.button("Continue as a guest").click();
        flow.field("Workshop name").fill("Server room");
        flow.button("Create workshop").click();
        page.waitForFileChooser(() -> flow.button("Upload inventory").click())
                .setFiles(new Path[] {FOLDER.resolve("inventory/hosts.csv"), FOLDER.resolve("inventory/vms.csv")});
        flow.button("Import VMs").click();
        page.getByText("Today, one host failure leaves 2 of 12 VMs offline.").waitFor();
    }

    private void enterValues() {
        flow.button("Describe environment").click();
        find("Windows Server version").locator("vaadin-select:visible").first().click();
        page.getByRole(AriaRole.OPTION, new Page.GetByRoleOptions().setName("2025"))
                .click();
        answer("Datacenter edition on every host", "Yes");
        answer("Hosts are joined to a domain", "Yes");
        answer("Shared storage (SAN or SMB 3)", "Yes");
        answer("Quorum witness", "No");
        enter(find("Network speed between hosts"), "Network speed between hosts", "10 Gbit/s");
        close("Environment");
    }

    private void setRequirements() {
        flow.goTo("Requirements");
        enter(page.locator("main"), "Host failure RTO", "10 min");
        flow.button("Set targets per group").click();
        flow.button("Add group").click();
        enter(dialog("Group"), "Group name", "Databases");
        enter(dialog("Group"), "Host failure RTO", "2 min");
        close("Group");
        flow.button("Assign VMs").click();
        flow.field("Filter VMs").fill("SQL*");
        flow.button("Assign 2 matching VMs").click();
        close("VMs and scope");
        close("Targets per group");
    }

    private void statePosition(String name, String design, String reason) {
        flow.button("Invite").click();
        var participant = new DesignFlowPage(ScreenCapture.open(
                Objects.requireNonNull(page.locator(".invitation-link").textContent())));
        flow.button("Close").click();
        participant.field("Your name").fill(name);
        participant.button("Join").click();
        participant.goTo("Decision");
        participant.button("State your position").click();
        participant
                .page()
                .getByRole(AriaRole.RADIO, new Page.GetByRoleOptions().setName(design))
                .first()
                .check();
        participant.field("Your reason").fill(reason);
        participant.button("Save position").click();
        participant.button("Change your position").waitFor();
        flow.button("Reveal positions").click();
    }

    private void decide() {
        flow.button("Actions (0)").click();
        enter(dialog("Actions"), "Action", "Measure the boot time of SQL01 and SQL02");
        enter(dialog("Actions"), "Owner", "Database team");
        flow.button("Add action").click();
        close("Actions");
        record("It keeps the existing hosts and SAN, and memory is the only hardware to buy.");
    }

    private void record(String rationale) {
        flow.button("Record the decision").click();
        flow.field("Rationale").fill(rationale);
        enter(dialog("Record the decision"), "Decided by", "Infrastructure team");
        flow.button("Record").click();
        page.locator(".signed-part").waitFor(new Locator.WaitForOptions().setTimeout(DesignFlowPage.SIMULATION_MILLIS));
    }

    /// Searches the form for the environment, and returns it.
    private Locator find(String question) {
        enter(dialog("Environment"), "Find a question", question);
        return dialog("Environment");
    }

    private void answer(String question, String answer) {
        Locator button =
                find(question).getByRole(AriaRole.GROUP, named(question)).getByRole(AriaRole.BUTTON, named(answer));
        button.click();
        assertThat(button).hasAttribute("aria-pressed", "true");
    }

    private static void enter(Locator parent, String label, String value) {
        Locator field =
                parent.getByLabel(label).and(parent.page().locator("input")).first();
        field.fill(value);
        field.blur();
    }

    private void close(String title) {
        Locator button = dialog(title).getByRole(AriaRole.BUTTON, named("Close"));
        button.click();
        assertThat(button).isHidden();
    }

    private Locator dialog(String title) {
        return page.getByRole(
                AriaRole.DIALOG, new Page.GetByRoleOptions().setName(title).setExact(true));
    }

    private static Locator.GetByRoleOptions named(String name) {
        return new Locator.GetByRoleOptions().setName(name).setExact(true);
    }
}
