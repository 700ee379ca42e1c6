package io.faultline.ui.lab;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H4;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.grading.HealthResult;
import io.faultline.grading.TestResult;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.lab.Step;
import io.faultline.ui.verdict.Asking;
import io.faultline.ui.verdict.HealthRule;
import io.faultline.ui.verdict.Points;
import io.faultline.ui.verdict.TaskWords;
import io.faultline.workbench.view.Aid;
import io.faultline.workbench.view.CheckView;
import io.faultline.workbench.view.ConstraintViolation;
import io.faultline.workbench.view.LearnerView;
import io.faultline.workbench.view.OpenWork;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The content of the Submit dialog: everything that would cost points, as far as the mode reveals it.
final class SubmitSummary extends Div {

    private static final int VISIBLE_ITEMS = 3;

    private final Lab lab;
    private final LearnerView view;

    SubmitSummary(LearnerView view, HealthResult health, boolean commandsQueued) {
        this.lab = view.lab();
        this.view = view;
        addClassName("hand-in");
        setClassName("has-damage", !health.deductions().isEmpty());
        OpenWork tasks = view.openWork();
        List<Check> openTasks = tasks.actions();
        List<String> questions = tasks.questions().stream()
                .map(check -> Asking.where(lab, check.id())
                        + check.question().orElseThrow().ask())
                .toList();
        List<String> undone = tasks.undone().stream()
                .map(check -> withReason(title(check), view.check(check.id()).undoneReason()))
                .distinct()
                .toList();
        List<String> incomplete = incompleteTasks(openTasks, health);
        addList("You cannot pass without this", "You cannot pass without these", missedGoals(health));
        addList("This damage costs points", "This damage costs points", damage(health));
        addList(
                "This task no longer holds and earns no points",
                "These tasks no longer hold and earn no points",
                undone);
        addList("This task is not complete", "These tasks are not complete", incomplete);
        List<String> failed = titles(tasks.failed());
        addList("This task has lost points", "These tasks have lost points", failed);
        addList(
                "This constraint was violated",
                "These constraints were violated",
                view.totals().violations().stream()
                        .map(ConstraintViolation::rule)
                        .toList());
        List<String> skipped = titles(tasks.skipped());
        addList("You skipped this task", "You skipped these tasks", skipped);
        String state = openTasks.isEmpty() ? "not complete" : "also not complete";
        addList(
                "This step is " + state,
                "These steps are " + state,
                tasks.otherSteps().stream().map(Step::title).toList());
        addList("This question is not answered", "These questions are not answered", questions);
        if (lab.hasAcceptanceTests()) {
            addTests(health.tests());
        } else if (tasks.steps().isEmpty() && questions.isEmpty() && undone.isEmpty() && incomplete.isEmpty()) {
            add(new Paragraph(
                    !view.hasSkippedTasks() && failed.isEmpty()
                            ? "All steps are complete and all questions are answered."
                            : "No step or question is open."));
        }
        addHealthNote(health);
        if (view.allows(Aid.POINTS)) {
            add(new Paragraph("The pass mark is " + lab.scoring().pass() + "%."));
        }
        if (!(view.allows(Aid.POINTS) ? openTasks : tasks.steps()).isEmpty() && lab.hasFabric()) {
            add(
                    new Paragraph(
                            "An operation that is still running, such as a migration or a replication, earns no points until it has finished."));
        }
        if (commandsQueued) {
            add(new Paragraph("Commands are still queued in the console. If you submit now, they will not run."));
        }
    }

    /// Returns the essential outcomes that are known to be missing.
    private List<String> missedGoals(HealthResult health) {
        return lab.scoring()
                .goalsOf(id -> view.allows(Aid.POINTS)
                        && (view.check(id).check().isAcceptance()
                                ? health.tests().stream()
                                        .anyMatch(test -> test.check().equals(id) && !test.hasPassed())
                                : !view.check(id).hasPassed()
                                        || health.unmet().stream()
                                                .anyMatch(task -> task.check().equals(id))));
    }

    private void addTests(List<TestResult> tests) {
        if (tests.isEmpty()) {
            add(new Paragraph("The acceptance tests run when you submit."));
        } else if (tests.stream().allMatch(TestResult::hasPassed)) {
            add(new Paragraph("All acceptance tests pass."));
        }
        addList(
                "This test does not pass",
                "These tests do not pass",
                tests.stream()
                        .filter(test -> !test.hasPassed())
                        .map(test -> test.title() + " Now: " + test.observed())
                        .toList());
    }

    private void addHealthNote(HealthResult health) {
        if (!view.allows(Aid.POINTS) && HealthRule.appliesTo(lab)) {
            add(new Paragraph("The health check runs when you submit. An exam does not warn about damage."));
        } else if (health.status() == HealthResult.Status.NOT_CHECKED) {
            add(new Paragraph("The health check could not finish. It runs again when you submit."));
        } else if (health.status() == HealthResult.Status.CHECKED
                && health.deductions().isEmpty()
                && health.unmet().isEmpty()) {
            add(new Paragraph("The health check found no damage."));
        }
    }

    private List<String> damage(HealthResult health) {
        return health.deductions().stream()
                .map(damage -> damage.text() + " " + cost(damage))
                .toList();
    }

    private String cost(HealthResult.Deduction damage) {
        String explanation = damage.explanation(lab.points());
        return explanation.isEmpty()
                ? "Cost: " + (damage.isCritical() ? "all points" : Points.of(damage.points(lab.points()))) + "."
                : explanation;
    }

    /// Returns each task once, with the reasons of its checks. A step that has not opened is listed as a whole instead.
    private List<String> incompleteTasks(List<Check> openTasks, HealthResult health) {
        Map<String, Set<String>> reasons = new LinkedHashMap<>();
        for (Check check : lab.checks()) {
            CheckView shown = view.check(check.id());

            Optional<String> reason = openTasks.contains(check)
                    ? Optional.of(shown.feedback())
                    : health.unmet().stream()
                            .filter(task -> !shown.hidden()
                                    && !shown.progress().undone()
                                    && task.check().equals(check.id()))
                            .map(HealthResult.UnmetTask::reason)
                            .findFirst();
            reason.ifPresent(text -> reasons.computeIfAbsent(title(check), _ -> new LinkedHashSet<>())
                    .add(text));
        }
        return reasons.entrySet().stream()
                .map(task -> withReason(
                        task.getKey(), String.join(" ", task.getValue()).strip()))
                .toList();
    }

    private String withReason(String task, String reason) {
        return view.allows(Aid.FEEDBACK) && !reason.isEmpty() ? task + " Now: " + reason : task;
    }

    private List<String> titles(List<Check> checks) {
        return checks.stream().map(this::title).distinct().toList();
    }

    private String title(Check check) {
        return TaskWords.plain(TaskWords.html(lab, check));
    }

    private void addList(String singular, String plural, List<String> items) {
        if (items.isEmpty()) {
            return;
        }
        int visible = items.size() > VISIBLE_ITEMS + 1 ? VISIBLE_ITEMS : items.size();
        add(new H4(items.size() == 1 ? singular : plural), list(items.subList(0, visible)));
        if (visible < items.size()) {
            add(new NativeDetails((items.size() - visible) + " more", list(items.subList(visible, items.size()))));
        }
    }

    private static UnorderedList list(List<String> items) {
        return new UnorderedList(items.stream().map(ListItem::new).toArray(ListItem[]::new));
    }
}
