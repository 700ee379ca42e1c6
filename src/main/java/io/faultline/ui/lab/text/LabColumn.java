package io.faultline.ui.lab.text;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Article;
import com.vaadin.flow.component.html.Div;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.Step;
import io.faultline.ui.lab.commands.CommandsSoFar;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.view.Aid;
import io.faultline.workbench.view.LearnerView;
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
    private final CommandsSoFar reference;
    private final HouseRules constraints;
    private final Div links = new Div();
    private final CommandLog commands = new CommandLog();
    private final Optional<DeadEndNotice> deadEnd;
    private final Map<Integer, StepText> texts = new TreeMap<>();
    private final Map<Integer, TestRunPanel> testPanels = new TreeMap<>();
    private Lab lab;
    private Optional<Component> retryButton = Optional.empty();
    private @Nullable BenchView last;
    private List<String> awaitedInVain = List.of();
    private int shown = -1;
    private int furthest;

    /// Fills the given column.
    LabColumn(Div column, Lab lab, Bench bench, Attempt attempt) {
        this.column = column;
        this.lab = lab;
        this.bench = bench;
        this.attempt = attempt;
        boolean guided = attempt.mode() == Mode.GUIDED && lab.hasFabric() && bench.allows(Aid.MAP_PAGE);
        deadEnd = guided
                ? Optional.of(new DeadEndNotice(bench, attempt.startsAt(), commands, this::repeatTask))
                : Optional.empty();
        actions = new TaskActions(lab, attempt, bench, this::refresh, this::endWaitInVain);
        reference = new CommandsSoFar(bench);
        actions.addAfterHint(reference.button());
        actions.onHint(() -> deadEnd.ifPresent(DeadEndNotice::check));
        constraints = new HouseRules(lab);
        article.getElement().setAttribute("tabindex", "0").setAttribute("aria-labelledby", "step-title");
        article.add(steps);
        links.addClassName("text-links");

        Div end = new Div(constraints, links);
        end.addClassName("text-end");
        column.addClassName("has-tasks");
        column.add(article);
        deadEnd.ifPresent(column::add);
        column.add(reference, actions, end);
        column.addAttachListener(_ -> {
            column.getElement().executeJs(ColumnScripts.ENTER);
            article.getElement().executeJs(ColumnScripts.FOLLOW);
        });
    }

    void show(Glance glance) {
        boolean first = last == null;
        last = glance.view();
        CommandLog.News news = commands.add(glance.view().newConsole());
        if (news.change()) {
            awaitedInVain = List.of();
        }
        refresh();
        if (!first) {
            deadEnd.ifPresent(notice -> notice.follow(news));
        }
    }

    /// Time alone can bring a change near, or end a wait.
    void pass(Glance later) {
        BenchView before = last;
        last = later.view();
        if (before != null && activity(before) != activity(later.view())) {
            refresh();
        }
    }

    private void repeatTask() {
        text(shown).repeatCurrent(commands.lines().size());
        refresh();
    }

    private void endWaitInVain() {
        awaitedInVain = text(shown).currentChecks();
        refresh();
        deadEnd.ifPresent(DeadEndNotice::check);
    }

    private WaitOffer.Activity activity(BenchView now) {
        if (deadEnd.isEmpty() || bench.isReadOnly()) {
            return WaitOffer.Activity.UNAVAILABLE;
        }
        WaitOffer.Activity activity = WaitOffer.Activity.of(now);
        boolean inVain =
                !awaitedInVain.isEmpty() && awaitedInVain.equals(text(shown).currentChecks());
        return inVain && (activity == WaitOffer.Activity.IDLE || activity == WaitOffer.Activity.DUE_LATER)
                ? WaitOffer.Activity.AWAITED_IN_VAIN
                : activity;
    }

    private void refresh() {
        BenchView now = last;
        LearnerView view = bench.view();
        if (now == null || !view.hasTasks()) {
            return;
        }
        followDisclosure(view.lab());
        if (!texts.containsKey(shown)) {
            turnTo(shown < 0 ? resumedStep(view) : shown);
        }
        StepText text = text(shown);
        Step step = lab.steps().get(shown);
        steps.show(view, shown, bench.isReadOnly());
        constraints.show(view);
        reference.refresh();
        WaitOffer.Activity activity = activity(now);
        text.show(view, commands.lines(), activity);
        if (activity != activity(now)) { // the task that was awaited in vain is over
            text.show(view, commands.lines(), activity(now));
        }
        actions.show(view, step, text, nextStep(view));
        deadEnd.ifPresent(notice -> notice.show(view, step, text, now.state()));
        showTestPanel(text, view);
        Div retryPlace = text.retryPlace().orElse(links);
        retryButton.filter(button -> retryPlace.indexOf(button) < 0).ifPresent(retryPlace::add);
    }

    /// The attempt reveals its tasks one by one, and an exam its explanations at the end. Unchanged steps keep their
    /// drafts.
    @SuppressWarnings("ReferenceEquality") // the attempt returns the same instance while nothing changes
    private void followDisclosure(Lab now) {
        Lab before = lab;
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
    static int first(LearnerView view) {
        Lab lab = view.lab();
        for (int i = 0; i < lab.steps().size() - 1; i++) {
            Step step = lab.steps().get(i);
            if (!view.step(step.id()).done()
                    || step.partial()
                    || lab.steps().get(i + 1).hidden()) {
                return i;
            }
        }
        return lab.steps().size() - 1;
    }

    /// A written answer does not hold up its step, so its draft can be in a step that is done.
    private int resumedStep(LearnerView view) {
        int first = first(view);
        return view.openWork().questions().stream()
                .filter(check -> !view.isSubmitted() && !bench.draft(check.id()).isEmpty())
                .mapToInt(check -> lab.steps().stream().map(Step::id).toList().indexOf(check.step()))
                .reduce(first, Math::min);
    }

    /// From a reopened step, the way leads past the finished steps that the learner has already been through.
    private Optional<TaskActions.NextStep> nextStep(LearnerView view) {
        int next = shown + 1;
        while (!bench.isReadOnly()
                && next < furthest
                && view.step(lab.steps().get(next).id()).done()) {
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

    private void showTestPanel(StepText text, LearnerView view) {
        if (text.hasAcceptanceTests() && !testPanels.containsKey(shown)) {
            int index = shown;
            var panel = new TestRunPanel(attempt, results -> text(index).showTests(results));
            testPanels.put(index, panel);
            column.addComponentAtIndex(column.indexOf(actions), panel);
        }
        testPanels.forEach((index, panel) -> panel.setVisible(index == shown && !view.isSubmitted()));
    }
}
