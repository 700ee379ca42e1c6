package io.faultline.course.results;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.AccountRoom;
import io.faultline.course.ClassResults;
import io.faultline.course.CourseRoom;
import io.faultline.course.IncidentClass;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.SeedKind;
import io.faultline.course.assignments.StartResult;
import io.faultline.course.grades.CheckResult;
import io.faultline.course.grades.GradeInputs;
import io.faultline.course.grades.GradeSheet;
import io.faultline.grading.Verdict;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.Step;
import io.faultline.lab.Variant;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.testing.Screens;
import io.faultline.ui.course.grades.CheckNames;
import io.faultline.ui.course.grades.ReadLab;
import io.faultline.ui.course.grades.SheetTable;
import io.faultline.workbench.Standings;
import io.faultline.workbench.model.AttemptId;
import java.time.LocalTime;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What an instructor sees of labs whose steps can be done out of order, or whose tasks are drawn.
@Tag("database")
@Tag("long")
class ShippedLabResultsTest {
    private static final String ON_CALL = "on-call";
    private static final String PROCESSORS = "migrate-between-processor-generations";

    private final LabLibrary labs = LabLibrary.shipped();
    private final CourseRoom room = new CourseRoom(labs, new AccountRoom()).started();

    @AfterEach
    void signOut() {
        room.accounts.actAsNobody();
    }

    @ParameterizedTest
    @CsvSource({"Get-ClusterSharedVolumeState, WRONG", "'', NOT_REACHED"})
    void aQueryIsWorkOnTheOpenStep(String command, TaskOutcome expected) {
        Assignment assignment = assign(ON_CALL);
        AttemptId attempt = start(assignment);
        enter(attempt, command);
        room.bench.answer(attempt, "cause", "refs");
        room.bench.handIn(attempt);

        assertThat(counts(assignment, "cured")).containsExactly(OutcomeCounts.of(expected));
        assertThat(room.get(Standings.class).of(List.of(attempt)))
                .extracting(standing -> List.of(standing.stepsDone(), standing.stepNumber()))
                .containsExactly(List.of(1, 1));
    }

    @ParameterizedTest
    @CsvSource({"'', NOT_REACHED", "Checkpoint-VM APP01, WRONG", "Get-VM, WRONG"})
    void commandsBeforeAStepOpensAreNotWorkOnIt(String lastCommand, TaskOutcome expected) {
        Assignment assignment = assign(PROCESSORS);
        AttemptId attempt = start(assignment);
        List.of("to-newer", "to-older-guess", "to-older-tried", "cause", "mode-on", "to-older")
                .forEach(check -> skip(attempt, check));
        enter(attempt, "Checkpoint-VM WEB01");
        skip(attempt, "blocked-vm");
        room.bench.play(attempt, List.of("+5s"));
        enter(attempt, lastCommand);
        room.bench.handIn(attempt);

        assertThat(counts(assignment, "reconnected")).containsExactly(OutcomeCounts.of(expected));
        assertThat(counts(assignment, "shop-moved")).containsExactly(OutcomeCounts.of(expected));
        assertThat(counts(assignment, "mode-on")).containsExactly(OutcomeCounts.of(TaskOutcome.WRONG));
    }

    @ParameterizedTest
    @CsvSource({"false, NOT_REACHED", "true, WRONG"})
    void aCommandIsWorkOnlyOnTheFirstUnfinishedOfSeveralOpenSteps(boolean firstStepSkipped, TaskOutcome secondStep) {
        Assignment assignment = assign(CourseRoom.LAB);
        AttemptId attempt = start(assignment);
        if (firstStepSkipped) {
            skip(attempt, "moved-live");
        }
        room.bench.play(attempt, List.of("+5s"));
        enter(attempt, "(Get-ClusterGroup SQL01).Priority = 1000");
        room.bench.handIn(attempt);

        assertThat(counts(assignment, "moved-live")).containsExactly(OutcomeCounts.of(TaskOutcome.WRONG));
        assertThat(counts(assignment, "emptied")).containsExactly(OutcomeCounts.of(secondStep));
        assertThat(counts(assignment, "drain-failed")).containsExactly(OutcomeCounts.of(TaskOutcome.NOT_REACHED));
        assertThat(room.gradebook
                        .sheet(attempt)
                        .sheet()
                        .check("brought-home")
                        .orElseThrow()
                        .result()
                        .seen())
                .contains("another part of this task")
                .doesNotContain("fail back");
    }

