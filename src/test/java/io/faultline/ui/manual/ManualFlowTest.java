package io.faultline.ui.manual;

import static io.faultline.ui.advisor.AnswerFixture.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.course.Assignments;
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
import io.faultline.ui.flows.AbstractBrowserlessFlow;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.workbench.library.Labs;
import java.math.BigDecimal;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;

/// The link on the pages of the application, and what it opens during an exam.
class ManualFlowTest extends AbstractBrowserlessFlow {
    private static final String LAB = "choose-for-the-scenario";
    private final ApplicationContext beans;

    ManualFlowTest(ApplicationContext beans) {
        super(beans);
        this.beans = beans;
    }

    @Test
    void theLinkFollowsThePageAndOpensANewTab() {
        SimulatedBrowser visitor = newBrowser().open("/sign-in");
        assertThat(visitor.attributes(".manual-link", "target")).containsExactly("_blank");
        assertThat(link(visitor)).isEqualTo("/help/learner#join-a-class");
        assertThat(link(visitor.follow("/incidents"))).isEqualTo("/help/incidents");
        assertThat(link(visitor.follow("/advisor"))).isEqualTo("/help/advisor#2-requirements");
        assertThat(link(visitor.follow("/advisor?step=today"))).isEqualTo("/help/advisor#1-today");
        assertThat(link(newLearner("Sam Sandbox").open("/?free"))).isEqualTo("/help/learner#the-sandbox");
    }

    @Test
    void aClosedBookExamLeavesOnlyItsSectionsUntilItIsSubmitted() {
        SimulatedBrowser learner = startExam(LAB, false);
        assertThat(link(learner)).isEqualTo("/help/learner#the-lab-page");
        var own = request(learner, "/learner");
        assertThat(own.getStatusCode()).isEqualTo(HttpStatus.OK);
        assertThat(headings(own)).containsExactly("The lab page", "Take an exam");
        assertThat(ServedManual.parse(own).select("a, nav, form, img")).isEmpty();
        for (String path :
                List.of("", "/search", "/cmdlets/hyper-v", "/advisor", "/what-if", "/quorum", "/files/facts.csv")) {
            var other = request(learner, path);
            assertThat(other.getStatusCode()).as(path).isEqualTo(HttpStatus.FORBIDDEN);
            assertThat(other.getBody()).isEqualTo(own.getBody());
        }
        assertThat(request(newLearner("Nora Notyet"), "/cmdlets").getStatusCode())
                .isEqualTo(HttpStatus.OK);

        learner.await(() -> assertThat(learner.texts(".bench-map h2")).isNotEmpty());
        String exam = learner.path();
        assertThat(learner.press("Menu").attributes("a", "href")).doesNotContain("/ledger", "/glossary", "/rules");
        assertThat(learner.open("/").press("Menu").attributes("a", "href"))
                .doesNotContain("/ledger", "/glossary", "/rules");
        for (String path : List.of("/ledger?text=heartbeat", "/glossary", "/rules", "/rules/DPO-005")) {
            assertThat(learner.open(path).text()).contains("are closed until you submit the exam “Final”");
            assertThat(learner.texts(".ledger, .glossary, .rule-catalog")).isEmpty();
        }
        learner.open(exam)
                .await(() -> assertThat(learner.texts(".bench-map h2")).isNotEmpty());
        assertThat(learner.press("Submit").text())
                .contains("hidden until your instructor")
                .doesNotContain("view your result");
        learner.press("Submit exam")
                .await(() -> assertThat(learner.texts(".result-head")).isNotEmpty());
        assertThat(request(learner, "/cmdlets").getStatusCode()).isEqualTo(HttpStatus.OK);
        assertThat(learner.press("Menu").attributes("a", "href")).contains("/ledger", "/glossary", "/rules");
        assertThat(learner.open("/glossary").texts(".glossary")).isNotEmpty();
    }

    @Test
    void anOpenBookExamKeepsTheManual() {
        SimulatedBrowser learner = startExam(LAB, true);
        assertThat(request(learner, "/cmdlets").getStatusCode()).isEqualTo(HttpStatus.OK);
        assertThat(learner.follow("/glossary").texts(".glossary")).isNotEmpty();
    }

    @Test
    void anIncidentExamGetsTheSectionsAboutIncidents() {
        SimulatedBrowser learner = startExam("incidents-live-migration-hard", false);

        assertThat(link(learner)).isEqualTo("/help/incidents#what-you-can-see");
        assertThat(headings(request(learner, "/incidents")))
                .containsExactly("What you can see", "Repair hardware", "Take an exam");
    }

    @Test
    void aScenarioExamAlsoGetsTheStepsOfTheAdvisor() {
        Lab lab = DecisionLab.of(
                scenario("needs: { unplannedHostFailure: { rto: 10m } }"),
                "Bakery",
                "Decide.",
                DecisionLab.rubric("9 Says why"));
        beans.getBean(Labs.class).keep(lab);
        SimulatedBrowser learner = startExam(lab.id(), false);

        assertThat(headings(request(learner, "/advisor")))
                .containsExactly("1. Today", "2. Requirements", "3. Options", "4. Decision");
        assertThat(headings(request(learner, "/what-if"))).containsExactly("Processors", "Quorum", "RPO and RTO");
        assertThat(request(learner, "/assessment").getStatusCode()).isEqualTo(HttpStatus.FORBIDDEN);
    }

    private AssignmentPlan plan(String lab) {
        return new AssignmentPlan(
                lab,
                "Final",
                Mode.EXAM,
                Dates.from(beans.getBean(InstantSource.class).instant()),
                AttemptRule.ANY_NUMBER,
                new LateRule.NotAccepted(),
                SeedKind.SAME_FOR_ALL,
                BigDecimal.ONE);
    }

    private SimulatedBrowser startExam(String lab, boolean openBook) {
        var created = asInstructor(beans, () -> beans.getBean(Assignments.class).create(classId(), plan(lab)));
        var exam = ((AssignmentResult.Done) created).assignment().id();
        // A withheld lab would be closed to the guests of other tests.
        var settings = new ExamSettings(Optional.empty(), false, false, false, false).withOpenBook(openBook, lab);
        assertThat(asInstructor(beans, () -> beans.getBean(Exams.class).configure(exam, settings)))
                .isEmpty();
        SimulatedBrowser learner = newLearner("Eve Examinee");
        learner.press(
                learner.attributes(".your-assignments button", "aria-label").getFirst());
        return learner.path().startsWith("/bench/") ? learner : learner.press("Start exam");
    }

    private ResponseEntity<byte[]> request(SimulatedBrowser browser, String path) {
        return browser.onView(
                Object.class, _ -> beans.getBean(ManualController.class).page(path, "quorum"));
    }

    private static List<String> headings(ResponseEntity<byte[]> response) {
        return ServedManual.parse(response).select("h2").eachText();
    }

    private static String link(SimulatedBrowser browser) {
        if (browser.path().startsWith("/bench/")) {
            browser.press("Menu");
        }
        return browser.attributes(".manual-link", "href").getFirst();
    }
}
