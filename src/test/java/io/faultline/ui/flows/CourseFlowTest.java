package io.faultline.ui.flows;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.course.Assignments;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.assignments.AssignmentPlan;
import io.faultline.course.assignments.AssignmentResult;
import io.faultline.course.assignments.AttemptRule;
import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.LateRule;
import io.faultline.course.assignments.SeedKind;
import io.faultline.lab.Mode;
import io.faultline.lab.course.CourseUnit;
import io.faultline.ui.shell.progress.NextStep;
import io.faultline.workbench.library.Labs;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The start page as the course: Start, Continue, the state of each unit, and the summary.
class CourseFlowTest extends BrowserlessFlow {
    private static final String QUORUM_LAB = "two-nodes-one-missing-vote";

    private final ApplicationContext beans;
    private final CourseUnit unit;
    private final String lab;
    private final String incident;

    CourseFlowTest(ApplicationContext beans) {
        super(beans);
        this.beans = beans;
        unit = beans.getBean(Labs.class).course().units().get(1);
        lab = unit.lab().orElseThrow();
        incident = unit.incidentId().orElseThrow();
    }

    @Test
    void aVisitorStartsTheTourAsAGuestWithOneClickAndContinuesIt() {
        SimulatedBrowser visitor = newBrowser().open("/");
        assertThat(visitor.texts(".unit-number")).hasSize(9);
        assertThat(visitor.texts(".identity")).isEmpty();

        String tour = visitor.press("Start").path();

        assertThat(tour).startsWith("/bench/");
        assertThat(visitor.open("/").texts(".course-header .btn")).containsExactly("Continue");
        assertThat(visitor.text()).contains("0 of 9 units done");
        assertThat(visitor.texts(".join .btn")).containsExactly("Join");
        assertThat(visitor.follow(next(visitor)).path()).isEqualTo(tour);
    }

    @Test
    void continueResumesALabAndItsHeaderNamesTheUnit() {
        SimulatedBrowser learner = newLearner("Connie Tinue");
        assertThat(learner.open("/labs/" + lab).text()).contains("Unit 2 of 9: " + unit.title());

        String attempt = learner.open("/?lab=" + lab).path();

        assertThat(learner.texts(".lab-position")).containsExactly("Course Unit 2 of 9");
        assertThat(next(learner.open("/"))).isEqualTo(attempt);
        assertThat(learner.texts(".course-header span")).containsExactly("Unit 2: " + unit.title(), "Lab, in progress");
        assertThat(learner.open("/?lab=" + incident).texts(".lab-position")).containsExactly("Course Unit 2 of 9");
    }

    @Test
    void aFailedLabIsNotDoneAndStartsAgainInGuidedMode() {
        SimulatedBrowser learner = newLearner("Fay Failed").open("/?lab=" + lab + "&mode=challenge");

        submit(learner, "Submit lab");

        assertThat(learner.attributes(".next-lab", "href")).containsExactly("/?lab=" + incident);

        assertThat(next(learner.open("/"))).isEqualTo("/?lab=" + lab + "&mode=guided");
        assertThat(learner.texts(".units .note")).containsExactly("Not passed yet");
        assertThat(learner.open("/summary").text())
                .contains("Fay Failed", "0 of 9 units done", "0 of 8 labs passed, 0 unaided", "Not passed yet")
                .doesNotContain("Course finished", "assignment", "Exam");
        assertThat(learner.text()).contains("Best score", "Not passed yet 0%");
    }

    @Test
    void aSubmittedLabLinksToItsWhatIfPageWithItsValues() {
        SimulatedBrowser learner = newLearner("Wanda Whatif").open("/?lab=" + QUORUM_LAB + "&mode=guided");
        String attempt = learner.path();
        learner.open(attempt.replace("/bench/", "/result/"))
                .await(() -> assertThat(learner.texts(".result-head")).isNotEmpty());
        assertThat(whatIfLinks(learner)).as("while its predictions are open").isEmpty();

        submit(learner.open(attempt), "Submit lab");

        assertThat(whatIfLinks(learner))
                .containsExactly("/advisor/quorum?nodes=2&storage=san&windows=2025&witness=none");
        assertThat(learner.follow(whatIfLinks(learner).getFirst()).texts(".what-if-headline"))
                .hasSize(1);
    }

    @Test
    void theResultOfAnExamDoesNotLinkToAWhatIfPageBeforeTheRelease() {
        assign(QUORUM_LAB, Mode.EXAM);
        SimulatedBrowser learner =
                newLearner("Walt Withheld").press("Start: Week 1").press("Start exam");

        submit(learner, "Submit exam");

        assertThat(whatIfLinks(learner)).isEmpty();
    }

    private static List<String> whatIfLinks(SimulatedBrowser browser) {
        return browser.attributes("a", "href").stream()
                .filter(path -> path.startsWith("/advisor/"))
                .toList();
    }

