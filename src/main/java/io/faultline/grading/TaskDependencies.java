package io.faultline.grading;

import io.faultline.lab.Check;
import io.faultline.lab.Expression;
import io.faultline.lab.Lab;
import io.faultline.lab.Past;
import io.faultline.lab.Tense;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Applies the `needs` of checks. A result names the missing task that explains a loss. Without that task, a state
/// that held all along is no achievement: a host that never failed has not been repaired.
final class TaskDependencies {
    private final Lab lab;
    private final StepSequence steps;
    private final List<Unchanged> unchanged = new ArrayList<>();

    /// A `now` check whose condition has not been false since the steps of the tasks that it needs were reached.
    private record Unchanged(Check check, List<StepWatch> needed, CachedEvaluation<Boolean> condition) {}

    /// Creates the dependencies of a lab whose drawn values are filled in.
    TaskDependencies(Lab lab, StepSequence steps) {
        this.lab = lab;
        this.steps = steps;
        for (Check check : lab.checks()) {
            if (check.tense() instanceof Tense.Now(Expression condition)
                    && !check.needs().isEmpty()) {
                List<StepWatch> needed = check.needs().stream()
                        .flatMap(id -> lab.check(id).flatMap(task -> steps.find(task.step())).stream())
                        .toList();
                unchanged.add(new Unchanged(check, needed, new CachedEvaluation<>(condition::isConfirmed)));
            }
        }
    }

    /// Looks at the environment after an event or a skip. A failure in a later step does not make up for a missing one.
    void observe(Moment moment) {
        unchanged.removeIf(state -> state.needed().stream().allMatch(StepWatch::hasBegun)
                && !hasPassedForGood(state.check())
                && !state.condition().get(moment, historyOf(state.check())));
    }

    private boolean hasPassedForGood(Check check) {
        return steps.find(check.step()).flatMap(StepWatch::actionsFinished).isPresent()
                && steps.monitor(check.id())
                        .filter(monitor -> monitor.ruling().state() == Verdict.State.PASSED)
                        .isPresent();
    }

    private Past historyOf(Check check) {
        return steps.find(check.step()).map(StepWatch::latestPast).orElse(Past.NOTHING);
    }

    /// Changes the verdicts of the checks whose needed tasks are not done.
    ///
    /// @param verdicts all verdicts by check ID
    void review(Map<String, Verdict> verdicts, boolean submitted) {
        Set<String> reviewed = new TreeSet<>();
        lab.checks().forEach(check -> review(check, verdicts, submitted, reviewed));
        if (!unchanged.isEmpty()) {
            lab.steps().forEach(step -> reviewConduct(lab.checksOf(step), verdicts));
        }
    }

    /// A `never` or `metric` needs a passed action in its step, and a withheld one is none.
    private static void reviewConduct(List<Check> checks, Map<String, Verdict> verdicts) {
        List<Verdict> actions = checks.stream()
                .filter(check -> check.tense().isDeed())
                .map(check -> Objects.requireNonNull(verdicts.get(check.id())))
                .toList();
        if (actions.isEmpty() || actions.stream().anyMatch(TaskDependencies::wasDone)) {
            return;
        }
        for (Check check : checks) {
            if (check.question().isEmpty()
                    && Objects.requireNonNull(verdicts.get(check.id())).points() > 0) {
                verdicts.put(check.id(), new Ruling(Verdict.State.OPEN, UnfinishedTask.NO_ACTION, null, 0).of(check));
            }
        }
    }