    @Test
    void eachDrawnTaskHasItsOwnRowInTheOrderOfTheSteps() {
        Assignment assignment = assign(ON_CALL);
        List.of("refs", "memory", "paused").forEach(cause -> fail(assignment, "incident.id", cause));

        assertThat(tasks(assignment))
                .filteredOn(task -> task.check().equals("cured"))
                .extracting(task -> task.example().text("{{incident.symptom}}: ")
                        + task.counts().wrong())
                .containsExactly("HV02 will not drain: 2", "SQL01 is slow: 1");

        Assignment tied = assign(ON_CALL);
        fail(tied, "incident.id", "path");
        assertThat(tasks(tied)).extracting(TaskResult::check).containsExactly("cured", "cause");
    }

    @Test
    void tasksThatDifferOnlyInANameShareARow() {
        Assignment assignment = assign(PROCESSORS);
        List.of("CRM01", "FILE01").forEach(vm -> fail(assignment, "stuck.vm", vm));

        assertThat(counts(assignment, "reconnected")).containsExactly(new OutcomeCounts(0, 2, 0, 0, 0));
    }

    @Test
    void theScoreSheetFollowsTheStepsAndExplainsASecondTry() {
        assertThat(scoreSheet(ON_CALL, Verdict.State.PASSED))
                .containsSubsequence("of 55", "What is the root cause?")
                .doesNotContain("first try");
        assertThat(scoreSheet(PROCESSORS, Verdict.State.PARTLY))
                .containsSubsequence("Which remedy does event 21502", "not at the first try");
    }

    @Test
    void noTwoRowsOfAScoreSheetHaveTheSameName() {
        for (String id : labs.offered()) {
            Lab lab = labs.lab(id);
            Lab drawn = lab.filled(lab.variant(1));
            for (Step step : drawn.steps()) {
                assertThat(drawn.checksOf(step))
                        .map(check -> CheckNames.of(drawn, check.id()))
                        .as(lab.id())
                        .doesNotHaveDuplicates();
            }
        }
    }

    private String scoreSheet(String id, Verdict.State state) {
        var lab = new ReadLab(new AttemptId(1), Optional.of(labs.lab(id)), Variant.NONE, LocalTime.NOON);
        return Screens.text(
                new SheetTable(GradeSheet.of(GradeInputs.of(allChecks(labs.lab(id), state))), lab, _ -> List.of()));
    }

    /// Submits an attempt that fails every check, in a variant with the given value.
    private void fail(Assignment assignment, String parameter, String value) {
        Lab lab = labs.lab(assignment.lab().id());
        long seed = LongStream.range(1, 1_000)
                .filter(one -> value.equals(lab.variant(one).values().get(parameter)))
                .findFirst()
                .orElseThrow();
        AttemptId attempt =
                room.judged(assignment, room.learners(value).getFirst(), 1, allChecks(lab, Verdict.State.FAILED));
        room.accounts
                .database
                .sql()
                .sql("update attempt set seed = ? where id = ?")
                .params(seed, attempt.value())
                .update();
    }

    private static List<CheckResult> allChecks(Lab lab, Verdict.State state) {
        return lab.checks().stream()
                .map(check -> new CheckResult(check.id(), state, 0, check.points()))
                .toList();
    }

    private Assignment assign(String lab) {
        return IncidentClass.assign(room, lab, Mode.CHALLENGE, SeedKind.PER_LEARNER);
    }

    private AttemptId start(Assignment assignment) {
        room.learner("Learner");
        return ((StartResult.At) room.assignments.start(assignment.id())).attempt();
    }

    private void enter(AttemptId attempt, String command) {
        var outcome = room.bench.workbench.enter(attempt).enter(command);
        room.bench.commit();
        outcome.join();
    }

    private void skip(AttemptId attempt, String check) {
        var outcome = room.bench.workbench.enter(attempt).skip(check);
        room.bench.commit();
        outcome.join();
    }

    private List<TaskResult> tasks(Assignment assignment) {
        room.atTheDesk();
        return room.get(ClassResults.class).ofAssignment(assignment.id()).tasks();
    }

    private List<OutcomeCounts> counts(Assignment assignment, String check) {
        return tasks(assignment).stream()
                .filter(task -> task.check().equals(check))
                .map(TaskResult::counts)
                .toList();
    }
}
