package io.faultline.ui.lab.text;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.Html;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.grading.TestResult;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.lab.TextBlock;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.CommandCode;
import io.faultline.ui.lab.text.TaskSequence.Display;
import io.faultline.ui.lab.words.Moments;
import io.faultline.ui.verdict.AcceptanceList;
import io.faultline.ui.verdict.CheckState;
import io.faultline.ui.verdict.TaskWords;
import io.faultline.workbench.view.Aid;
import io.faultline.workbench.view.CheckView;
import io.faultline.workbench.view.LearnerView;
import io.faultline.workbench.view.TaskView;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A task with its questions and its text. Unless it is the current one, its title is a button that expands it.
final class TaskLine extends ListItem {
    private final TextBlock.Task task;
    private final String position;
    private final int number;
    private final List<Check> checks;
    private final String title;
    private final Passage passage;

    private final Bench bench;
    private final LocalTime startsAt;
    private final Runnable onToggle;
    private final Div head = new Div();
    private final Div body = new Div();
    private final Span tick = new Span();
    private final Span spoken = new Span();
    private final Span time = new Span();
    private final Div passes = new Div();
    private final Paragraph notAsked =
            new Paragraph("This question is about a task that you skipped. It appears once you have done that task.");
    private final Paragraph excluded = new Paragraph();
    private final TaskDiagnosis diagnosis = new TaskDiagnosis();
    private final List<QuestionCard> questions = new ArrayList<>();
    private final SkipControl skip;
    private @Nullable NativeButton toggle;
    private @Nullable TaskDetails details;
    private @Nullable Shown shown;
    private @Nullable Shown detailed;
    private List<TestResult> tests = List.of();
    private Display display = Display.HIDDEN;
    private boolean expanded;
    private boolean textOutdated;

    /// What is on the screen; the same again needs no work.
    private record Shown(List<CheckView> checks, CheckState state, List<String> passable) {}

    /// Creates a hidden task.
    ///
    /// @param number its position among the `total` tasks of its step, from 1
    /// @param onToggle called when the learner has expanded or collapsed it, so that it must be shown again
    TaskLine(
            TextBlock.Task task,
            int number,
            int total,
            Passage passage,
            Lab lab,
            Bench bench,
            LocalTime startsAt,
            Runnable onToggle) {
        this.task = task;
        this.title = TaskWords.plain(task.html());
        this.number = number;
        this.position = "Task " + number + " of " + total;
        this.checks =
                task.checks().stream().flatMap(id -> lab.check(id).stream()).toList();
        this.passage = passage;

        this.bench = bench;
        this.startsAt = startsAt;
        this.onToggle = onToggle;
        this.skip = new SkipControl(bench);
        addClassName("task");
        getElement().setAttribute("data-checks", String.join(" ", task.checks()));
        head.addClassName("task-head");
        body.addClassName("task-body");
        tick.addClassName("task-tick");
        spoken.addClassName("sr");
        time.addClassNames("task-time", "num");
        passes.addClassNames("told", "ours");
        passes.setVisible(false);
        notAsked.setVisible(false);
        excluded.addClassNames("told", "ours");
        excluded.setVisible(false);
        body.add(excluded, notAsked, diagnosis, passage, passes, skip);
        add(head, body);
        setVisible(false);
    }

    List<Check> checks() {
        return checks;
    }

    Passage passage() {
        return passage;
    }

    String title() {
        return title;
    }

    boolean onlyAsks() {
        return checks.stream().allMatch(check -> check.question().isPresent());
    }

    boolean isPrediction() {
        return checks.stream().anyMatch(Check::isPrediction);
    }

    TaskSequence.Task progress(LearnerView view) {
        boolean commandsRun = passage.hasChanges() && !passage.hasChangeToRun() && !passage.saysToWait();
        TaskView state = state(view);
        return new TaskSequence.Task(
                TaskStatus.of(state.progress(), commandsRun),
                state.checks().stream().noneMatch(CheckView::isUndecided) || state.hasFailedAction(),
                state.checks().stream().anyMatch(CheckView::hasFailed));
    }

    TaskView state(LearnerView view) {
        return view.task(task);
    }

