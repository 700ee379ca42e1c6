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
import io.faultline.course.exams.ExamSettings;
import io.faultline.course.exams.Exams;
import io.faultline.lab.Mode;
import java.math.BigDecimal;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

/// What a learner with an assignment sees, and what is kept from them.
class GradedWorkFlowTest extends BrowserlessFlow {
    private static final String LAB = "choose-for-the-scenario";
    private final ApplicationContext beans;

    GradedWorkFlowTest(ApplicationContext beans) {
        super(beans);
        this.beans = beans;
    }

    @Test
    void assignmentsComeFirstAndAResultKeepsItsAnswersWhileARetryIsPossible() {
        assign(Mode.CHALLENGE);
        SimulatedBrowser learner = newLearner("Rita Retry");
        assertThat(learner.texts("h2")).startsWith("Your assignments", "Hyper-V high availability", "More practice");
        assertThat(learner.text()).as("without a due date").doesNotContain("late work");
        assertThat(learner.open("/labs/" + LAB).text()).contains("assigned to you", "Go to the assignment");
        start(learner.open("/"));
        assertThat(learner.texts(".lab-position span")).containsExactly("Assignment");
        String attempt = learner.path();
        submit(learner, "Submit lab");

        assertThat(learner.text())
                .contains("hidden while you have a graded attempt left")
                .doesNotContain("Why it matters");
        assertThat(learner.texts(".rules-say")).isEmpty();
        learner.open(attempt)
                .await(() -> assertThat(learner.text())
                        .containsPattern("Submitted \\w+ \\d+ \\w+ \\d{4}, \\d\\d:\\d\\d, receipt"));
    }

    @Test
    void aClosedBookExamClosesTheEnvironmentsUntilItIsSubmitted() {
        AssignmentId exam = assign(Mode.EXAM);
        var closedBook = new ExamSettings(Optional.empty(), false, false, true, true);
        assertThat(asInstructor(beans, () -> beans.getBean(Exams.class).configure(exam, closedBook)))
                .isEmpty();
        SimulatedBrowser learner = newLearner("Clara Closed");
        String editor = learner.open("/environments")
                .press("Use template A second site")
                .path();
        start(learner.open("/"));
        String attempt = learner.path();

        for (String path : List.of("/environments", editor, "/?free", "/?intro", "/?lab=no-san")) {
            assertThat(learner.open(path).text()).as(path).contains("Not available right now", "until you submit");
        }
        assertThat(learner.open("/").texts("button")).doesNotContain("Open the sandbox");
        assertThat(learner.open("/labs/no-san").text())
                .contains("until you submit")
                .doesNotContain("Start Guided");

        submit(learner.open(attempt), "Submit exam");
        assertThat(learner.open("/labs/no-san").text()).contains("Start Guided");
        assertThat(learner.open(editor).texts("button")).contains("Start environment");
    }

    @Test
    void anExamThatClosesTheAdvisorClosesEveryStepUntilItIsSubmitted() {
        AssignmentId exam = assign(Mode.EXAM);
        var closed = new ExamSettings(Optional.empty(), true, true, true, true);
        assertThat(asInstructor(beans, () -> beans.getBean(Exams.class).configure(exam, closed)))
                .isEmpty();
        SimulatedBrowser learner = newLearner("Ada Closed");
        start(learner);
        String attempt = learner.path();

        for (String path : List.of(
                "/advisor",
                "/advisor?case=no-san&step=today",
                "/advisor?case=no-san&step=options",
                "/advisor?case=no-san&step=decision",
                "/advisor/record?case=no-san",
                "/workshops/1/options")) {
            assertThat(learner.open(path).text()).as(path).contains("Not available right now");
        }
        submit(learner.open(attempt), "Submit exam");
        assertThat(learner.open("/advisor").texts("h1")).containsExactly("What do you need to handle?");
    }

    private AssignmentId assign(Mode mode) {
        var plan = new AssignmentPlan(
                LAB,
                "Week 1",
                mode,
                Dates.from(beans.getBean(InstantSource.class).instant()),
                AttemptRule.ANY_NUMBER,
                new LateRule.NotAccepted(),
                SeedKind.SAME_FOR_ALL,
                BigDecimal.ONE);
        var result = asInstructor(beans, () -> beans.getBean(Assignments.class).create(classId(), plan));
        return ((AssignmentResult.Done) result).assignment().id();
    }

    private static void start(SimulatedBrowser learner) {
        learner.press(
                learner.attributes(".your-assignments button", "aria-label").getFirst());
        if (!learner.path().startsWith("/bench/")) {
            learner.press("Start exam");
        }
    }

    private static void submit(SimulatedBrowser learner, String button) {
        learner.await(() -> assertThat(learner.texts(".bench-map h2")).isNotEmpty());
        learner.press("Submit")
                .press(button)
                .await(() -> assertThat(learner.texts(".result-head")).isNotEmpty());
    }
}
