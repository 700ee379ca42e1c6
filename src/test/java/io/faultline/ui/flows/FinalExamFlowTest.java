package io.faultline.ui.flows;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.HasHelper;
import com.vaadin.flow.component.UI;
import io.faultline.account.person.PersonId;
import io.faultline.course.Assignments;
import io.faultline.course.Gradebook;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.Dates;
import io.faultline.course.exams.MakeUpExams;
import io.faultline.lab.course.FinalExamPlan;
import io.faultline.planning.workshop.link.ScenarioLink;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

@NullMarked
class FinalExamFlowTest extends InstructorFlow {

    FinalExamFlowTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void fromTheCourseFormToTheReleasedResult() {
        SimulatedBrowser instructor = newInstructor().open(classPath() + "/assignments/new?course");
        List<String> help =
                instructor.onView(Component.class, view -> helperTexts(view).toList());
        assertThat(help).anyMatch(text -> text.startsWith("Each assignment has 2% of all weights"));
        instructor.press("Create 16 assignments");
        Assignments assignments = beans.getBean(Assignments.class);
        List<Assignment> all = asInstructor(beans, () -> assignments.of(classId()));
        Assignment exam = all.getLast();
        assertThat(all)
                .filteredOn(Assignment::isPractice)
                .hasSize(15)
                .allMatch(one -> !one.dates()
                        .deadline()
                        .orElseThrow()
                        .isAfter(exam.dates().opensAt()));
        assertThat(exam.weight()).isEqualByComparingTo("35");

        Instant now = beans.getBean(InstantSource.class).instant();
        Instant closes = now.plus(Duration.ofDays(1));
        asInstructor(beans, () -> assignments.changeDates(exam.id(), Dates.of(now.minusSeconds(60), closes, closes)));
        Assignment build =
                asInstructor(beans, () -> assignments.partsOf(exam.id()).getFirst());
        SimulatedBrowser learner = newLearner("Fina Lexam");
        assertThat(learner.text()).doesNotContain("self-test");
        learner.press("Start: Final exam: build").press("Start exam");
        learner.await(() -> assertThat(learner.text()).contains("Meet the requirements of the"));
        String attempt = learner.path().replace("/bench/", "");
        learner.press("Submit").press("Submit exam");
        learner.await(() -> assertThat(learner.text())
                .contains("Submitted If a host fails", "Continue the final exam")
                .doesNotContain("Done", "steps complete", "Next lab"));
        assertThat(learner.open("/advisor").text()).contains("last part").doesNotContain("Continue “");
        learner.await(() -> assertThat(learner.open("/grades").text())
                .contains("In progress, not released", "receipt")
                .doesNotContain("Not tested"));

        String page = classPath() + "/assignments/" + exam.id().value();
        assertThat(learner.open("/assignment/" + build.id().value()).text())
                .contains("Final exam: incident 3", "receipt");
        String part = classPath() + "/assignments/" + build.id().value();
        assertThat(instructor.open(part).text())
                .contains("Whole exam")
                .doesNotContain("Release grades", "Add exception");
        assertThat(instructor.open(part + "/settings").path()).isEqualTo(page + "/settings");
        assertThat(instructor.open(page).text()).contains("build (55%)", "incident 3 (15%)", "0 below passing");
        assertThat(instructor.press("Release grades…").text())
                .contains("1 learner will get 0 points for the parts")
                .doesNotContain("no grade yet");
        instructor.press("Release grades for 1 assignment");
        assertThat(instructor.text()).contains("1 below passing", "grades released");
        assertThat(learner.open("/grades").text())
                .contains("Not passed: the build did not pass", "did not run on a node of a running cluster.");
        learner.open("/result/" + attempt)
                .await(() ->
                        assertThat(learner.text()).contains("Reference design", "Open this customer in the Advisor"));
        String advisor = learner.attributes(".reference-design a", "href").getFirst();
        assertThat(ScenarioLink.read(advisor.replaceAll("/advisor\\?s=(.*)&lab=1", "$1"))
                        .name())
                .startsWith("A ");

        instructor.open(page);
        PersonId person = asInstructor(
                        beans, () -> beans.getBean(Gradebook.class).learnerGrades(exam.id()))
                .getFirst()
                .learner();
        asInstructor(beans, () -> beans.getBean(MakeUpExams.class).grant(exam.id(), List.of(person), 24, "Illness"));
        learner.open("/").press("Try again: Final exam: incident 1").press("Start exam");
        learner.await(() -> assertThat(learner.text()).contains("Submit"));
        learner.press("Submit").press("Submit incident");
        learner.await(() -> assertThat(
                        learner.open("/assignment/" + exam.id().value()).text())
                .as("an unfinished make-up shows no receipt of the first sitting")
                .contains("In progress", "build time limit 1 h Start")
                .containsOnlyOnce("receipt")
                .doesNotContain("Try again"));
    }

    @Test
    void aGuestDrawsACustomerAsASelfTestButCannotOpenOneByName() {
        SimulatedBrowser visitor =
                newBrowser().open("/").press("Start a self-test").press("Start exam");
        visitor.await(() -> assertThat(visitor.text()).contains("Meet the requirements of the"));

        assertThat(visitor.open("/?lab=customer-clinic").path()).doesNotStartWith("/bench/");
        assertThat(newLearner("In Class")
                        .open("/?lab=" + FinalExamPlan.BUILD_ID)
                        .text())
                .doesNotContain("Start exam");
    }

    @Test
    void myGradesCanBeReloadedByTheServerBetweenTwoActions() {
        SimulatedBrowser learner = newLearner("Re Load").open("/grades");
        Component before = learner.onView(Component.class, view -> view);
        UI ui = before.getUI().orElseThrow();

        CompletableFuture.runAsync(() -> {
                    var _ = ui.access(() -> ui.getPage().reload());
                })
                .join();

        assertThat(learner.<Component, Component>onView(Component.class, view -> view))
                .isNotSameAs(before)
                .hasSameClassAs(before);
    }

    private static Stream<String> helperTexts(Component parent) {
        return Stream.concat(
                Stream.ofNullable(parent instanceof HasHelper field ? field.getHelperText() : null),
                parent.getChildren().flatMap(FinalExamFlowTest::helperTexts));
    }
}
