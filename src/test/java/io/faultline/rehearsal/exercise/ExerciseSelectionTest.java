package io.faultline.rehearsal.exercise;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.grading.Verdict;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.TextBlock;
import io.faultline.rehearsal.Play;
import io.faultline.rehearsal.Rehearsal;
import io.faultline.rehearsal.exercise.ExerciseSelection.SelectedCheck;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class ExerciseSelectionTest {

    private static final Demonstration REPAIR = Exercises.record(
            "introduction",
            "Invoke-Fault -PowerLoss HV02; +2m",
            "Get-ClusterNode; Start-ClusterNode HV02; Suspend-ClusterNode HV01; +9m; Resume-ClusterNode HV01; Repair-Fault HV02; +2h");
    private static final List<SelectedCheck> FIRST = List.of(new SelectedCheck("task-1", 100, ""));
    private static final List<String> NO_DOWNTIME = List.of("no-downtime");

    @Test
    void theReferenceSolutionHasNoQueriesErrorsDetoursOrIdleTime() {
        var files = Exercises.generate(REPAIR);

        assertThat(files.get("solutions/golden.yaml")).isEqualTo("- \"Repair-Fault -Name HV02\"\n- \"settle\"\n");
        assertThat(files).containsKeys("solutions/wrong-careless.yaml", "solutions/wrong-outage.yaml");
        assertThat(Exercises.generate(REPAIR)).isEqualTo(files);
    }

    @Test
    void anOutageCostsPointsAndAnUndoneRepairEarnsNone() {
        Lab lab = Exercises.read(Exercises.generate(REPAIR));

        assertThat(Exercises.play(lab, "Stop-VM WEB01; settle; Start-VM WEB01; Repair-Fault HV02; settle")
                        .score()
                        .earned())
                .isEqualTo(80);
        assertThat(Exercises.play(lab, "Repair-Fault HV02; settle; Invoke-Fault -PowerLoss HV02; settle")
                        .score()
                        .earned())
                .isZero();
    }

    @Test
    void aVmThatIsLeftOffAfterAChangeEarnsNothing() {
        String change = "Stop-VM WEB01; settle; Set-VMProcessor WEB01 -Count 8";
        Lab lab = Exercises.read(Exercises.generate(Exercises.record("introduction", "", change + "; Start-VM WEB01")));

        assertThat(Exercises.play(lab, change).verdicts())
                .singleElement()
                .returns(0, Verdict::points)
                .returns("The virtual processor count of WEB01 is 8. The VM is not online.", Verdict::seen);
    }

    @Test
    void commandsForAnUnselectedCheckAreTrimmed() {
        var files = ExerciseGenerator.generate(
                Exercises.record(
                        "introduction", "", "(Get-Cluster).SameSubnetThreshold = 30; Suspend-ClusterNode HV02"),
                selection("Tune", FIRST, List.of()),
                () -> {});

        assertThat(files.get("solutions/golden.yaml"))
                .contains("SameSubnetThreshold")
                .doesNotContain("Suspend");
    }

    @Test
    void questionsOfEachKindPassLintAndAreGraded() {
        var files = generate(selection(
                "Repair",
                List.of(new SelectedCheck("task-1", 70, "")),
                List.of(
                        new ExerciseQuestion.MultipleChoice("Cause?", 10, List.of("yes", "Power: \"off\", }"), 1),
                        new ExerciseQuestion.Numeric("Votes?", 5, 3, 0, ""),
                        new ExerciseQuestion.Numeric("Change?", 5, -2.5, 0.25, "%"),
                        new ExerciseQuestion.FreeText("Explain.", 10, ""))));
        assertThat(Exercises.lint(files)).isEmpty();
        Lab lab = Exercises.read(files);
        var stage = Rehearsal.of(Play.of(lab, 9, Mode.CHALLENGE)).stage();

        stage.answer("question-1", "option-2");
        stage.answer("question-2", "4");
        stage.answer("question-3", "-2.4");

        assertThat(stage.grader().orElseThrow().verdicts())
                .extracting(Verdict::points)
                .containsExactly(0, 10, 0, 5, 0);
        assertThat(lab.modes()).containsExactly(Mode.CHALLENGE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "::run[Stop-VM WEB01]",
                "1. ::task[x]{checks=y}",
                "### <b>a</b> & \"b\": 'c' #d",
                "{{victim}} {{1 + 1}}",
                "![](x.svg) [here](https://example.com)",
                "\\\\FS1\\share_$1\\",
                "```",
                "“Réparer” 集群 😀"
            })
    void theInstructorsTextStaysText(String text) {
        var files = generate(new ExerciseSelection(
                text,
                text,
                List.of(new SelectedCheck("task-1", 90, text)),
                NO_DOWNTIME,
                List.of(new ExerciseQuestion.FreeText(text, 10, text))));
        Lab lab = Exercises.read(files);
        List<TextBlock> blocks = lab.steps().getFirst().text();

        assertThat(lab.title()).isEqualTo(text);
        assertThat(lab.checks().getLast().question().orElseThrow().ask()).isEqualTo(text);
        assertThat(blocks).hasSize(3);
        assertThat(Jsoup.parse(((TextBlock.Html) blocks.getFirst()).html()).text())
                .startsWith(text);
        assertThat(Jsoup.parse(((TextBlock.Task) blocks.get(1)).html()).text()).isEqualTo(text);
        assertThat(Exercises.play(lab, "+1s").verdicts().getFirst().seen())
                .isEqualTo("The required state is not reached.");
    }

    @Test
    void aValueWithQuotesAndBracesStaysAValue() {
        String command = "Set-VMDvdDrive -VMName WEB01 -Path 'C:\\ISO\\it''s {{now}} $1.iso'";
        var files = Exercises.generate(Exercises.record("introduction", "", command));

        assertThat(Exercises.play(Exercises.read(files), command).score().earned())
                .isEqualTo(100);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            +1s | Get-VM; +5m | no command that changed
            +1s | Suspend-ClusterNode HV02; Resume-ClusterNode HV02 | break the environment before
            Invoke-Fault -BlueScreen HV02 | Repair-Fault HV02 | by waiting
            Invoke-Fault -GuestCrash WEB01 | Stop-VM WEB01 -TurnOff; Start-VM WEB01 | by waiting
            +31d | Suspend-ClusterNode HV02 | Record in a new sandbox
            """)
    void aRecordingThatCannotBeGradedSaysWhy(String setup, String solution, String message) {
        Demonstration demonstration = Exercises.record("introduction", setup, solution);

        assertThatThrownBy(() -> Exercises.propose(demonstration))
                .isInstanceOf(ExerciseException.class)
                .hasMessageContaining(message);
    }

    @Test
    void anInvalidSelectionSaysWhatToCorrect() {
        Map.of(
                        "Enter a title", selection(" ", FIRST, List.of()),
                        "at least one check", selection("A", List.of(), List.of()),
                        "does not match", selection("A", List.of(new SelectedCheck("task-99", 1, "")), List.of()),
                        "1 to 1,000 points", selection("A", List.of(new SelectedCheck("task-1", 0, "")), List.of()),
                        "correct option",
                                selection(
                                        "A",
                                        FIRST,
                                        List.of(new ExerciseQuestion.MultipleChoice("?", 1, List.of("a", "b"), 2))),
                        "correct answer",
                                selection("A", FIRST, List.of(new ExerciseQuestion.Numeric("?", 1, Double.NaN, 0, ""))))
                .forEach((message, selection) -> assertThatThrownBy(() -> generate(selection))
                        .isInstanceOf(ExerciseException.class)
                        .hasMessageContaining(message));
    }

    @Test
    void theCheckpointAbortsTheWork() {
        var timeout = new IllegalStateException("Out of time");

        assertThatThrownBy(() -> ExerciseGenerator.propose(REPAIR, () -> {
                    throw timeout;
                }))
                .isSameAs(timeout);
    }

    private static ExerciseSelection selection(
            String title, List<SelectedCheck> checks, List<ExerciseQuestion> questions) {
        return new ExerciseSelection(title, "", checks, NO_DOWNTIME, questions);
    }

    private static SequencedMap<String, String> generate(ExerciseSelection selection) {
        return ExerciseGenerator.generate(REPAIR, selection, () -> {});
    }
}
