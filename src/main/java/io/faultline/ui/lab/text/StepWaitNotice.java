package io.faultline.ui.lab.text;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.grading.Sheet;
import io.faultline.grading.Verdict;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.lab.Step;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.verdict.Telling;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Says what a step that has not opened is waiting for, and offers to skip the open actions before it.
@NullMarked
final class StepWaitNotice extends Div {
    private final Step step;
    private final Lab lab;
    private final Bench bench;
    private String text = "";
    private List<Check> skippable = List.of();
    private boolean workIsLost;

    StepWaitNotice(Step step, Lab lab, Bench bench) {
        this.step = step;
        this.lab = lab;
        this.bench = bench;
        addClassNames("told", "ours", "step-wait");
        setVisible(false);
    }

    /// Returns whether the step is known not to be reached, so that its commands would earn nothing.
    boolean isWorkLost() {
        return workIsLost;
    }

    /// Updates the notice.
    ///
    /// @param blocking the open steps that this one waits for, directly or through others
    void show(List<Step> blocking, Sheet sheet, Telling telling) {
        boolean skips = lab.scoring().rules().allowsSkipping() && !sheet.handedIn();
        // An exam's sheet shows every action as open.
        List<Check> actions = blocking.stream()
                .flatMap(earlier -> lab.checksOf(earlier).stream())
                .filter(check ->
                        skips && check.isSkippable() && check.question().isEmpty())
                .filter(check -> !sheet.skipped().contains(check.id()) && isOpen(check, sheet))
                .toList();
        boolean next = blocking.stream().map(Step::id).allMatch(step.needs()::contains);
        workIsLost = telling.ticks() && !actions.isEmpty() && step.countsFrom().isEmpty();
        String now = blocking.isEmpty() || sheet.handedIn() ? "" : describe(blocking, next, actions, telling);
        List<Check> offered = next && !bench.isReadOnly() ? actions : List.of();
        if (!now.equals(text) || !offered.equals(skippable)) {
            text = now;
            skippable = offered;
            render();
        }
    }

    private static boolean isOpen(Check check, Sheet sheet) {
        return sheet.verdict(check.id())
                .filter(verdict -> verdict.state() == Verdict.State.OPEN)
                .isPresent();
    }

    private String describe(List<Step> blocking, boolean next, List<Check> actions, Telling telling) {
        String steps = quoted(blocking.stream().map(Step::title));
        String complete = " This step is complete only after you finish " + steps + ".";
        if (!lab.scoring().rules().creditsEarlyWork()) {
            return "You can read ahead. These tasks are marked complete only after you finish " + steps + ".";
        }
        if (step.countsFrom().isPresent()) {
            return "You can do these tasks at any time after you reach "
                    + quoted(step.countsFrom().flatMap(lab::step).map(Step::title).stream()) + "." + complete;
        }
        if (!lab.scoring().rules().allowsSkipping()) {
            return "You can enter predictions and work one step ahead; work further ahead may not count." + complete;
        }
        if (next && actions.isEmpty()) {
            return "Answer or skip the questions in " + steps + " to open this step.";
        }
        String open = next && telling.ticks()
                ? quoted(actions.stream().map(check -> lab.taskText(check).replaceFirst("\\.$", "")))
                : "the tasks of " + steps + (next ? "" : " and of the steps in between");
        return "This step has not started, so work on it may not count. First finish or skip " + open + ".";
    }

    private static String quoted(Stream<String> names) {
        return names.distinct().collect(Collectors.joining("” and “", "“", "”"));
    }

    private void render() {
        removeAll();
        setVisible(!text.isEmpty());
        add(new Paragraph(text));
        if (!skippable.isEmpty()) {
            var skip = new NativeButton("Skip open tasks and start this step", _ -> {
                getElement().executeJs("this.closest('article').focus({preventScroll: true})");
                skippable.forEach(check -> bench.skip(check.id()));
            });
            skip.addClassNames("btn", "small");
            add(skip);
        }
    }
}
