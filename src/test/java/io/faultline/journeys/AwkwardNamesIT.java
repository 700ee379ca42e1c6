package io.faultline.journeys;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/// Names that mean something to Vaadin, JavaScript or HTML stay text. [ProblemGuard] reports any error in a browser.
@NullMarked
class AwkwardNamesIT extends Journey {
    private static final List<String> NAMES =
            List.of("@v-test", "@v-node", "__proto__", "constructor", "toString", "<img src=x>", "a'b\"c]", "$0 ${x}");

    @Test
    void inALabTheInstructorsViewAndAWorkshop() {
        ProblemGuard.allowNotifications("was assigned to");
        String classPage = Desk.createClass(page, "@v-class <img src=x>");
        String code = page.locator(".join-code").first().textContent();
        page.navigate(classPage + "/assignments/new?lab=patch-a-host-without-downtime");
        page.getByLabel("Title").fill("constructor");
        JoinIT.button(page, "Create assignment").click();
        page.waitForURL(Pattern.compile("/assignments/\\d+$"));

        Page learner = anotherVisitor();
        JoinIT.join(learner, "__proto__", code);
        learner.getByLabel(Pattern.compile("^Start.*: constructor$")).click();
        learner.waitForURL(Pattern.compile("/bench/"));
        page.navigate(learner.url());
        assertThat(page.locator("fabric-map")).containsText("HV01");
        for (String name : NAMES) {
            LabByConsoleIT.type(
                    learner,
                    "New-VM -Name '" + name.replace("'", "''") + "' -ComputerName HV0" + (1 + NAMES.indexOf(name) % 3)
                            + " -MemoryStartupBytes 1GB");
            onMap(learner, name).click();
            assertThat(onMap(page, name)).isVisible();
        }
        for (Page viewer : List.of(learner, page)) {
            viewer.reload();
            NAMES.forEach(name -> assertThat(onMap(viewer, name)).isVisible());
            assertThat(viewer.locator("command-line")).containsText("@v-test");
            assertThat(viewer.locator("img[src=x]")).hasCount(0);
        }
        picture("awkward-names", learner);
        LabByConsoleIT.type(learner, "Remove-VM constructor -Force");
        assertThat(onMap(learner, "constructor")).hasCount(0);

        importIntoWorkshop();
    }

    private void importIntoWorkshop() {
        var flow = new DesignFlowPage(page);
        open("/advisor");
        flow.checkbox("Host failure").check();
        flow.goTo("Today");
        flow.button("Import inventory").click();
        flow.field("Workshop name").fill("@v-workshop <img src=x>");
        flow.button("Create workshop").click();
        String table = NAMES.stream()
                .map(name -> "\"%1$s\",\"%1$s\",__proto__,4,2,50\n".formatted(name.replace("\"", "\"\"")))
                .collect(Collectors.joining("", "VM,Host,Cluster,Memory (GB),vCPU,Disk (GB)\n", ""));
        page.waitForFileChooser(() -> flow.button("Upload inventory").click())
                .setFiles(new FilePayload("@v-file.csv", "text/csv", table.getBytes(StandardCharsets.UTF_8)));
        flow.button("Import VMs").click();
        assertThat(page.locator("main")).containsText("VMs in scope");
        for (String step : DesignFlowPage.STEPS.reversed()) {
            flow.goTo(step);
            flow.awaitSimulation();
            assertThat(page.locator("img[src=x]")).hasCount(0);
        }
        assertThat(page.locator("main")).containsText("__proto__");
        flow.button("Edit VMs and scope").click();
        picture("awkward-names-workshop");
        NAMES.forEach(name -> assertThat(page.getByRole(AriaRole.DIALOG)).containsText(name));
    }

    private static Locator onMap(Page viewer, String name) {
        return viewer.locator("fabric-map").getByLabel(name).first();
    }
}
