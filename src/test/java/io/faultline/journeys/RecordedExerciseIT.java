package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.faultline.journeys.InAppNavigation.go;
import static io.faultline.journeys.JoinIT.button;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions.IsVisibleOptions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.MouseButton;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// An instructor makes a troubleshooting exercise without YAML, and a learner takes it.
@Tag("exhaustive")
class RecordedExerciseIT extends Journey {

    private static final IsVisibleOptions SLOW = new IsVisibleOptions().setTimeout(90_000);
    private static final String CLASS = "Recorded exercises";
    private static final String TITLE = "After the <maintenance> window";
    private static final String QUESTION = "Why did HV04 accept no VMs?";
    private static final String COUNT_CLICKS =
            "addEventListener('pointerdown', () => sessionStorage.clicks = Number(sessionStorage.clicks ?? 0) + 1, true)";

    private final List<String> pageProblems = new ArrayList<>();

    @Test
    void anExerciseIsPublishedWithin30ClicksAndGradedByItsResult() {
        ProblemGuard.allowNotifications("was assigned to");
        Desk.createClass(page, CLASS);
        String code = page.locator(".join-code").first().textContent();
        page.addInitScript(COUNT_CLICKS);
        page.evaluate(COUNT_CLICKS);

        breakAndRecord();
        describeExercise();
        String form = page.url();
        button(page, "Assign…").click();
        radio(page, CLASS).check();
        button(page, "Continue").click();
        picture("exercise-publishing");
        assertThat(button(page, "Create assignment")).isVisible(SLOW);
        Assertions.assertThat(Integer.parseInt((String) page.evaluate("sessionStorage.clicks")))
                .isBetween(15, 30);

        button(page, "Create assignment").click();
        page.waitForURL(Pattern.compile("/assignments/\\d+$"));

        go(page, form);
        assertThat(page.getByText("Revision 1 is published.")).isVisible(SLOW);
        button(page, "Edit files").click();
        addQuestionInEditor();
        previewFromRecording();

        Page idle = start(code, "Ida Idle");
        Hands.withMouse(idle).handIn();
        assertThat(idle.locator(".result-head .score-figure")).hasText("0");
        idle.close();
        solveDifferently(start(code, "Sol Solver"));
        Assertions.assertThat(pageProblems).isEmpty();
    }

    private void breakAndRecord() {
        link("Own labs").click();
        button(page, "Record an exercise…").click();
        picture("exercise-steps");
        button(page, "Choose an environment").click();
        button(page, "Use template Four nodes on a SAN").click();
        new EnvironmentEditorPage(page, false).start();
        choose("^Host HV04, Up", "Pause > Do Not Drain Roles");
        assertThat(page.getByLabel(Pattern.compile("^Host HV04, Paused"))).isVisible();
        picture("exercise-setup");

        button(page, "Record solution").click();
        assertThat(page.getByText("Recording: 0 commands")).isVisible();
        button(page, "Stop recording").click();
        assertThat(page.getByText("Nothing has been recorded yet.")).isVisible();
        choose("^Host HV04, Paused", "Resume > Do Not Fail Roles Back");
        assertThat(page.getByText("Recording: 1 command")).isVisible();
        page.reload();
        assertThat(page.getByText("Recording: 1 command")).isVisible(SLOW);
        check("exercise-recording");
        assertThat(page.locator(".recording-bar")).hasJSProperty("offsetWidth", 1366);
        LabByConsoleIT.type(page, "Set-VM SQL01 -ComputerName HV01 -Notes Checked");
        assertThat(page.getByText("Recording: 2 commands")).isVisible();
        button(page, "Stop recording").click();
    }

    private void describeExercise() {
        assertThat(field("Title")).isVisible(SLOW);
        assertThat(field("Title")).isFocused();
        type("Title", TITLE);
        assertThat(page.getByText("Input saved")).isVisible();
        type("Instructions (optional)", "Since last night, one node accepts no VMs.");
        type("Task for the learner", "Make every node available again.");
        button(page, "Add question…").click();
        type("Question", QUESTION);
        type("Options", "It had no power\nIt was paused");
        radio(page, "It was paused").check();
        check("exercise-question");
        button(page, "Add question").click();
        assertThat(page.getByText("Automatic: 90")).isVisible();

        page.reload();
        assertThat(page.getByText("1 check, 1 question, 100 points")).isVisible(SLOW);
        assertThat(field("Instructions (optional)")).hasValue("Since last night, one node accepts no VMs.");
        assertThat(page.locator(".exercise-ungraded")).containsText("-Notes Checked");
        check("exercise-form");
    }