    /// Notes what the checks of its actions observe, to tell when the learner's work has changed that.
    void diagnose(LearnerView view) {
        diagnosis.observe(state(view).checks().stream()
                .filter(one -> one.question().isEmpty() && one.check().isSkippable())
                .toList());
    }

    /// Returns the checks that **Skip this task** skips.
    List<Check> skippable(LearnerView view) {
        return bench.isReadOnly() ? List.of() : state(view).skippable();
    }

    /// Sets whether its text is shown only on request.
    void setTextOutdated(boolean outdated) {
        textOutdated = outdated;
    }

    void addBelowText(Component note) {
        if (body.indexOf(note) < 0) {
            body.addComponentAtIndex(body.indexOf(passage) + 1, note);
        }
    }

    /// Shows its results from a run of the acceptance tests, until its verdicts change.
    void showTests(List<TestResult> all) {
        tests = all.stream()
                .filter(test -> task.checks().contains(test.check()))
                .toList();
        if (!tests.isEmpty()) {
            CheckState state = AcceptanceList.stateOf(tests);
            showState(state, state == CheckState.PASSED ? "passed the last test" : "did not pass the last test");
            detailed = null;
            expanded = state != CheckState.PASSED;
        }
    }

    private void showExclusion() {
        long count = task.checks().stream().filter(bench::isExcluded).count();
        excluded.setVisible(count > 0);
        if (count > 0) {
            excluded.setText("Not graded: your instructor has excluded " + (count < checks.size() ? "a part of " : "")
                    + "this task.");
        }
    }

    void show(LearnerView view, Display wanted) {
        if (wanted == Display.HIDDEN) {
            return; // a task that was shown once is never hidden again
        }
        if (wanted != display) {
            changeDisplay(wanted);
        }
        TaskView state = state(view);
        Shown now = followState(state);
        boolean current = display == Display.CURRENT;
        boolean open = expanded || display != Display.ROW || !now.passable().isEmpty();
        setClassName("expanded", expanded);
        if (toggle != null) {
            toggle.getElement().setAttribute("aria-expanded", Boolean.toString(expanded));
        }
        body.setVisible(open);
        if (!open) {
            passage.hide();
            return;
        }
        showExclusion();
        boolean unasked = state.awaitsSkippedTask() && !bench.isReadOnly();
        notAsked.setVisible(unasked);
        if (!unasked && !state.hasLapsed()) {
            showQuestions(view);
        }
        questions.forEach(card -> card.setVisible(!unasked && !state.hasLapsed()));
        showText(view, state, unasked);
        diagnosis.showIf(current);
        showDetails(now, state, view);
        skip.show(
                expanded ? skippable(view) : List.of(),
                title(),
                !view.isSubmitted()
                        && state.progress().checks().stream()
                                .anyMatch(one -> !one.isQuestion() && one.isStillSkipped()));
    }

    private void showText(LearnerView view, TaskView state, boolean unasked) {
        boolean folded = display == Display.OUTCOME && !expanded;
        // No answer does what a command below a question does.
        boolean commandsDue = onlyAsks() && !state.progress().isStepDone() && passage.hasChangeToRun();
        passage.setAchieved(state.progress().isAchieved() || !view.allows(Aid.POINTS) || bench.isReadOnly());
        if (unasked || state.hasLapsed() || (folded && textOutdated)) {
            passage.hide();
        } else if (folded && !commandsDue) {
            passage.showOutcome();
        } else if (display == Display.CURRENT && !onlyAsks() && view.allows(Aid.POINTS)) {
            passage.showInstructions();
        } else {
            passage.showAll();
        }
    }

    private void changeDisplay(Display wanted) {
        boolean current = wanted == Display.CURRENT;
        if (display == Display.HIDDEN || current || display == Display.CURRENT) {
            createHead(current);
            expanded = false;
            if (details != null) {
                details.setOpen(false);
            }
        }
        display = wanted;
        setVisible(true);
        setClassName("now", current);
        getElement().setAttribute("data-display", wanted.name().toLowerCase(Locale.ROOT));
        getElement().setAttribute("aria-current", current ? "step" : "false");
    }

