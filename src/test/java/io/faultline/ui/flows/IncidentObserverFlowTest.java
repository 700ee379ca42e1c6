package io.faultline.ui.flows;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.InstructorFixture;
import io.faultline.course.classes.StaffRole;
import io.faultline.course.store.StaffTable;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

/// What an instructor sees of an incident that a learner is working on.
class IncidentObserverFlowTest extends AbstractBrowserlessFlow {
    private final ApplicationContext beans;

    IncidentObserverFlowTest(ApplicationContext beans) {
        super(beans);
        this.beans = beans;
    }

    @Test
    void anInstructorReadsTheConsoleTheDebriefAndTheReplay() {
        SimulatedBrowser learner = newLearner("Ina Incident").open("/?lab=incidents-live-migration-standard");
        learner.await(() -> assertThat(learner.texts(".incident-status td")).isNotEmpty());
        learner.enterCommand("Get-VMHost -ComputerName "
                + learner.texts(".incident-status td").getFirst());
        awaitText(learner, "command-line", "LogicalProcessorCount");

        SimulatedBrowser staff = signInAsObserver().open(learner.path());

        awaitText(staff, ".incident-head", "Read-only");
        awaitText(staff, "command-line", "Get-VMHost");
        awaitText(staff, ".ticket", learner.texts(".ticket p").getFirst());
        assertThat(staff.texts("button")).doesNotContain("Check my fix");
        awaitText(openLink(staff, "View debrief"), ".debrief h1", "in progress");
        awaitText(openLink(staff, "Replay on the map"), "fabric-map", "hosts");
    }

    private SimulatedBrowser signInAsObserver() {
        String name = "Incident observer";
        beans.getBean(StaffTable.class)
                .setRole(classId(), InstructorFixture.add(beans, name).id(), StaffRole.INSTRUCTOR);
        return newBrowser()
                .open("/sign-in?way=password")
                .fill("Name", name)
                .fill("Password", InstructorFixture.PASSWORD)
                .press("Sign in");
    }

    private static SimulatedBrowser openLink(SimulatedBrowser browser, String text) {
        List<String> links = browser.texts("a");
        assertThat(links).contains(text);
        return browser.open(browser.attributes("a", "href").get(links.indexOf(text)));
    }

    private static void awaitText(SimulatedBrowser browser, String selector, String text) {
        browser.await(() ->
                assertThat(browser.texts(selector)).singleElement().asString().contains(text));
    }
}