    private void review(Check check, Map<String, Verdict> verdicts, boolean submitted, Set<String> reviewed) {
        if (check.needs().isEmpty() || !reviewed.add(check.id())) {
            return;
        }
        List<Check> missing = new ArrayList<>();
        for (String id : check.needs()) {
            Check task = lab.check(id).orElseThrow();
            review(task, verdicts, submitted, reviewed);
            if (!wasDone(Objects.requireNonNull(verdicts.get(id)))) {
                missing.add(task);
            }
        }
        Verdict verdict = Objects.requireNonNull(verdicts.get(check.id()));
        if (missing.isEmpty() || verdict.state().costsNothing() || verdict.state() == Verdict.State.WAITING) {
            return;
        }
        if (verdict.points() > 0 && isUnearned(check)) {
            verdicts.put(check.id(), new Ruling(Verdict.State.OPEN, cause(check, missing), null, 0).of(check));
        } else if (verdict.state() != Verdict.State.PASSED && (submitted || isGivenUp(check, missing, verdicts))) {
            verdicts.put(check.id(), explain(check, verdict, missing, submitted));
        }
    }

    private static boolean wasDone(Verdict verdict) {
        return verdict.state() == Verdict.State.PASSED || verdict.state().costsNothing() || verdict.wasUndone();
    }

    private boolean isUnearned(Check check) {
        return check.tense() instanceof Tense.Metric
                || unchanged.stream().anyMatch(state -> state.check().id().equals(check.id()));
    }

    /// An open question says nothing before submission, because an exam shows its message.
    private static boolean isGivenUp(Check check, List<Check> missing, Map<String, Verdict> verdicts) {
        return check.question().isEmpty()
                && missing.stream()
                        .map(task -> Objects.requireNonNull(verdicts.get(task.id())))
                        .anyMatch(task -> task.state() == Verdict.State.FAILED);
    }

    /// An action that could not be done counts as not reached. A wrong answer or a violation stays wrong.
    private Verdict explain(Check check, Verdict verdict, List<Check> missing, boolean submitted) {
        Optional<Monitor> monitor = steps.monitor(check.id());
        boolean undecided = monitor.filter(found -> found.ruling().isOpen()).isPresent();
        if (verdict.wasUndone()
                || (undecided
                        && monitor.flatMap(Monitor::answered)
                                .filter(answer -> !answer.isGiven())
                                .isPresent())) {
            return verdict;
        }
        // The learner can prepare an action in other ways than by completing the tasks that it needs.
        String cause = undecided && !check.tense().isDeed()
                ? cause(check, missing)
                : "A possible cause is that you did not complete " + names(check, missing) + ".";
        return undecided && submitted
                ? new Ruling(Verdict.State.OPEN, cause, null, 0).of(check)
                : new Ruling(verdict.state(), (verdict.seen() + " " + cause).strip(), verdict.at(), verdict.points())
                        .of(check);
    }

    private String cause(Check check, List<Check> missing) {
        return "This depends on " + names(check, missing) + ", which you have not completed.";
    }

    private String names(Check check, List<Check> tasks) {
        return tasks.stream()
                .map(task -> lab.taskText(task).equals(lab.taskText(check))
                        ? "another part of this task"
                        : "“" + lab.taskText(task).replaceFirst("\\.$", "") + "”")
                .distinct()
                .collect(Collectors.joining(" and "));
    }

    /// Applies `lapsesIf` after an event. An action that provokes an error lapses once the learner has avoided that
    /// error, and so do the open questions that need it.
    static void lapseIfAvoided(Check action, Collection<StepWatch> steps, Moment moment) {
        if (steps.stream().anyMatch(step -> step.hasBegun() && isAvoided(action, step, moment))) {
            steps.forEach(step -> step.lapse(
                    check -> check.id().equals(action.id())
                            || (check.question().isPresent() && check.needs().contains(action.id())),
                    moment.at()));
        }
    }

    private static boolean isAvoided(Check action, StepWatch step, Moment moment) {
        return step.monitors().stream()
                        .anyMatch(monitor -> monitor.check().id().equals(action.id())
                                && monitor.ruling().isOpen())
                && step.actionsFinished().isEmpty()
                && action.evidence().lapsesIf().orElseThrow().isConfirmed(moment.here(step.latestPast()));
    }
}
