package io.faultline.ui.lab.text;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Article;
import com.vaadin.flow.component.html.Div;
import io.faultline.grading.Sheet;
import io.faultline.grading.task.TaskList;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Lab;
import io.faultline.lab.Step;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.verdict.Telling;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.NotableTimers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The text column of a lab: the earlier steps as rows, one step with its current task, and the ways to go on. A step
/// that the learner comes back to has kept what was begun in it.
final class LabColumn {
    private final Div column;
    private final Bench bench;
    private final Attempt attempt;
    private final Article article = new Article();
    private final StepList steps = new StepList(this::reopen);
    private final TaskActions actions;
    private final HouseRules constraints;
    private final Div links = new Div();
    private final List<String> typed = new ArrayList<>();
    private final List<SimTime> commandTimes = new ArrayList<>();
    private final Map<Integer, StepText> texts = new TreeMap<>();
    private final Map<Integer, TestRunPanel> testPanels = new TreeMap<>();
    private Lab lab;
    private Optional<Component> retryButton = Optional.empty();
    private @Nullable BenchView last;
    private int shown = -1;
    private int furthest;

    /// Fills the given column.
    LabColumn(Div column, Lab lab, Bench bench, Attempt attempt) {
        this.column = column;
        this.lab = lab;
        this.bench = bench;
        this.attempt = attempt;
        actions = new TaskActions(lab, attempt, bench, this::refresh);
        constraints = new HouseRules(lab, attempt.startsAt());
        article.getElement().setAttribute("tabindex", "0").setAttribute("aria-labelledby", "step-title");
        article.add(steps, actions.readAheadRow());
        links.addClassName("text-links");

        Div end = new Div(constraints, links);
        end.addClassName("text-end");
        column.addClassName("has-tasks");
        column.add(article, actions, end);
        column.addAttachListener(_ -> {
            column.getElement().executeJs(ColumnScripts.ENTER);
            article.getElement().executeJs(ColumnScripts.FOLLOW);
        });
    }

    void show(Glance glance) {
        last = glance.view();
        glance.view().newConsole().forEach(entry -> {
            typed.add(entry.typed().strip());
            commandTimes.add(entry.at());
        });
        refresh();
    }

    private void refresh() {
        BenchView view = last;
        if (view == null || view.sheet().isEmpty()) {
            return;
        }
        Sheet sheet = view.sheet().orElseThrow();
        followDisclosure();
        if (!texts.containsKey(shown)) {
            turnTo(shown < 0 ? resumedStep(sheet) : shown);
        }
        StepText text = text(shown);
        Step step = lab.steps().get(shown);
        Telling telling = Telling.of(attempt, sheet.handedIn());
        steps.show(new TaskList(lab, sheet, telling.ticks()), shown, bench.isReadOnly());
        constraints.show(sheet, telling);
        text.ignoreFirstCommands(CommandHistory.countBefore(step, lab, sheet, commandTimes));
        text.show(
                sheet,
                typed,
                telling,
                view.nextFault().isPresent()
                        || NotableTimers.first(view.pending()).isPresent());
        actions.show(lab, step, text, nextStep(sheet), sheet, telling);
        showTestPanel(text, sheet);
        Div retryPlace = text.retryPlace().orElse(links);
        retryButton.filter(button -> retryPlace.indexOf(button) < 0).ifPresent(retryPlace::add);
    }

    /// The attempt reveals its tasks one by one, and an exam its explanations at the end. Unchanged steps keep their
    /// drafts.
    @SuppressWarnings("ReferenceEquality") // the attempt returns the same instance while nothing changes
    private void followDisclosure() {
        Lab before = lab;
        Lab now = attempt.lab().orElse(before);
        if (before == now) {
            return;
        }
        lab = now;
        texts.entrySet().removeIf(entry -> {
            Step step = now.steps().get(entry.getKey());
            boolean same = step.equals(before.steps().get(entry.getKey()))
                    && now.checksOf(step).equals(before.checksOf(step));
            return !same && !entry.getValue().extendTo(step, now);
        });
    }

    /// Returns the step that comes back after a reload: the first that is not done, or that withholds what follows.
    static int first(Lab lab, Sheet sheet) {
        for (int i = 0; i < lab.steps().size() - 1; i++) {
            Step step = lab.steps().get(i);
            if (!sheet.done().contains(step.id())
                    || step.partial()
                    || lab.steps().get(i + 1).hidden()) {
                return i;
            }
        }
        return lab.steps().size() - 1;
    }

    /// A written answer does not hold up its step, so its draft can be in a step that is done.
    private int resumedStep(Sheet sheet) {
        int first = first(lab, sheet);
        return new TaskList(lab, sheet, true)
                .unansweredQuestions().stream()
                        .filter(check ->
                                !sheet.handedIn() && !bench.draft(check.id()).isEmpty())
                        .mapToInt(check ->
                                lab.steps().stream().map(Step::id).toList().indexOf(check.step()))
                        .reduce(first, Math::min);
    }

    /// From a reopened step, the way leads past the finished steps that the learner has already been through.
    private Optional<TaskActions.NextStep> nextStep(Sheet sheet) {
        int next = shown + 1;
        while (!bench.isReadOnly()
                && next < furthest
                && sheet.done().contains(lab.steps().get(next).id())) {
            next++;
        }
        int index = next;
        return index < lab.steps().size()
                ? Optional.of(new TaskActions.NextStep(lab.steps().get(index), () -> {
                    turnTo(index);
                    refresh();
                }))
                : Optional.empty();
    }

    private void reopen(int index) {
        article.getElement().executeJs(ColumnScripts.KEEP_FOCUS);
        turnTo(index);
        refresh();
    }

    private StepText text(int index) {
        return texts.computeIfAbsent(
                index, _ -> new StepText(lab.steps().get(index), lab, attempt.mode(), bench, attempt.startsAt()));
    }

    private void turnTo(int index) {
        shown = index;
        furthest = Math.max(furthest, index);
        article.getChildren().filter(StepText.class::isInstance).toList().forEach(article::remove);
        article.addComponentAtIndex(article.indexOf(steps) + 1, text(index));
        Step step = lab.steps().get(index);
        retryButton = bench.stepAction(step);
        bench.turned(step);
    }

    private void showTestPanel(StepText text, Sheet sheet) {
        if (text.hasAcceptanceTests() && !testPanels.containsKey(shown)) {
            int index = shown;
            var panel = new TestRunPanel(attempt, results -> text(index).showTests(results));
            testPanels.put(index, panel);
            column.addComponentAtIndex(column.indexOf(actions), panel);
        }
        testPanels.forEach((index, panel) -> panel.setVisible(index == shown && !sheet.handedIn()));
    }
}
