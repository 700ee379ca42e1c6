package io.faultline.ui.lab.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.vaadin.flow.component.Component;
import io.faultline.course.Assignments;
import io.faultline.course.assignments.AssignmentPlan;
import io.faultline.course.assignments.AssignmentResult;
import io.faultline.course.assignments.AttemptRule;
import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.LateRule;
import io.faultline.course.assignments.SeedKind;
import io.faultline.course.exams.ExamSettings;
import io.faultline.course.exams.Exams;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Mode;
import io.faultline.ui.flows.AbstractBrowserlessFlow;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.workbench.SandboxShares;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.RestrictedException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

/// What an exam leaves of the panel, Show me and Share.
@NullMarked
class SandboxInExamFlowTest extends AbstractBrowserlessFlow {
    private final ApplicationContext beans;
    private final SandboxShares shares;

    SandboxInExamFlowTest(ApplicationContext beans) {
        super(beans);
        this.beans = beans;
        shares = beans.getBean(SandboxShares.class);
    }

    /// The exam leaves the sandbox open.
    private void createExam(boolean closeAdvisor) {
        var plan = new AssignmentPlan(
                "build-for-site-failure",
                "Final",
                Mode.EXAM,
                Dates.from(beans.getBean(InstantSource.class).instant()),
                AttemptRule.ANY_NUMBER,
                new LateRule.NotAccepted(),
                SeedKind.SAME_FOR_ALL,
                BigDecimal.ONE);
        asInstructor(beans, () -> {
            var created =
                    (AssignmentResult.Done) beans.getBean(Assignments.class).create(classId(), plan);
            return beans.getBean(Exams.class)
                    .configure(
                            created.assignment().id(),
                            new ExamSettings(Optional.of(60), false, closeAdvisor, false, false));
        });
    }

    private static SimulatedBrowser startExam(SimulatedBrowser learner) {
        return learner.open("/").press("Start: Final").press("Start exam");
    }

    private static <T> T as(SimulatedBrowser browser, Supplier<T> call) {
        return browser.onView(Component.class, _ -> call.get());
    }

    private static AttemptId idOf(SimulatedBrowser browser) {
        browser.await(() -> assertThat(browser.path()).contains("bench/"));
        return AttemptId.read(browser.path().replaceAll(".*bench/", "")).orElseThrow();
    }

    private static List<String> rows(SimulatedBrowser browser) {
        return browser.await(() -> assertThat(browser.attributes(".resilience", "aria-busy"))
                        .containsExactly("false"))
                .texts(".resilience-row");
    }

    @Test
    void evenAnOpenBookExamNeitherSharesNorOpensALink() {
        createExam(false);
        SimulatedBrowser learner = newLearner("Ada").open("/?free");
        AttemptId sandbox = idOf(learner);
        String secret = as(learner, () -> shares.share(sandbox)).secret();

        startExam(learner);

        assertThat(rows(learner.open("/bench/" + sandbox))).hasSize(8);
        assertThatThrownBy(() -> as(learner, () -> shares.share(sandbox))).isInstanceOf(RestrictedException.class);
        assertThatThrownBy(() -> as(learner, () -> shares.open(secret))).isInstanceOf(RestrictedException.class);
        SimulatedBrowser classmate = newLearner("Bob");
        assertThat(as(classmate, () -> shares.open(secret)).join()).isNotEqualTo(sandbox);
    }

    @Test
    void anExamThatClosesTheAdvisorEmptiesThePanelOfASandbox() {
        createExam(true);
        SimulatedBrowser learner = newLearner("Ada").open("/?free");
        AttemptId sandbox = idOf(learner);
        assertThat(rows(learner)).hasSize(8);

        startExam(learner);

        assertThat(rows(learner.open("/bench/" + sandbox))).isEmpty();
        assertThat(learner.texts(".resilience").getFirst()).doesNotContain("Open in the advisor");
    }

    @Test
    void anExamHasNoPanelAndCannotSkipAhead() {
        createExam(false);
        SimulatedBrowser learner = startExam(newLearner("Ada"));
        AttemptId exam = idOf(learner);

        assertThat(learner.press("Menu").text()).doesNotContain("What would it survive?");
        assertThat(learner.texts(".resilience, .share-sandbox")).isEmpty();
        var attempt = as(learner, () -> beans.getBean(Workbench.class).enter(exam));
        assertThatThrownBy(attempt.skipTo(false, SimTime.ZERO.plus(Duration.ofHours(1)))::join)
                .hasCauseInstanceOf(RestrictedException.class);
    }
}