    /// This changes only the draft, so learners do not get the question.
    private void addQuestionInEditor() {
        assertThat(page.getByLabel("Text of lab.yaml")).isVisible(SLOW);
        Hands keys = Hands.byKeys(page);
        button(page, "Add question…").press("Enter");
        assertThat(field("Question")).isFocused();
        page.keyboard().insertText("How many nodes are up?");
        page.keyboard().press("Tab");
        page.keyboard().press("ArrowDown");
        keys.fill(field("Correct answer"), "4");
        picture("editor-question");
        page.keyboard().press("Enter");
        assertThat(page.getByLabel("Text of lab.yaml")).hasValue(Pattern.compile("How many nodes are up"));
        assertThat(page.getByText("0 errors, 0 warnings")).isVisible(SLOW);
    }

    private void previewFromRecording() {
        link("Change checks, points or text").click();
        // The editor has a Preview button too.
        assertThat(field("Instructions (optional)")).isVisible(SLOW);
        button(page, "Preview").click();
        button(page, "Replace files").click();
        assertThat(page.locator(".task-position")).isVisible(SLOW);
        assertThat(page.locator(".task-position")).hasText("Task 1 of 2");
        page.getByText("Skip this task").click();
        assertThat(radio(page, "It was paused")).isVisible();
    }

    private static Page start(String code, String name) {
        Page learner = anotherVisitor();
        JoinIT.join(learner, name, code);
        learner.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(Pattern.compile("^Start.*: " + TITLE)))
                .click();
        learner.locator(".task").first().waitFor();
        assertThat(learner.locator(".lab-text")).containsText("Make every node available again.");
        return learner;
    }

    private static void solveDifferently(Page learner) {
        assertThat(learner.getByLabel(Pattern.compile("^Host HV04, Paused"))).isVisible();
        picture("exercise-learner", learner);
        LabByConsoleIT.type(learner, "Move-ClusterVirtualMachineRole WEB01 -Node HV02 -Wait 0");
        LabByConsoleIT.type(
                learner, "Get-ClusterNode | Where-Object State -eq Paused | Resume-ClusterNode -Failback Immediate");
        assertThat(learner.locator(".task[data-state=passed]")).hasCount(1);
        radio(learner, "It was paused").check();
        button(learner, "Submit answer").click();
        assertThat(learner.getByText("All steps are complete.")).isVisible();
        Hands.withMouse(learner).handIn();
        assertThat(learner.locator(".result-head .score-figure")).hasText("100");
    }

    private void choose(String host, String item) {
        page.locator(".bench-map")
                .getByLabel(Pattern.compile(host))
                .first()
                .click(new Locator.ClickOptions().setButton(MouseButton.RIGHT).setPosition(24, 14));
        Menus.click(page, item);
    }

    private void check(String name) {
        picture(name);
        page.setViewportSize(390, 800);
        picture(name + "-phone");
        if ((boolean) page.evaluate(
                "new Promise(requestAnimationFrame).then(() => document.documentElement.scrollWidth > innerWidth)")) {
            pageProblems.add(name + " is wider than a phone");
        }
        page.setViewportSize(1366, 768);
        pageProblems.addAll(Axe.serious(page, name));
    }

    /// Clicks the field first, so that the click is counted.
    private void type(String label, String text) {
        field(label).click();
        field(label).fill(text);
    }

    private Locator field(String label) {
        return page.getByRole(
                AriaRole.TEXTBOX, new Page.GetByRoleOptions().setName(label).setExact(true));
    }

    private Locator link(String name) {
        return page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(name));
    }

    private static Locator radio(Page visitor, String name) {
        return visitor.getByRole(AriaRole.RADIO, new Page.GetByRoleOptions().setName(name));
    }
}
