package io.faultline.ui.lab.text;

import com.vaadin.flow.component.Html;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.grading.Sheet;
import io.faultline.grading.TestResult;
import io.faultline.grading.Verdict;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.lab.Tense;
import io.faultline.lab.TextBlock;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.CommandCode;
import io.faultline.ui.lab.words.Moments;
import io.faultline.ui.verdict.AcceptanceList;
import io.faultline.ui.verdict.CheckState;
import io.faultline.ui.verdict.ReadMore;
import io.faultline.ui.verdict.TaskWords;
import io.faultline.ui.verdict.Telling;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A task with its tick and the questions that it asks; opened, it says what was seen, why it matters and where
/// to read on, as far as the mode tells.
final class TaskLine extends ListItem {
    private final TextBlock.Task task;
    private final Lab lab;
    private final Bench bench;
    private final LocalTime startsAt;
    private final Span tick = new Span();
    private final Span said = new Span();
    private final Span time = new Span();
    private final Div seen = new Div();
    private final NativeDetails details = new NativeDetails();
    private final Div passes = new Div();
    private final TaskDiagnosis diagnosis = new TaskDiagnosis();
    private final List<QuestionCard> questions = new ArrayList<>();
    private final SkipControl skip;
    private @Nullable Shown shown;

    /// What is on the screen; the same again needs no work.
    private record Shown(List<Verdict> verdicts, CheckState state, Telling telling, List<String> passable) {}

    TaskLine(TextBlock.Task task, Lab lab, Bench bench, LocalTime startsAt) {
        this.task = task;
        this.lab = lab;
        this.bench = bench;
        this.startsAt = startsAt;
        addClassName("task");
        tick.addClassName("task-tick");
        said.addClassName("sr");
        time.addClassNames("task-time", "num");
        seen.addClassName("task-seen");
        Div words = new Div(new Html("<span>" + CommandCode.format(task.html()) + "</span>"), said, time);
        words.addClassName("task-words");
        Div head = new Div(tick, words);
        head.addClassName("task-head");
        details.setSummary(head);
        details.setContent(seen);
        passes.addClassNames("told", "ours");
        passes.setVisible(false);
        add(details, diagnosis, passes);
        for (Check check : checks()) {
            check.question().ifPresent(question -> {
                QuestionCard card =
                        new QuestionCard(check, question, lab.scoring().rules(), bench, startsAt);
                questions.add(card);
                add(card);
            });
        }
        skip = new SkipControl(bench, TaskWords.plain(task.html()));
        if (lab.scoring().rules().allowsSkipping()) {
            add(skip);
        }
    }

    private List<Check> checks() {
        return task.checks().stream().flatMap(id -> lab.check(id).stream()).toList();
    }

    /// The predictions that it asks for.
    List<String> predictions() {
        return checks().stream()
                .filter(check -> check.question()
                        .filter(question -> question.isPrediction())
                        .isPresent())
                .map(Check::id)
                .toList();
    }

    boolean onlyAsks() {
        return checks().stream().allMatch(check -> check.question().isPresent());
    }

    /// There is something to do about it: a question waits for its answer, or a deed is seen to be open. How a step is
    /// done counts at its end, and nobody can do anything about that alone.
    boolean isDue(Telling telling) {
        return questions.stream().anyMatch(card -> card.waits(telling))
                || (telling.ticks()
                        && shown != null
                        && shown.verdicts().stream()
                                .anyMatch(verdict -> verdict.state() == Verdict.State.OPEN && isDeed(verdict)));
    }

    /// All that is open of it is decided by something that comes after what it asks for, as in "before it restarts".
    boolean isDecidedLater() {
        return shown != null
                && questions.isEmpty()
                && shown.verdicts().stream()
                        .filter(verdict -> verdict.state() == Verdict.State.OPEN)
                        .allMatch(verdict -> lab.check(verdict.checkId())
                                .filter(check -> check.tense() instanceof Tense.Before)
                                .isPresent());
    }

