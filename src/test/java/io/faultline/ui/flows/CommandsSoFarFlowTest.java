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
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

/// Where **Commands so far** is offered, and what it lists there.
@NullMarked
class CommandsSoFarFlowTest extends BrowserlessFlow {
    private static final String LIST = "Commands so far";
    private static final String LAB = "migrate-between-processor-generations";
    private final ApplicationContext beans;

    CommandsSoFarFlowTest(ApplicationContext beans) {
        super(beans);
        this.beans = beans;
    }

    @Test
    void aLabItsIncidentAndTheLastUnitListWhatHasBeenTaught() {
        SimulatedBrowser learner = newLearner("Lena Listed");

        for (String lab : List.of(LAB, "incidents-unit-processor-compatibility")) {
            assertThat(listOf(learner.open("/?lab=" + lab)))
                    .contains("Suspend-ClusterNode", "Set-VMProcessor")
                    .doesNotContain("New-Cluster", "Enable-VMReplication");
            learner.press("Close");
        }
        assertThat(listOf(learner.open("/?lab=design-for-two-sites"))).contains("New-Cluster", "Enable-VMReplication");
    }

    @Test
    void anOpenBookExamListsOnlyTheEarlierUnits() {
        assertThat(listOf(startExam("Olga Open", true)))
                .contains("Suspend-ClusterNode")
                .doesNotContain("Set-VMProcessor");
    }

    @Test
    void aClosedBookExamHasNoList() {
        assertThat(startExam("Carl Closed", false).texts("button"))
                .contains("Submit")
                .doesNotContain(LIST);
    }

    private static String listOf(SimulatedBrowser learner) {
        learner.await(() -> assertThat(learner.texts("button")).contains(LIST));
        return String.join(" ", learner.press(LIST).texts(".command-list"));
    }

    private SimulatedBrowser startExam(String name, boolean openBook) {
        var plan = new AssignmentPlan(
                LAB,
                "Week 1",
                Mode.EXAM,
                Dates.from(beans.getBean(InstantSource.class).instant()),
                AttemptRule.ANY_NUMBER,
                new LateRule.NotAccepted(),
                SeedKind.SAME_FOR_ALL,
                BigDecimal.ONE);
        var created = asInstructor(beans, () -> beans.getBean(Assignments.class).create(classId(), plan));
        AssignmentId exam = ((AssignmentResult.Done) created).assignment().id();
        var settings = new ExamSettings(Optional.empty(), false, true, true, !openBook);
        assertThat(asInstructor(beans, () -> beans.getBean(Exams.class).configure(exam, settings)))
                .isEmpty();
        SimulatedBrowser learner = newLearner(name).press("Start: Week 1").press("Start exam");
        return learner.await(() -> assertThat(learner.text()).contains("Step 1"));
    }
}