    @Test
    void theDebriefOfAUnitsIncidentLeadsToTheNextUnit() {
        CourseUnit following = beans.getBean(Labs.class).course().units().get(2);
        SimulatedBrowser learner = newLearner("Gil Givesup").open("/?lab=" + incident);
        learner.await(() -> assertThat(learner.texts("command-line")).isNotEmpty());

        learner.press("Show solution").press("Give up and show solution");
        learner.await(() -> assertThat(learner.texts(".links a"))
                .endsWith("Try another incident", "Next unit: " + following.title()));

        assertThat(learner.attributes(".links .primary", "href"))
                .containsExactly("/?lab=" + following.lab().orElseThrow() + "&mode=guided");
        assertThat(learner.open("/").texts(".units .note")).containsExactly("Not solved yet");
    }

    @Test
    void theLastUnitLeadsToTheSummaryAndFurtherPracticeToNoUnit() {
        Labs labs = beans.getBean(Labs.class);
        String last = labs.course().units().getLast().lab().orElseThrow();

        assertThat(NextStep.inCourse(labs, last)).map(NextStep::path).contains("/summary");
        assertThat(NextStep.inCourse(labs, unit.practice().getFirst())).isEmpty();
    }

    @Test
    void aSubmittedExamCountsWithoutRevealingItsGrade() {
        AssignmentId assignment = assign(lab, Mode.EXAM);
        SimulatedBrowser learner = newLearner("Eva Examined");
        assertThat(learner.texts(".units .note")).containsExactly("Assigned to you");
        assertThat(learner.attributes(".start .primary", "aria-label"))
                .as("not the tour")
                .containsExactly("Start: Week 1");
        String exam = learner.press("Start: Week 1").press("Start exam").path();

        assertThat(next(learner.open("/"))).isEqualTo(exam);
        assertThat(learner.texts(".units .note")).contains("In progress", "Unavailable");

        submit(learner.open(exam), "Submit exam");

        assertThat(learner.open("/").texts(".units .note")).containsExactly("Submitted");
        assertThat(next(learner)).isEqualTo("/?lab=" + incident);
        assertThat(learner.open("/summary").text()).contains("Submitted").doesNotContain("Not passed yet");

        JdbcClient sql = beans.getBean(JdbcClient.class);
        sql.sql("update attempt_sheet set earned = possible, health = '' where attempt_id = ?")
                .param(Long.valueOf(exam.substring("/bench/".length())))
                .update();
        assertThat(learner.open("/").texts(".units .note"))
                .as("a pass before the release")
                .containsExactly("Submitted");
        assertThat(learner.open("/summary").text())
                .contains("belongs to an assignment")
                .doesNotContain("%");
        sql.sql("update assignment set released_at = current_timestamp where id = ?")
                .param(assignment.value())
                .update();
        assertThat(learner.open("/").texts(".units .note")).containsExactly("Passed unaided");
        assertThat(learner.open("/summary").text()).contains("1 of 8 labs passed, 1 unaided", "100%");
    }

    @Test
    void aVisitorCannotStartTheIncidentsThatAnExamWithholds() {
        assign(incident, Mode.EXAM);

        SimulatedBrowser visitor = newBrowser().open("/");

        assertThat(visitor.texts(".units .note")).hasSize(7).containsOnly("Unavailable");
        assertThat(visitor.texts(".units button")).containsExactly("Tour");
    }

    @Test
    void searchFindsTheLabsOfTheCourse() {
        SimulatedBrowser visitor = newBrowser().open("/");
        assertThat(visitor.texts(".catalog h4")).isEmpty();

        visitor.fill("Search labs", "kerberos credssp");

        assertThat(visitor.attributes(".catalog h4 a", "href")).containsExactly("/labs/access-denied-0x8009030e");
        assertThat(visitor.fill("Search labs", "").texts(".catalog h4")).isEmpty();
    }

    @Test
    void aLearnersTopBarHasFourPlacesAndTheMenuHasTheRest() {
        SimulatedBrowser learner = newLearner("Barb Bar");

        assertThat(learner.texts(".bar a"))
                .containsSequence("Course", "Incidents", "Advisor", "Manual")
                .doesNotContain("Workshops", "Environments", "My grades");
        assertThat(learner.press("Menu").texts(".bar-menu a"))
                .containsExactly(
                        "My grades",
                        "Environments",
                        "Workshops",
                        "What-if questions",
                        "Rule catalog",
                        "Simulation notes",
                        "Glossary");
    }

    private static String next(SimulatedBrowser browser) {
        return browser.attributes(".course-header .btn", "href").getFirst();
    }

    private AssignmentId assign(String id, Mode mode) {
        var plan = new AssignmentPlan(
                id,
                "Week 1",
                mode,
                Dates.from(Instant.EPOCH),
                AttemptRule.ONCE,
                new LateRule.NotAccepted(),
                SeedKind.SAME_FOR_ALL,
                BigDecimal.ONE);
        var result = asInstructor(beans, () -> beans.getBean(Assignments.class).create(classId(), plan));
        return ((AssignmentResult.Done) result).assignment().id();
    }

    private static void submit(SimulatedBrowser learner, String button) {
        learner.await(() -> assertThat(learner.texts(".task-position")).isNotEmpty());
        learner.press("Submit")
                .await(() -> assertThat(learner.texts("button")).contains(button))
                .press(button)
                .await(() -> assertThat(learner.texts(".result-head")).isNotEmpty());
    }
}