    private boolean isDeed(Verdict verdict) {
        return lab.check(verdict.checkId())
                .filter(check -> check.tense().isDeed() && !check.isAcceptance())
                .isPresent();
    }

    private boolean asks(Verdict verdict) {
        return lab.check(verdict.checkId()).flatMap(Check::question).isPresent();
    }

    void diagnose() {
        if (shown != null) {
            diagnosis.observe(shown.verdicts().stream().filter(this::isDeed).toList());
        }
    }

    /// It is its turn.
    void now(boolean isNow) {
        InSight.mark(this, isNow);
        diagnosis.showIf(isNow);
        if (isNow) {
            getElement().setAttribute("aria-current", "step");
        } else {
            getElement().removeAttribute("aria-current");
        }
    }

    /// Offers to skip it if it is the current task. An exam does not tell which action is open, and offers each.
    void offerSkip(Sheet sheet, Telling telling, boolean current) {
        if (!lab.scoring().rules().allowsSkipping()) {
            return;
        }
        List<Check> checks = checks();
        List<Check> open = checks.stream()
                .filter(check -> check.isSkippable() && (current || !telling.ticks()) && !bench.isReadOnly())
                .filter(check ->
                        sheet.open().contains(check.step()) && !sheet.skipped().contains(check.id()))
                .filter(check -> sheet.answer(check.id())
                        .map(answer -> !answer.isLocked())
                        .orElseGet(() -> hasState(sheet, check, Verdict.State.OPEN)))
                .toList();
        boolean skipped = !sheet.handedIn()
                && checks.stream()
                        .anyMatch(check -> check.question().isEmpty()
                                && sheet.skipped().contains(check.id())
                                && !hasState(sheet, check, Verdict.State.PASSED));
        skip.show(open, skipped);
    }

    private static boolean hasState(Sheet sheet, Check check, Verdict.State state) {
        return sheet.verdict(check.id())
                .filter(verdict -> verdict.state() == state)
                .isPresent();
    }

    /// Shows its results from a run of the acceptance tests, until its verdicts change.
    void showTests(List<TestResult> all) {
        List<TestResult> own = all.stream()
                .filter(test -> task.checks().contains(test.check()))
                .toList();
        if (own.isEmpty()) {
            return;
        }
        CheckState state = AcceptanceList.stateOf(own);
        tick.removeAll();
        tick.add(state.glyph());
        said.setText(state == CheckState.PASSED ? " (passed the last test)" : " (did not pass the last test)");
        seen.removeAll();
        AcceptanceList.describe(own).forEach(text -> seen.add(new Paragraph(text)));
        details.setOpen(state != CheckState.PASSED);
    }

    void show(Sheet sheet, Telling telling) {
        questions.forEach(card -> card.show(sheet, telling));
        List<Verdict> verdicts = sheet.verdicts().stream()
                .filter(verdict -> task.checks().contains(verdict.checkId()))
                .toList();
        List<String> passable =
                task.checks().stream().filter(sheet.passable()::contains).toList();
        Shown now = new Shown(verdicts, state(sheet, verdicts, telling), telling, passable);
        if (now.equals(shown)) {
            return;
        }
        shown = now;
        tick.removeAll();
        tick.add(now.state().glyph());
        said.setText(" (" + now.state().word().toLowerCase(Locale.ROOT) + ")");
        time.setText(telling.ticks() ? when(sheet, verdicts) : "");
        getElement().setAttribute("data-state", now.state().key());
        seen.removeAll();
        if (telling.ticks()) {
            verdicts.forEach(verdict -> tell(verdict, telling));
        } else {
            seen.add(new Paragraph("The result appears after you submit the lab."));
        }
        if (telling.seen() && verdicts.stream().anyMatch(this::isLost)) {
            details.setOpen(true);
        }
        passes.setVisible(!passable.isEmpty());
        passes.removeAll();
        if (!passable.isEmpty()) {
            NativeButton pass = new NativeButton("Award full points", click -> passable.forEach(bench::pass));
            pass.addClassNames("btn", "small");
            passes.add(
                    new Span("After a Faultline upgrade, this task can no longer be completed from the current state."),
                    pass);
        }
    }

