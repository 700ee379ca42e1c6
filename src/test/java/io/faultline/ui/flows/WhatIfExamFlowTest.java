package io.faultline.ui.flows;

import static io.faultline.ui.advisor.AnswerFixture.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.UI;
import io.faultline.course.Assignments;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.assignments.AssignmentPlan;
import io.faultline.course.assignments.AssignmentResult;
import io.faultline.course.assignments.AttemptRule;
import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.LateRule;
import io.faultline.course.assignments.SeedKind;
import io.faultline.course.exams.ExamSettings;
import io.faultline.course.exams.Exams;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.DecisionLab;
import io.faultline.workbench.library.Labs;
import java.math.BigDecimal;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

/// Exams close the what-if pages exactly when they close the advisor.
@NullMarked
class WhatIfExamFlowTest extends AbstractBrowserlessFlow {
    private static final String LAB = "choose-for-the-scenario";
    private static final List<String> PAGES = List.of("/advisor/cpu", "/advisor/quorum", "/advisor/recovery");
    private static final String AVAILABLE = "what-if pages (Processors, Quorum, RPO and RTO) are available";

    private final ApplicationContext beans;

    WhatIfExamFlowTest(ApplicationContext beans) {
        super(beans);
        this.beans = beans;
    }

    @Test
    void aClosedBookExamClosesThePagesForItsLearnerUntilItIsSubmitted() {
        assign(LAB, false);
        SimulatedBrowser learner = newLearner("Clara Closed");
        assertThat(briefing(learner))
                .contains("the advisor with its what-if pages")
                .doesNotContain(AVAILABLE);
        String exam = learner.press("Start exam").path();
        learner.await(() -> assertThat(learner.texts(".bench-map h2")).isNotEmpty());
        assertThat(learner.attributes("a", "href")).noneMatch(PAGES::contains);

        for (String page : PAGES) {
            for (String path : List.of(page, page + "?simulate=1")) {
                assertThat(learner.open(path).text()).as(path).contains("closed until you submit the exam “Final”");
                assertThat(learner.texts(".what-if")).isEmpty();
            }
        }
        assertPagesOpen(newLearner("Nora Notyet"));
        assertPagesOpen(newBrowser());

        learner.open(exam)
                .await(() -> assertThat(learner.texts(".bench-map h2")).isNotEmpty());
        learner.press("Submit")
                .press("Submit exam")
                .await(() -> assertThat(learner.texts(".result-head")).isNotEmpty());
        assertPagesOpen(learner);
    }

    @Test
    void aPageThatIsAlreadyOpenIsDisabledWhenTheExamStarts() {
        AssignmentId exam = assign(LAB, false);
        SimulatedBrowser learner = newLearner("Otto Open").open("/advisor/quorum");
        UI window = learner.onView(Object.class, _ -> UI.getCurrent());
        assertThat(window.isEnabled()).isTrue();

        // As from a second tab.
        learner.onView(Object.class, _ -> beans.getBean(Assignments.class).start(exam));

        learner.await(() -> assertThat(window.isEnabled()).isFalse());
    }

    @Test
    void anOpenBookExamSaysThatThePagesAreAvailable() {
        assign(LAB, true);
        SimulatedBrowser learner = newLearner("Olga Open");
        assertThat(briefing(learner)).contains(AVAILABLE);
        learner.press("Start exam");

        assertPagesOpen(learner);
        assertThat(learner.open("/advisor/cpu").press("Try it in the simulator").texts("button"))
                .contains("Open the sandbox");
    }

    @Test
    void aClosedBookDesignScenarioKeepsThePagesButNotTheSimulator() {
        Lab lab = DecisionLab.of(
                scenario("needs: { unplannedHostFailure: { rto: 10m } }"),
                "Dairy",
                "Decide.",
                DecisionLab.rubric("9 Says why"));
        beans.getBean(Labs.class).keep(lab);
        assign(lab.id(), false);
        SimulatedBrowser learner = newLearner("Dana Designer");
        assertThat(briefing(learner)).contains(AVAILABLE, "the sandbox");
        learner.press("Start exam");

        assertPagesOpen(learner);
        assertThat(learner.open("/advisor/cpu").press("Try it in the simulator").text())
                .contains("Back to “Final”", "The sandbox is closed until you submit the exam “Final”.");
        assertThat(learner.texts("button")).doesNotContain("Open the sandbox");
    }

    @Test
    void theBannerReportsAShorterTimeLimitButNotALongerOne() {
        AssignmentId exam = assign(LAB, true);
        setLimit(exam, 60);
        SimulatedBrowser learner = newLearner("Tim Timed");
        briefing(learner);
        learner.press("Start exam")
                .await(() -> assertThat(learner.texts(".bench-map h2")).isNotEmpty());
        assertThat(learner.text()).doesNotContain("shortened");

        setLimit(exam, 30);
        learner.await(() -> assertThat(learner.text()).contains("Your instructor has shortened the time"));
        setLimit(exam, 45);
        learner.await(() -> assertThat(learner.text()).doesNotContain("shortened"));
    }

    private void setLimit(AssignmentId exam, int minutes) {
        var settings = new ExamSettings(Optional.of(minutes), false, false, false, false).withOpenBook(true, LAB);
        // This thread has the learner's session.
        var errors = CompletableFuture.supplyAsync(
                () -> asInstructor(beans, () -> beans.getBean(Exams.class).configure(exam, settings)));
        assertThat(errors.join()).isEmpty();
    }

    private static void assertPagesOpen(SimulatedBrowser browser) {
        PAGES.forEach(page -> assertThat(browser.open(page).texts(".what-if-headline"))
                .as(page)
                .hasSize(1));
    }

    private static String briefing(SimulatedBrowser learner) {
        return learner.press(learner.attributes(".your-assignments button", "aria-label")
                        .getFirst())
                .text();
    }

    private AssignmentId assign(String lab, boolean openBook) {
        var plan = new AssignmentPlan(
                lab,
                "Final",
                Mode.EXAM,
                Dates.from(beans.getBean(InstantSource.class).instant()),
                AttemptRule.ANY_NUMBER,
                new LateRule.NotAccepted(),
                SeedKind.SAME_FOR_ALL,
                BigDecimal.ONE);
        var created = asInstructor(beans, () -> beans.getBean(Assignments.class).create(classId(), plan));
        AssignmentId exam = ((AssignmentResult.Done) created).assignment().id();
        // A withheld lab would be closed to the guests of other tests.
        var settings = new ExamSettings(Optional.empty(), false, false, false, false).withOpenBook(openBook, lab);
        assertThat(asInstructor(beans, () -> beans.getBean(Exams.class).configure(exam, settings)))
                .isEmpty();
        return exam;
    }
}
