package io.faultline.ui.lab.text;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Nav;
import com.vaadin.flow.component.html.Span;
import io.faultline.grading.task.TaskList.StepState;
import io.faultline.lab.Lab;
import io.faultline.lab.Step;
import io.faultline.ui.verdict.CheckState;
import io.faultline.workbench.view.LearnerView;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/// The steps before the one that is shown, as rows that reopen them. Several fold into one row.
final class StepList extends Nav {
    private final IntConsumer turnTo;
    private List<Row> rows = List.of();
    private boolean all;

    private record Row(int index, String id, String title, StepState state) {}

    StepList(IntConsumer turnTo) {
        this.turnTo = turnTo;
        addClassName("step-list");
        setAriaLabel("Steps");
        setVisible(false);
    }

    /// Returns "Step 2: Drain the node".
    static String title(Lab lab, Step step) {
        int number = lab.steps().stream().map(Step::id).toList().indexOf(step.id()) + 1;
        return step.hidden() || lab.steps().size() == 1 ? step.title() : "Step " + number + ": " + step.title();
    }

    /// Updates the rows.
    ///
    /// @param listsAll whether to list every step, for somebody who only reads
    void show(LearnerView view, int shown, boolean listsAll) {
        Lab lab = view.lab();
        all = listsAll && lab.steps().size() > 1;
        List<Row> now = IntStream.range(0, all ? lab.steps().size() : shown)
                .mapToObj(i -> new Row(
                        i,
                        lab.steps().get(i).id(),
                        title(lab, lab.steps().get(i)),
                        view.step(lab.steps().get(i).id()).state()))
                .toList();
        if (now.equals(rows)) {
            return;
        }
        rows = now;
        removeAll();
        setVisible(!rows.isEmpty());
        if (rows.size() == 1) {
            add(button(rows.getFirst()));
        } else if (rows.size() > 1) {
            addFolded();
        }
    }

    private void addFolded() {
        String title = all ? "All steps" : "Steps 1 " + (rows.size() == 2 ? "and " : "to ") + rows.size();
        StepState least =
                rows.stream().map(Row::state).min(Comparator.naturalOrder()).orElseThrow();
        // One failed task must not mark all steps as failed; its own row has the cross.
        NativeButton fold = button(title, least, CheckState.PARTLY);
        Div unfolded = new Div();
        fold.addClassName("step-fold");
        fold.getElement().setAttribute("aria-expanded", "false");
        fold.addClickListener(_ -> {
            boolean expand = unfolded.getComponentCount() == 0;
            fold.getElement().setAttribute("aria-expanded", Boolean.toString(expand));
            unfolded.removeAll();
            if (expand) {
                rows.forEach(row -> unfolded.add(button(row)));
            }
        });
        add(fold, unfolded);
    }

    private NativeButton button(Row row) {
        NativeButton button = button(row.title(), row.state(), CheckState.FAILED);
        button.getElement().setAttribute("data-step", row.id());
        button.addClickListener(_ -> turnTo.accept(row.index()));
        return button;
    }

    private static NativeButton button(String title, StepState state, CheckState ifFailed) {
        Span words = new Span(title);
        words.addClassName("task-words");
        NativeButton button = new NativeButton();
        button.addClassName("text-row");
        CheckState mark = switch (state) {
            case OPEN, SKIPPED -> CheckState.OPEN;
            case FAILED -> ifFailed;
            case COMPLETE -> CheckState.PASSED;
        };
        button.add(mark.glyph(), words);
        String spoken = switch (state) {
            case OPEN -> "not completed";
            case SKIPPED -> "with skipped tasks";
            case FAILED -> "with failed tasks";
            case COMPLETE -> "complete";
        };
        button.setAriaLabel(title + ", " + spoken);
        return button;
    }
}
