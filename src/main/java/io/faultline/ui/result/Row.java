package io.faultline.ui.result;

import io.faultline.advisor.Scenario;
import io.faultline.course.grades.CheckLine;
import io.faultline.course.grades.CheckResult;
import io.faultline.grading.Answered;
import io.faultline.grading.Verdict;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.lab.Question;
import io.faultline.lab.RubricItem;
import io.faultline.lab.Situation;
import io.faultline.ui.verdict.CheckState;
import io.faultline.ui.verdict.TaskWords;
import io.faultline.ui.verdict.Telling;
import io.faultline.workbench.model.CheckStanding;
import io.faultline.workbench.model.Purpose;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/// What the page says of one check.
///
/// @param title    one line of safe HTML
/// @param told     points may be told
/// @param why      why it matters; may be empty
/// @param read     where to read more; may be empty
/// @param moment   the second that decided it
/// @param question what it asked, with what was answered
/// @param rubric   what a person looks for; empty while that may not be told
/// @param practice no instructor grades it
/// @param submitted its points can no longer change by the learner's work
/// @param grade    what counts in place of the automatic points; empty for practice
record Row(
        String title,
        CheckState state,
        boolean told,
        int points,
        int possible,
        String seen,
        String why,
        String read,
        Optional<Moment> moment,
        Optional<Asked> question,
        List<RubricItem> rubric,
        boolean practice,
        boolean submitted,
        Optional<CheckGrade> grade) {

    /// A question, and its answer.
    /// @param tries how many answers were submitted
    /// @param scenario what its step is about, if anything
    record Asked(Question question, Answered answered, int tries, Optional<Scenario> scenario) {
        static Asked of(Result result, Check check, Question question, Answered answered) {
            int allowed = result.lab().scoring().rules().tries(question, result.mode());
            var scenario = result.lab().situation(result.variant(), check).map(Situation::scenario);
            return new Asked(question, answered, allowed - answered.triesLeft(), scenario);
        }
    }

    static Row of(Result result, Check check) {
        Telling telling = result.telling();
        Verdict verdict = result.sheet().verdict(check.id()).orElse(nothing(check));
        boolean done = result.sheet().done().contains(check.step())
                && !result.sheet().skipped().contains(check.id());
        // The feedback of a task that is still withheld, or of an open prediction, could tell the outcome.
        boolean seen = telling.seen() && !TaskWords.isHidden(result.lab(), check);
        boolean explained = seen
                && (result.isOver() || !result.own() || !check.isPrediction() || verdict.state() != Verdict.State.OPEN);
        SimTime at = result.sheet().isCarried(verdict) ? null : verdict.at();
        Row automatic = new Row(
                TaskWords.resultTitle(result.lab(), check, id -> isShownAsPassed(result, id)),
                telling.ticks() ? CheckState.of(verdict.state()) : done ? CheckState.DONE : CheckState.OPEN,
                telling.ticks(),
                telling.ticks() ? verdict.points() : 0,
                check.points(),
                seen ? verdict.seen() : "",
                explained ? telling.why(check, verdict) : "",
                explained ? check.read() : "",
                telling.ticks() && at != null && result.lab().hasFabric()
                        ? Optional.of(result.at(at))
                        : Optional.empty(),
                check.question()
                        .flatMap(asked -> result.sheet()
                                .answer(check.id())
                                .map(answered -> Asked.of(result, check, asked, answered))),
                result.tellsRubric() ? check.rubric() : List.of(),
                result.isPractice(),
                result.isOver(),
                Optional.empty());
        return result.graded()
                .map(sheet -> sheet.check(check.id())
                        .map(line -> automatic.graded(result, line))
                        .orElseGet(automatic::excluded))
                .orElse(automatic);
    }

    private static boolean isShownAsPassed(Result result, String check) {
        Optional<Verdict.State> state = result.graded()
                .flatMap(sheet -> sheet.check(check))
                .map(line -> line.result().state())
                .or(() -> result.sheet().verdict(check).map(Verdict::state));
        return result.telling().ticks() && state.equals(Optional.of(Verdict.State.PASSED));
    }

    private Row graded(Result result, CheckLine line) {
        CheckResult stored = line.result();
        boolean regraded =
                CheckState.of(stored.state()) != state || stored.points() != points || stored.possible() != possible;
        CheckGrade counted = result.assigned().orElseThrow().grade(line, result.lab(), regraded);
        boolean waitedForGrader = line.isByHand() && stored.state() == Verdict.State.WAITING;
        return new Row(
                title,
                counted.state(),
                true,
                stored.points(),
                stored.possible(),
                waitedForGrader ? "" : regraded ? stored.seen() : seen,
                why,
                read,
                regraded ? stored.at().filter(_ -> result.lab().hasFabric()).map(result::at) : moment,
                question,
                line.isByHand() ? List.of() : rubric,
                false,
                true,
                Optional.of(counted));
    }

    private Row excluded() {
        return brief(title, CheckState.DONE, 0, 0, "Excluded from the grade by a regrade.", false, Optional.empty());
    }

    /// Returns the row of a check that a regrade added.
    static Row added(AssignedResult assigned, Lab played, CheckLine line) {
        CheckResult stored = line.result();
        CheckGrade grade = assigned.grade(line, played, false);
        String title = TaskWords.escaped(assigned.checkName(stored.check(), Optional.empty()));
        return brief(
                title, grade.state(), stored.points(), stored.possible(), stored.seen(), false, Optional.of(grade));
    }

    /// Of an attempt whose lab is no longer played.
    static Row kept(CheckStanding standing, Purpose purpose) {
        return brief(
                TaskWords.escaped(standing.check().replace('-', ' ')),
                CheckState.of(standing.state()),
                standing.points(),
                standing.possible(),
                standing.seen(),
                purpose == Purpose.PRACTICE,
                Optional.empty());
    }

    private static Row brief(
            String title,
            CheckState state,
            int points,
            int possible,
            String seen,
            boolean practice,
            Optional<CheckGrade> grade) {
        return new Row(
                title,
                state,
                true,
                points,
                possible,
                seen,
                "",
                "",
                Optional.empty(),
                Optional.empty(),
                List.of(),
                practice,
                true,
                grade);
    }

    BigDecimal counted() {
        return grade.map(one -> one.line().counts()).orElse(BigDecimal.valueOf(points));
    }

    boolean isRegraded() {
        return grade.filter(CheckGrade::regraded).isPresent();
    }

    private static Verdict nothing(Check check) {
        return new Verdict(check.id(), Verdict.State.OPEN, "", null, 0, check.why(), check.read());
    }

    boolean isFromEarlierTry() {
        return question.filter(asked -> asked.answered().carriedAt() != null).isPresent();
    }

    /// Its title without emphasis.
    String name() {
        return TaskWords.plain(title);
    }

    /// Returns the points that are lost for good, as far as they may be shown; a fraction is rounded up.
    int lost() {
        return switch (state) {
            case FAILED, PARTLY -> told ? possible - counted().intValue() : 0;
            case OPEN -> told && submitted ? possible - counted().intValue() : 0;
            case PASSED, DONE, WAITING, NOT_GRADABLE, NOT_MODELLED -> 0;
        };
    }

    /// Returns whether it is a written answer that no instructor will grade.
    boolean isSelfAssessed() {
        return practice && state == CheckState.WAITING;
    }

    int waiting() {
        return told && !isCounted() ? possible : 0;
    }

    /// Its points are known, and may be told.
    boolean isCounted() {
        return told && state != CheckState.WAITING;
    }
}
