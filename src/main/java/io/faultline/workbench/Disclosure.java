package io.faultline.workbench;

import io.faultline.grading.Answered;
import io.faultline.grading.Sheet;
import io.faultline.lab.Allow;
import io.faultline.lab.Check;
import io.faultline.lab.Fault;
import io.faultline.lab.Guard;
import io.faultline.lab.Hint;
import io.faultline.lab.Lab;
import io.faultline.lab.LabSetup;
import io.faultline.lab.LabSource;
import io.faultline.lab.Mode;
import io.faultline.lab.Question;
import io.faultline.lab.Step;
import io.faultline.lab.incident.Incident;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/// Decides what an attempt may reveal. [Attempt] applies the decision to everything that it hands out, so a view cannot
/// show more than this allows.
///
/// @param resultsVisible the viewer is not the learner, or the attempt is submitted and its grade is not withheld
/// @param staff the viewer is not the learner
/// @param gradedRetry the learner can still earn a grade for this lab in another attempt
/// @param allow what the lab itself withholds
public record Disclosure(Mode mode, boolean resultsVisible, boolean staff, boolean gradedRetry, Allow allow) {
    /// Creates the disclosure for a lab that withholds nothing itself.
    public Disclosure(Mode mode, boolean resultsVisible, boolean staff, boolean gradedRetry) {
        this(mode, resultsVisible, staff, gradedRetry, Allow.ALL);
    }

    /// Creates the disclosure for a learner who has no graded retry.
    public Disclosure(Mode mode, boolean resultsVisible) {
        this(mode, resultsVisible, false, false);
    }

    /// Returns whether the viewer gets only what Windows would show, as in an incident before its debrief.
    public boolean windowsOnly() {
        return allow.windowsOnly() && !resultsVisible;
    }

    /// Returns whether the causes, evidence and repair of an incident are available. A graded retry draws another
    /// incident, so it withholds nothing.
    public boolean showsDebrief() {
        return resultsVisible;
    }

    /// Returns whether the map, the timeline and announcements of simulator events are available.
    public boolean showsMap() {
        return allow.map() || staff;
    }

    /// Returns whether the simulator's timers, such as the next event, are shown.
    boolean showsForecasts() {
        return allow.map() || resultsVisible;
    }

    /// Returns whether the correct answers to questions are shown, with their explanations.
    public boolean showsAnswers() {
        return showsFeedback() && !gradedRetry;
    }

    /// Returns whether the drawn values are available. A result lists them, and they often are the answers.
    boolean showsVariant() {
        return resultsVisible ? showsAnswers() : showsPoints() && !windowsOnly();
    }

    /// Returns whether points and the state of each check are shown.
    public boolean showsPoints() {
        return resultsVisible || mode.ticksAtOnce();
    }

    /// Returns whether the feedback of each check is shown.
    public boolean showsFeedback() {
        return resultsVisible || mode.tellsWhatWasSeen();
    }

    /// Returns whether a hint may be read now. A guided lab offers its hints at once, because they are free.
    ///
    /// @param spent the learner's own time in the hint's step
    public static boolean offersHint(Mode mode, Hint hint, Sheet sheet, Duration spent) {
        boolean due = mode == Mode.GUIDED || spent.compareTo(hint.time()) >= 0;
        return mode.givesHints()
                && !sheet.handedIn()
                && (sheet.hinting().contains(hint.step() + "#" + hint.number())
                        || (due && sheet.open().contains(hint.step())));
    }

    /// Returns whether the causes of events may be shown: not while an exam, or a lab with a setup, asks for
    /// a diagnosis.
    boolean explains(Lab lab, Sheet sheet) {
        if (windowsOnly()) {
            return false;
        }
        boolean hasSetup = !lab.setup().script().isEmpty();
        return resultsVisible
                || (showsPoints() && !hasSetup)
                || lab.checks().stream()
                        .filter(check -> isGradedQuestion(check) && !check.isPrediction())
                        .filter(check -> sheet.open().contains(check.step()))
                        .allMatch(check -> unlocked(check, sheet).isEmpty());
    }