    private void createHead(boolean current) {
        head.removeAll();
        String words = CommandCode.format(task.html());
        if (current) {
            Div count = new Div(position);
            count.addClassName("task-position");
            H3 title = new H3(new Html("<span>" + words + "</span>"));
            title.addClassName("task-words");
            title.getElement().setAttribute("tabindex", "-1");
            toggle = null;
            head.add(count, title);
            return;
        }
        toggle = new NativeButton();
        toggle.addClassName("text-row");
        toggle.add(tick, new Html("<span class=\"task-words\">Task " + number + ": " + words + "</span>"));
        toggle.add(spoken, time);
        toggle.addClickListener(_ -> {
            expanded = !expanded;
            onToggle.run();
        });
        head.add(toggle);
    }

    private Shown followState(TaskView state) {
        List<String> passable = state.checks().stream()
                .filter(CheckView::passable)
                .map(one -> one.check().id())
                .toList();
        Shown now = new Shown(state.checks(), CheckState.of(state.progress()), passable);
        if (now.equals(shown)) {
            return now;
        }
        shown = now;
        tests = List.of();
        boolean withheld = now.state() == CheckState.OPEN && !state.progress().graded();
        showState(now.state(), withheld ? "not graded yet" : now.state().word().toLowerCase(Locale.ROOT));
        getElement().setAttribute("data-state", now.state().key());
        showTime(state, now.state());
        passes.setVisible(!passable.isEmpty());
        passes.removeAll();
        if (!passable.isEmpty()) {
            NativeButton pass = new NativeButton("Award full points", _ -> passable.forEach(bench::pass));
            pass.addClassNames("btn", "small");
            passes.add(
                    new Span("After a Faultline upgrade, this task can no longer be completed from the current state."),
                    pass);
        }
        return now;
    }

    private void showState(CheckState state, String words) {
        tick.removeAll();
        tick.add(state.glyph());
        spoken.setText(" (" + words + ")");
    }

    private void showQuestions(LearnerView view) {
        if (questions.isEmpty()) {
            Div cards = new Div();
            for (Check check : checks) {
                check.question().ifPresent(question -> {
                    var card = new QuestionCard(check, question, bench, startsAt);
                    cards.add(card);
                    questions.add(card);
                });
            }
            if (isPrediction()) { // its text appears only once it is saved
                body.addComponentAsFirst(cards);
            } else if (!questions.isEmpty()) {
                passage.ask(cards);
            }
        }
        questions.forEach(card -> card.show(view));
    }

    /// The current action offers its details. They are open for an expanded task, and for an action that has failed.
    private void showDetails(Shown now, TaskView state, LearnerView view) {
        boolean open = expanded || (view.allows(Aid.FEEDBACK) && state.hasFailedAction());
        boolean offered = open || (display == Display.CURRENT && !onlyAsks() && view.allows(Aid.POINTS));
        if (offered && details == null) {
            details = new TaskDetails(title());
            body.addComponentAtIndex(body.indexOf(passes), details);
        }
        if (details == null) {
            return;
        }
        details.setVisible(offered);
        details.setClassName("fixed", open);
        if (open) {
            details.setOpen(true);
        }
        if (offered && !now.equals(detailed)) {
            detailed = now;
            if (tests.isEmpty()) {
                details.show(now.checks(), view);
            } else {
                details.showTests(AcceptanceList.describe(tests));
            }
        }
    }

    /// A remark is always shown, a time of day only while the task is expanded.
    private void showTime(TaskView state, CheckState result) {
        String remark = state.checks().stream().anyMatch(one -> one.progress().undone())
                ? "undone"
                : switch (result) {
                    case NOT_GRADABLE -> "internal error";
                    case NOT_MODELLED -> "not simulated";
                    case LAPSED -> "not needed";
                    case PASSED, PARTLY, OPEN, DONE, SUBMITTED, FAILED, WAITING, EXCLUDED -> "";
                };
        Optional<String> decided = state.decidedAt()
                .filter(_ -> remark.isEmpty() && bench.hasClock())
                .map(at -> Moments.timeOfDay(at, startsAt));
        time.setText(decided.orElse(remark));
        time.setClassName("decided", decided.isPresent());
    }
}
