package io.faultline.rehearsal;

import io.faultline.blueprint.ScriptLine;
import io.faultline.fabric.event.Event;
import io.faultline.grading.Grader;
import io.faultline.grading.HealthResult;
import io.faultline.grading.Sheet;
import io.faultline.grading.Verdict;
import io.faultline.kernel.Recorded;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Check;
import io.faultline.lab.Mode;
import io.faultline.lab.Scene;
import io.faultline.lab.Sentence;
import io.faultline.lab.Tense;
import io.faultline.lab.view.LabView;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// A solution, played on one variant of its lab.
final class LabRun {
    private final Play play;
    private final Rehearsal rehearsal;
    private List<Check> implied = List.of();
    private Runnable answerImplied = () -> {};

    private LabRun(Play play, Rehearsal rehearsal) {
        this.play = play;
        this.rehearsal = rehearsal;
    }

    /// Goes on where somebody stands in the lab.
    static LabRun on(Play play, Stage stage) {
        return new LabRun(play, Rehearsal.on(stage, play.variant().seed()));
    }

    /// Nothing is done yet.
    static LabRun start(Play play) {
        Play assisted = new Play(play.lab(), play.variant(), Mode.ASSISTED);
        return new LabRun(assisted, Rehearsal.of(assisted));
    }

    /// @param between is shown the stage before each move and at the end
    /// @throws ProblemException when a line cannot be understood, or is not allowed in the lab
    static LabRun of(Play play, LabSolution solution, Consumer<Stage> between) {
        LabRun run = start(play).answering(solution.implied());
        for (Move move : solution.moves()) {
            between.accept(run.rehearsal.stage());
            run.make(move);
        }
        between.accept(run.rehearsal.stage());
        return run;
    }

    /// Answers these questions by itself from now on, also during a wait, and returns this run.
    LabRun answering(List<Check> questions) {
        var answers = new ImpliedAnswers(play.lab(), questions);
        implied = questions;
        answerImplied = () -> answers.answerDue(grader(), (_, _) -> {});
        rehearsal.reportTo((_, _) -> answerImplied.run());
        answerImplied.run();
        return this;
    }

    /// Takes over the variables of another run, which must not be used afterward. A replay of a journal has none.
    void adoptVariablesOf(LabRun other) {
        rehearsal.adoptVariablesOf(other.rehearsal);
    }

    /// Answers the questions of [#answering] that have become due.
    void answerImplied() {
        answerImplied.run();
    }

    /// Returns the verdicts of all checks except the questions that the run answers by itself.
    List<Verdict> verdicts() {
        return sheet().verdicts().stream()
                .filter(verdict ->
                        implied.stream().noneMatch(check -> check.id().equals(verdict.checkId())))
                .toList();
    }

    void make(Move move) {
        Scene scene = LabView.scene(rehearsal.state(), rehearsal.now(), play.variant());
        switch (move) {
            case Move.Typed typed -> rehearsal.play(allowed(typed.about(scene)));
            case Move.Skip skip -> grader().skip(skip.check());
            case Move.Said said ->
                said.answers()
                        .forEach((check, text) -> rehearsal.stage().answer(check, text.about(about(check, scene))));
        }
        answerImplied.run();
    }

    /// Returns whether the move ran without an error. It may name something that does not exist yet, or any more.
    boolean attempt(Move move) {
        int refusals = refusals().size();
        try {
            make(move);
            return refusals().size() == refusals;
        } catch (ProblemException invalidNow) {
            return false;
        }
    }

    /// Returns the move with the values of this moment in place of its expressions.
    Move.Typed resolve(Move.Typed typed) {
        String text = typed.sentence().about(LabView.scene(rehearsal.state(), rehearsal.now(), play.variant()));
        return new Move.Typed(typed.file(), typed.line(), text, Sentence.of(text));
    }

    /// Returns whether it completed any step later than another run did.
    boolean completesAStepAfter(LabRun other) {
        return play.lab().steps().stream()
                .anyMatch(step -> grader().doneAt(step.id())
                        .flatMap(done -> other.grader().doneAt(step.id()).map(done::isAfter))
                        .orElse(false));
    }

    Play play() {
        return play;
    }

    Stage stage() {
        return rehearsal.stage();
    }

    Grader grader() {
        return rehearsal.stage().grader().orElseThrow();
    }

    void advanceTo(SimTime time) {
        rehearsal.advanceTo(time);
    }

    private Scene about(String check, Scene scene) {
        return play.lab()
                .check(check)
                .flatMap(of -> play.lab().situation(play.variant(), of))
                .map(scene::about)
                .orElse(scene);
    }

    /// What a learner is refused, a solution is too.
    private ScriptLine allowed(ScriptLine line) {
        play.lab().allow().refused(line.command()).ifPresent(cmdlet -> {
            throw ProblemException.of(
                    Problem.at(line.file(), line.line(), cmdlet, "The lab does not allow '" + cmdlet + "'.")
                            .maybe("Change 'allow' in lab.yaml, or use another cmdlet."));
        });
        return line;
    }

    /// Returns the results at the end of the run, with those of the acceptance tests. If another check is graded only
    /// when these tests complete its step, the attempt is submitted.
    Sheet sheet() {
        if (!grader().isHandedIn() && play.lab().checks().stream().anyMatch(this::waitsForAcceptanceTests)) {
            stage().handIn();
        }
        Sheet sheet = grader().sheet();
        return play.lab().hasAcceptanceTests()
                ? sheet.withTestResults(play.lab(), stage().checkHealth().tests())
                : sheet;
    }

    private boolean waitsForAcceptanceTests(Check check) {
        boolean gradedWithItsStep =
                check.isPrediction() || check.tense() instanceof Tense.Never || check.tense() instanceof Tense.Metric;
        return gradedWithItsStep
                && play.lab().checks().stream()
                        .anyMatch(other -> other.isAcceptance() && other.step().equals(check.step()));
    }

    List<Entry.Refused> refusals() {
        return rehearsal.run().refusals();
    }

    Stream<Event> events() {
        return rehearsal.run().events().stream().map(Recorded::event);
    }

    List<String> misfires() {
        return rehearsal.stage().misfires();
    }

    SimTime now() {
        return rehearsal.now();
    }

    /// Everything that a machine can judge is earned, every text is written, and nothing was lost on the way.
    boolean isPerfect() {
        Sheet sheet = sheet();
        return sheet.score().penalty() == 0
                && !sheet.score().voided()
                && verdicts().stream().allMatch(LabRun::isEarned)
                && healthLosses().isEmpty();
    }

    /// Returns what the health check would cost now: unmet tasks, and damage under the ID of its fact.
    List<Verdict> healthLosses() {
        HealthResult health = stage().checkHealth();
        return Stream.concat(
                        health.unmet().stream().map(task -> failure(task.check(), task.reason())),
                        health.deductions().stream().map(damage -> failure(damage.id(), damage.text())))
                .toList();
    }

    private static Verdict failure(String id, String reason) {
        return new Verdict(id, Verdict.State.FAILED, reason, null, 0, "", "");
    }

    static boolean isEarned(Verdict verdict) {
        return verdict.state() == Verdict.State.PASSED
                || verdict.state() == Verdict.State.WAITING
                || verdict.state().costsNothing();
    }
}
