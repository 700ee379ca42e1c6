package io.faultline.ui.flows;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.checkbox.Checkbox;
import io.faultline.course.Gradebook;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.store.AssignmentTables;
import io.faultline.testing.Screens;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

/// A learner from an imported list signs in with a personal code, and sits an exam and its make-up.
@NullMarked
class RosterExamFlowTest extends InstructorFlow {
    RosterExamFlowTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void aListedLearnerNeedsTheCodeAndAMakeUpClosesTheFirstAttempt() {
        SimulatedBrowser instructor = newInstructor();
        String code = importAndCloseRoster(instructor);
        SimulatedBrowser learner = newBrowser()
                .open("/join?code=" + classCode())
                .fill("Your name", "Moor, Cy")
                .press("Join");
        assertThat(learner.text()).contains("Only people on the roster can join");
        assertThat(learner.texts(".identity")).isEmpty();

        String exam = instructor
                .open(classPath() + "/assignments/new?lab=one-host-too-many")
                .selectOption("Exam")
                .fill("Title", "Final exam")
                .fill("Time limit", "30")
                .press("Create assignment")
                .path();
        learner.open("/join?first=" + code).press("Continue").press("I have written it down");
        String firstAttempt = startExam(learner, "Start");
        learner.press("Submit")
                .await(() -> assertThat(learner.texts("button")).contains("Submit exam"))
                .press("Submit exam")
                .await(() -> assertThat(learner.path()).matches("/result/\\d+"));

        instructor.open(exam).press("Release grades…").press("Release grades for 1 assignment");
        Assignment stored = beans.getBean(AssignmentTables.class).of(classId()).getFirst();
        var grades = asInstructor(beans, () -> beans.getBean(Gradebook.class).learnerGrades(stored.id()));
        assertThat(grades.getFirst().cell().points().orElseThrow()).isZero();

        instructor
                .press("Add exception…")
                .press("Select all")
                .fill("Reason", "The server was down.")
                .press("Save exception");
        startExam(learner.open("/"), "Try again");
        assertThat(learner.open(firstAttempt).texts(".trouble"))
                .singleElement()
                .asString()
                .containsPattern("closed until you submit.*Receipt: \\w{4}-");
    }

    /// Returns the personal sign-in code of the imported learner.
    private String importAndCloseRoster(SimulatedBrowser instructor) {
        String code = instructor
                .open(classPath() + "/roster/list")
                .fill("Learner list", "Name,Email address\nCy van Moor,cy@example.org\n")
                .press("Add 1 learner")
                .texts(".key-cards .key")
                .getFirst();
        instructor.open(classPath() + "/roster").onView(Component.class, view -> {
            Screens.all(view, Checkbox.class).stream()
                    .filter(box -> "Only people on the roster can join".equals(box.getLabel()))
                    .forEach(box -> box.setValue(true));
            return view;
        });
        return code;
    }

    /// Returns the path of the new attempt.
    private static String startExam(SimulatedBrowser learner, String verb) {
        String button = learner.attributes("button", "aria-label").stream()
                .filter(name -> name.matches(verb + ".*: Final exam"))
                .findFirst()
                .orElseThrow();
        return learner.press(button)
                .press("Start exam")
                .await(() -> assertThat(learner.texts(".task-position")).isNotEmpty())
                .await(() -> assertThat(learner.texts(".time-left")).hasSize(1))
                .path();
    }
}
