package io.faultline.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// axe finds nothing serious: on every route, empty and full, with a dialog open, light and dark.
class AxeIT extends Journey {
    private final List<String> found = new ArrayList<>();

    /// Or the others would prove nothing.
    @Test
    void whatIsTooPaleIsFoundInBothLightsAndInAFrame() {
        String pale = "<p style='color: #777; background: #888'>Too pale</p>";
        page.setContent("<main>" + pale + "</main>");
        assertThat(Axe.seriousInBothThemes(page, "a page"))
                .filteredOn(one -> one.contains("color-contrast at p"))
                .hasSize(2);
        page.setContent("<main><iframe title='Inner' srcdoc=\"" + pale + "\"></iframe></main>");
        page.frameLocator("iframe").getByText("Too pale").waitFor();
        assertThat(Axe.serious(page, "its frame"))
                .anySatisfy(one -> assertThat(one).contains("color-contrast at iframe,p"));
    }

    @Test
    void noRouteOfAStrangerHasASeriousFault() {
        for (String route :
                List.of("/", "/join", "/sign-in", "/ledger", "/glossary", "/labs/pull-the-plug", "/advisor")) {
            open(route);
            page.locator("main, [role=main]").first().waitFor();
            check(route);
        }
        var flow = new DesignFlowPage(page);
        flow.button("File").click();
        flow.link("New scenario").waitFor();
        check("the File menu");
        flow.button("Examples").click();
        flow.link("Unattended host failure").waitFor();
        check("the examples");
        flow.link("Unattended host failure").click();
        flow.assertStep("Options");
        flow.awaitSimulation();
        check("/advisor with an answer");
        JoinIT.button(page, "Failure details").click();
        page.getByText("Sign in to replay").waitFor();
        check("the simulated runs");
        assertThat(found).isEmpty();
    }

    @Test
    void noPartOfAnAnswerHasASeriousFault() {
        var flow = new DesignFlowPage(page);
        open("/advisor?case=payroll");
        flow.awaitSimulation();
        check("an answer with its verdicts");
        flow.openWhy("Rules");
        page.locator(".why-page details[open]").getByText("FC-001").first().click();
        page.getByText("Disable this rule").waitFor();
        check("a rule over an answer");
        page.getByText("Disable this rule").click();
        JoinIT.button(page, "Disable rule").click();
        page.getByLabel("Enable rule FC-001").waitFor();
        page.reload();
        flow.awaitSimulation();
        flow.toggleProjectorMode();
        assertThat(page.locator("html").getAttribute("data-scale")).isEqualTo("projector");
        picture("advisor-projector");
        check("an answer without a rule, for a room");
        flow.toggleProjectorMode();
        JoinIT.button(page, "Share").click();
        page.getByLabel("Link to this scenario").waitFor();
        check("a link to share");
        open("/advisor/record?case=payroll");
        page.locator(".signed-part").waitFor();
        check("the record of a decision");
        assertThat(found).isEmpty();
    }

    @Test
    void aCutClusterAndItsReviewHaveNone() {
        JoinIT.join(page, "Axel Review");
        check("/ of a learner");
        JoinIT.button(page, "Open the sandbox").click();
        page.waitForURL(Pattern.compile("/bench/\\d+$"));
        page.locator("fabric-map").getByText("HV04").first().waitFor();
        LabByConsoleIT.type(page, "Set-ClusterQuorum -FileShareWitness '\\\\FS1\\Witness'");
        LabByConsoleIT.type(page, "Invoke-Fault -Partition 'HV01,HV02','HV03,HV04'");
        LabPage.runAt(page, 10);
        page.locator("fabric-map").getByText("Isolated").first().waitFor();
        JoinIT.button(page, "Pause").click();
        check("a cut cluster");
        LabPage.tab(page, "Timeline").click();
        JoinIT.button(page, "Failover phases").click();
        page.locator("fault-lanes").getByText("ResiliencyDefaultPeriod 240 s").click();
        page.getByText("No settings have been changed.").waitFor();
        check("the settings of a cluster");
        JoinIT.button(page, "Cancel").click();
        JoinIT.button(page, "Cluster…").click();
        Menus.click(page, "Show Quorum");
        page.locator(".card.quorum").waitFor();
        check("the votes of a cut cluster");
        JoinIT.button(page, "Cluster…").click();
        Menus.click(page, "Configure Quorum");
        page.getByText("No settings have been changed.").waitFor();
        check("the witness of a cluster");
        JoinIT.button(page, "Cancel").click();
        page.locator(".resilience[aria-busy=false] [data-topic=hostFailure] summary")
                .click();
        check("what a cluster would survive");
        assertThat(found).isEmpty();
    }

    @Test
    void theGradesTheResultOfAnExamAndTheNotFoundPageHaveNone() {
        JoinIT.signUp(page, "Axel Exam");
        open("/grades");
        page.getByText("You have no assignments.")
                .or(page.locator(".my-grades table"))
                .waitFor();
        check("/grades");
        open("/?lab=pull-the-plug&mode=exam");
        JoinIT.button(page, "Start exam").click();
        page.locator(".list-twin").getByText("HV01").first().waitFor();
        Hands.withMouse(page).handIn();
        page.locator(".result-head").getByText("Not passed").waitFor();
        check("the result of an exam");

        ProblemGuard.allowConsoleError("status of 404");
        open("/no-such-page");
        page.locator(".trouble").waitFor();
        check("the not-found page");
        assertThat(found).isEmpty();
    }

    private void check(String where) {
        found.addAll(Axe.serious(page, where));
    }
}