    /// Returns the IDs of the steps that could give away the answer to a question of an earlier step.
    ///
    /// @param sheet empty if the progress is not known, in which case every question counts as open
    List<String> hiddenSteps(Lab lab, Optional<Sheet> sheet) {
        if (showsPoints()) {
            return List.of();
        }
        List<String> hidden = new ArrayList<>();
        List<Check> earlier = new ArrayList<>();
        for (Step step : lab.steps()) {
            if (earlier.stream()
                    .anyMatch(question ->
                            sheet.map(now -> hides(question, step, now)).orElse(true))) {
                hidden.add(step.id());
            }
            lab.checksOf(step).stream().filter(Disclosure::isGradedQuestion).forEach(earlier::add);
        }
        return hidden;
    }

    /// A step that has started is hidden only while the learner can reveal it by answering. Otherwise a task that the
    /// learner cannot solve would cost the points of an independent step too.
    private static boolean hides(Check question, Step later, Sheet sheet) {
        return unlocked(question, sheet)
                .filter(answer -> !hasStarted(later.id(), sheet)
                        || (hasStarted(question.step(), sheet) && !(question.isPrediction() && answer.isGiven())))
                .isPresent();
    }

    private static boolean hasStarted(String step, Sheet sheet) {
        return sheet.open().contains(step) || sheet.done().contains(step);
    }

    private static Optional<Answered> unlocked(Check question, Sheet sheet) {
        return sheet.answer(question.id()).filter(answer -> !answer.isLocked());
    }

    /// A written answer can be changed until the end, so it hides nothing.
    static boolean isGradedQuestion(Check check) {
        return check.question()
                .filter(question -> question.kind() != Question.Kind.TEXT)
                .isPresent();
    }

    /// Returns the lab as it may be read in this mode.
    ///
    /// @param hiddenSteps the result of [#hiddenSteps]
    Lab apply(Lab lab, List<String> hiddenSteps) {
        List<Step> steps = new ArrayList<>();
        for (Step step : lab.steps()) {
            steps.add(hiddenSteps.contains(step.id()) ? step.placeholder(steps.size() + 1) : step.inMode(mode));
        }
        boolean showsSetup = showsPoints()
                && !windowsOnly()
                && (staff || !lab.scoring().rules().hidesSetup());
        LabSetup setup = showsSetup ? lab.setup() : LabSetup.NONE;
        LabSource source = !windowsOnly() && showsAnswers() && setup.equals(lab.setup())
                ? lab.source()
                : new LabSource(new TreeMap<>(), lab.hash());
        List<Check> checks =
                lab.checks().stream().map(check -> apply(check, hiddenSteps)).toList();
        List<Guard> guards = showsPoints()
                ? lab.guards()
                : lab.guards().stream().map(ExamRedaction::guard).toList();
        return showsPoints()
                ? copy(lab, setup, windowsOnly() ? List.of() : lab.faults(), steps, checks, guards, lab.hints(), source)
                : copy(lab, setup, List.of(), steps, checks, guards, List.of(), source);
    }

    private Check apply(Check check, List<String> hiddenSteps) {
        if (!showsPoints()) {
            return ExamRedaction.check(check, hiddenSteps.contains(check.step()));
        }
        return showsAnswers() ? check : AnswerRedaction.check(check);
    }

    /// Returns the results as they may be read.
    Sheet apply(Lab lab, Sheet sheet) {
        if (!showsPoints()) {
            return ExamRedaction.sheet(lab, sheet);
        }
        return showsAnswers() ? sheet : AnswerRedaction.sheet(lab, sheet);
    }

    private static Lab copy(
            Lab lab,
            LabSetup setup,
            List<Fault> faults,
            List<Step> steps,
            List<Check> checks,
            List<Guard> guards,
            List<Hint> hints,
            LabSource source) {
        return new Lab(
                lab.id(),
                lab.revision(),
                lab.title(),
                lab.about(),
                lab.language(),
                lab.minutes(),
                lab.level(),
                lab.concepts(),
                lab.windows(),
                lab.modes(),
                lab.variants(),
                setup,
                faults,
                steps,
                checks,
                guards,
                hints,
                lab.allow(),
                lab.interactiveConsole(),
                lab.scoring(),
                source,
                lab.incident().map(Incident::withheld));
    }
}