    /// Where nothing is told yet, a task is done when its step is and no question of it waits for an answer.
    private CheckState state(Sheet sheet, List<Verdict> verdicts, Telling telling) {
        if (telling.ticks()) {
            return CheckState.of(verdicts);
        }
        boolean done = (onlyAsks() && lab.scoring().rules().allowsSkipping())
                || checks().stream().allMatch(check -> sheet.done().contains(check.step()));
        boolean answered = task.checks().stream()
                .flatMap(check -> sheet.answer(check).stream())
                .allMatch(answer -> answer.isGiven() || answer.isLocked());
        boolean skipped = task.checks().stream().anyMatch(sheet.skipped()::contains);
        return done && answered && !skipped ? CheckState.DONE : CheckState.OPEN;
    }

    private String when(Sheet sheet, List<Verdict> verdicts) {
        if (verdicts.stream().allMatch(sheet::isCarried)) {
            return ""; // its questions say that they are from an earlier try
        }
        Optional<String> decided =
                CheckState.decided(verdicts).map(at -> bench.hasClock() ? Moments.timeOfDay(at, startsAt) : "");
        if (verdicts.stream().anyMatch(Verdict::wasUndone)) {
            return "undone";
        }
        return decided.orElseGet(() -> switch (CheckState.of(verdicts)) {
            case NOT_GRADABLE -> "internal error";
            case NOT_MODELLED -> "not simulated";
            case PASSED, PARTLY, OPEN, DONE, FAILED, WAITING -> "";
        });
    }

    /// Lost for good by something that was done; what was said to a question is told at the question.
    private boolean isLost(Verdict verdict) {
        return verdict.state() == Verdict.State.FAILED && !asks(verdict);
    }

    /// What was seen comes first: it is the reason.
    private void tell(Verdict verdict, Telling telling) {
        if (verdict.seen().isEmpty()
                && lab.check(verdict.checkId()).filter(Check::isAcceptance).isPresent()) {
            seen.add(new Paragraph(new Span("Tested at submission. "), worth(verdict)));
            return;
        }
        Paragraph what = new Paragraph(CheckState.of(verdict.state()).sign(), new Span(" "), worth(verdict));
        if (!telling.seen()) {
            seen.add(what);
            return;
        }
        String nothing = isDeed(verdict) || asks(verdict)
                ? "Not done yet."
                : "Met so far. This is graded when the step is complete.";
        Paragraph reason = new Paragraph(verdict.seen().isEmpty() ? nothing : feedback(verdict));
        reason.addClassName("task-reason");
        seen.add(reason, what);
        Optional<String> why = lab.check(verdict.checkId())
                .map(check -> telling.why(check, verdict))
                .filter(words -> !words.isEmpty());
        why.ifPresent(words -> seen.add(new Paragraph(words)));
        if (!verdict.read().isEmpty()) {
            seen.add(new Paragraph(new ReadMore(verdict.read(), TaskWords.plain(task.html()))));
        }
    }

    /// Withholds the true answer while another try is left.
    private String feedback(Verdict verdict) {
        boolean withheld = verdict.state() == Verdict.State.OPEN
                && lab.check(verdict.checkId())
                        .filter(check -> !check.isPrediction() && check.failRevealsAnswer())
                        .isPresent();
        return withheld ? QuestionState.WRONG_ANSWER : verdict.seen();
    }

    private Span worth(Verdict verdict) {
        int possible = lab.check(verdict.checkId()).map(Check::points).orElse(verdict.points());
        Span worth = new Span(possible == 0 ? "No points" : verdict.points() + " of " + possible + " points");
        worth.addClassNames("num", "faint");
        return worth;
    }
}
