package io.faultline.ui.course.assignments;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.radiobutton.RadioButtonGroup;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.course.assignments.AttemptRule;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.testing.DraftLab;
import io.faultline.testing.Screens;
import io.faultline.ui.course.exam.ExamFields;
import io.faultline.ui.shell.LocalTimes;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AssignmentFormTest {

    @Test
    void whatTheInstructorEnteredSurvivesAChangeOfLab(@TempDir Path folder) {
        Lab first = lab(folder.resolve("a"), "scoring: { exam: [1.0, 0.8] }");
        Lab second = lab(folder.resolve("b"), "scoring: { exam: [1.0, 0.5, 0.25] }");
        Lab withoutExam = lab(folder.resolve("c"), "modes: [guided]");
        var form = new AssignmentForm(
                List.of(first),
                new ExamFields(List.of(), List.of(), new Div()),
                new LocalTimes(ZoneOffset.UTC),
                Instant.EPOCH);
        chooseExam(form);
        assertThat(rule(form)).isEqualTo(new AttemptRule(1, List.of(1.0, 0.8)));

        field(form, "Attempts").setValue("2");
        form.offer(List.of(second));
        assertThat(rule(form)).isEqualTo(new AttemptRule(2, List.of(1.0, 0.5, 0.25)));

        field(form, "Credit per attempt (%)").setValue("90");
        form.offer(List.of(withoutExam));
        assertThat(form.mode()).isEqualTo(Mode.GUIDED);
        form.offer(List.of(first));
        assertThat(form.mode()).isEqualTo(Mode.EXAM);
        assertThat(rule(form)).isEqualTo(new AttemptRule(2, List.of(0.9)));
    }

    private static Lab lab(Path folder, String setting) {
        return DraftLab.in(folder)
                .with("lab.yaml", "level: 1\n", "level: 1\n" + setting + "\n")
                .library()
                .lab(DraftLab.ID);
    }

    @SuppressWarnings("unchecked")
    private static void chooseExam(AssignmentForm form) {
        Screens.all(form, RadioButtonGroup.class).getFirst().setValue(Mode.EXAM);
    }

    private static TextField field(AssignmentForm form, String label) {
        return Screens.all(form, TextField.class).stream()
                .filter(field -> label.equals(field.getLabel()))
                .findFirst()
                .orElseThrow();
    }

    private static AttemptRule rule(AssignmentForm form) {
        return Screens.all(form, AttemptFields.class).getFirst().rule().orElseThrow();
    }
}
