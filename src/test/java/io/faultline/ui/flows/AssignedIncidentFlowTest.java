package io.faultline.ui.flows;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.ComponentUtil;
import com.vaadin.flow.component.PollEvent;
import com.vaadin.flow.component.UI;
import io.faultline.account.person.Person;
import io.faultline.course.administration.Courses;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

/// An instructor assigns an incident and follows it, and the learner finds it on the Incidents page.
@NullMarked
class AssignedIncidentFlowTest extends InstructorFlow {
    AssignedIncidentFlowTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void anIncidentFromTheAssignmentFormToTheScoreSheet() {
        SimulatedBrowser instructor = newInstructor().open(classPath() + "/assignments/new?lab=incidents-all-standard");
        awaitText(instructor.press("Preview as a learner"), ".incident-head", "elapsed");
        String assignment = instructor
                .open(classPath() + "/assignments/new?lab=incidents-live-migration-standard")
                .fill("Title", "Night shift")
                .press("Create assignment")
                .path();
        assertThat(assignment).matches(".*/assignments/\\d+");

        SimulatedBrowser learner = newLearner("Olga Operator").press("Start: Night shift");
        awaitText(learner, ".incident-head", "elapsed");
        String ticket = learner.texts(".incident-head h1").getFirst();
        awaitText(instructor.open(classPath()), ".seat", ticket + " Cause:");
        learner.press("Show solution").press("Give up and show solution");
        awaitText(instructor, ".seat", "Not solved");

        Person olga = asInstructor(beans, () -> beans.getBean(Courses.class).roster(classId()))
                .getFirst()
                .person();
        awaitText(instructor.open(assignment + "/" + olga.id().value()), ".sheet-incident", "Ticket: " + ticket);

        awaitText(learner.open("/incidents"), ".incident-history", "Not solved");
        String debrief = learner.attributes("a", "href").get(learner.texts("a").indexOf("View debrief"));
        awaitText(learner.follow(debrief), ".debrief", "Root cause");
    }

    /// Polls as a browser does, because that is what refreshes the live view.
    private static void awaitText(SimulatedBrowser browser, String selector, String text) {
        browser.await(() -> {
            browser.onView(Component.class, view -> {
                UI window = view.getUI().orElseThrow();
                ComponentUtil.fireEvent(window, new PollEvent(window, true));
                return view;
            });
            assertThat(browser.texts(selector)).singleElement().asString().contains(text);
        });
    }
}
