package io.faultline.ui.course.assignments;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.html.Div;
import io.faultline.advisor.Scenario;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.assignments.AssignmentTerms;
import io.faultline.course.assignments.AttemptRule;
import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.LateRule;
import io.faultline.course.assignments.PinnedLab;
import io.faultline.course.assignments.SeedKind;
import io.faultline.course.classes.ClassId;
import io.faultline.course.exams.ExamSettings;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.incident.IncidentTopic;
import io.faultline.lab.reader.DecisionLab;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.testing.DraftLab;
import io.faultline.testing.Screens;
import io.faultline.ui.field.MomentField;
import io.faultline.ui.form.FormPanel;
import io.faultline.ui.shell.LocalTimes;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AssignmentFormTest {

    private static final Instant NOW = Instant.parse("2027-03-08T10:00:00Z");
    private static final String CREDIT = "Credit per attempt (%)";
    private static final String ACCESS = "Access during the exam";

    @Test
    void whatTheInstructorEnteredSurvivesAChangeOfLab(@TempDir Path folder) {
        Lab draft = lab(folder, "scoring: { exam: [1.0, 0.5, 0.25] }");
        Lab shipped = LabLibrary.shipped().lab("one-host-too-many");
        var form = newForm(shipped, draft);
        enter(form, "Mode", "Exam");
        assertThat(form.values().isVisible(form.values().form().field(CREDIT))).isFalse();
        assertThat(form.settings().terms().attempts()).isEqualTo(AttemptRule.ONCE);

        enter(form, "Attempts", "2");
        enter(form, "Lab", draft.title());
        assertThat(form.settings().terms().attempts()).isEqualTo(new AttemptRule(2, List.of(1.0, 0.5, 0.25)));

        enter(form, CREDIT, "90");
        enter(form, "Lab", shipped.title());
        assertThat(form.settings().terms().attempts()).isEqualTo(new AttemptRule(2, List.of(0.9)));
        enter(form, CREDIT, "100, ".repeat(21));
        assertThat(form.validate()).contains(CREDIT + ": You entered 21 numbers. Enter at most 20.");
    }

    @Test
    void aNewExamIsClosedBookUnlessOpenBookIsChosen(@TempDir Path folder) {
        Lab withoutExam = lab(folder, "modes: [guided]");
        Lab shipped = LabLibrary.shipped().lab("one-host-too-many");
        var form = newForm(shipped, withoutExam);
        enter(form, "Mode", "Exam");
        enter(form, "Time limit", "30");
        enter(form, "Lab", withoutExam.title());
        assertThat(form.settings().exam()).isEqualTo(ExamSettings.defaults(Mode.GUIDED));
        enter(form, "Lab", shipped.title());
        assertThat(form.settings().exam()).isEqualTo(new ExamSettings(Optional.of(30), true, true, true, true));
        enter(form, ACCESS, "Open book");
        assertThat(form.settings().exam()).isEqualTo(new ExamSettings(Optional.of(30), true, false, false, false));
    }

    @Test
    void eachKindOfAccessSaysWhetherTheWhatIfPagesAreAvailable() {
        var form = newForm(LabLibrary.shipped().lab("one-host-too-many"));
        enter(form, "Mode", "Exam");

        var options = form.values().options(form.values().form().field(ACCESS));

        assertThat(options.getFirst().description())
                .contains("Closed until", "the advisor with its what-if pages")
                .doesNotContain("available");
        assertThat(options.getLast().description())
                .contains("what-if pages (Processors, Quorum, RPO and RTO) are available");
    }

    @Test
    void aClosedBookScenarioKeepsTheAdvisor() {
        Scenario scenario = Scenario.of("x.yaml", "format: faultline/scenario/1\nneeds: { unplannedHostFailure: yes }");
        var form = newForm(DecisionLab.of(scenario, "Bakery", "It must not stop.", DecisionLab.rubric("9 Says why")));
        enter(form, "Mode", "Exam");
        assertThat(form.settings().exam()).isEqualTo(new ExamSettings(Optional.empty(), true, false, true, true));
    }

    @Test
    void aStoredExamKeepsEveryCombinationOfSettings() {
        var terms = new AssignmentTerms("Final", new AttemptRule(1, List.of(1.0, 0.8)), new LateRule.PerDay(2.5));
        var dates = Dates.from(Instant.ofEpochSecond(61));
        var stored = new Assignment(
                new AssignmentId(1),
                new ClassId(1),
                terms.title(),
                new PinnedLab("lab", 1, "", 100),
                Mode.EXAM,
                dates,
                terms.attempts(),
                terms.late(),
                SeedKind.PER_LEARNER,
                BigDecimal.ONE,
                "",
                Optional.empty());
        for (int bits = 0; bits < 16; bits++) {
            var exam =
                    new ExamSettings(Optional.of(45), (bits & 1) > 0, (bits & 2) > 0, (bits & 4) > 0, (bits & 8) > 0);
            var form = new AssignmentForm(context(), stored, exam, Map.of());
            assertThat(form.settings()).isEqualTo(new AssignmentSettings(terms, BigDecimal.ONE, dates, exam, Map.of()));
        }
        var closed = new AssignmentForm(context(), stored, ExamSettings.defaults(Mode.EXAM), Map.of());
        List<MomentField> fields = Screens.all(closed, MomentField.class);
        for (int i = 0; i < fields.size(); i++) {
            fields.get(i).setValue(LocalDateTime.of(2027, 1, 1 + i, 0, 0));
        }
        assertThat(closed.validate()).as("an existing assignment can be closed").isEmpty();
    }

    @Test
    void anIncidentIsChosenByTopicAndLevel(@TempDir Path folder) {
        var labs = new ArrayList<>(List.of(lab(folder, "modes: [guided]")));
        Stream.of("all-standard", "live-migration-standard", "live-migration-hard")
                .forEach(series -> labs.add(LabLibrary.shipped().lab("incidents-" + series)));
        var choice = new LabChoiceFields(labs, labs.getFirst());
        var form = new AssignmentForm(context(), choice);
        assertThat(form.values().isVisible(form.values().form().field("Topic"))).isFalse();

        enter(form, "Lab", "Incident (by topic and level)");
        assertThat(form.values().help(form.values().form().field("Lab"))).contains("an exam closes incident practice");
        enter(form, "Topic", IncidentTopic.LIVE_MIGRATION.label());
        enter(form, "Level", "Hard: two causes");
        assertThat(choice.lab(form.values()).id()).isEqualTo("incidents-live-migration-hard");
        assertThat(choice.mode(form.values())).isEqualTo(Mode.CHALLENGE);
        assertThat(choice.seeds(form.values())).isEqualTo(SeedKind.PER_LEARNER);

        enter(form, "Topic", IncidentTopic.ALL.label());
        assertThat(choice.lab(form.values()).id()).isEqualTo("incidents-all-standard");
    }

    @Test
    void theIncidentOfAUnitIsChosenByItsTitle() {
        List<Lab> labs = Stream.of("incidents-all-standard", "incidents-unit-quorum")
                .map(LabLibrary.shipped()::lab)
                .toList();
        var choice = new LabChoiceFields(labs, labs.getLast());
        var form = new AssignmentForm(context(), choice);
        assertThat(choice.lab(form.values())).isEqualTo(labs.getLast());

        enter(form, "Lab", "Incident (by topic and level)");
        assertThat(choice.lab(form.values())).isEqualTo(labs.getFirst());

        enter(form, "Lab", "Incident: Quorum (course unit)");
        assertThat(choice.lab(form.values())).isEqualTo(labs.getLast());
        assertThat(form.values().isVisible(form.values().form().field("Topic"))).isFalse();
        assertThat(form.values().isVisible(form.values().form().field("Variants")))
                .isTrue();
    }

    @Test
    void aNewAssignmentIsRefusedIfLearnersCouldNotStartIt(@TempDir Path folder) {
        var form = newForm(lab(folder, "modes: [guided]"));
        List<MomentField> fields = Screens.all(form, MomentField.class);
        LocalDateTime now = LocalDateTime.ofInstant(NOW, ZoneOffset.UTC);
        fields.get(0).setValue(now.minusDays(2));
        assertThat(Screens.text(form)).doesNotContain("has passed");

        fields.get(1).setValue(now.minusDays(1));
        fields.get(2).setValue(now);
        assertThat(Screens.text(form)).contains("The closing date has passed");
        assertThat(form.validate().orElseThrow()).startsWith("The closing date has passed");

        fields.get(2).setValue(now.plusMinutes(1));
        assertThat(Screens.text(form)).contains("The due date has passed. Overdue");
        assertThat(form.validate()).isEmpty();

        enter(form, "Late work", "No credit for late work");
        assertThat(form.validate().orElseThrow()).contains("late work gets no credit");
    }

    private static Lab lab(Path folder, String setting) {
        return DraftLab.in(folder)
                .with("lab.yaml", "level: 1\n", "level: 1\n" + setting + "\n")
                .library()
                .lab(DraftLab.ID);
    }

    private static AssignmentForm newForm(Lab... labs) {
        return new AssignmentForm(context(), new LabChoiceFields(List.of(labs), labs[0]));
    }

    private static AssignmentForm.ClassContext context() {
        return new AssignmentForm.ClassContext(List.of(), List.of(), new Div(), new LocalTimes(ZoneOffset.UTC), NOW);
    }

    private static void enter(AssignmentForm form, String label, String text) {
        Screens.all(form, FormPanel.class).getFirst().setValues(form.values().enter(label, text));
    }
}
