package io.faultline.ui.course.exam;

import com.vaadin.flow.component.HasText;
import com.vaadin.flow.component.checkbox.Checkbox;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeTableCell;
import com.vaadin.flow.component.html.NativeTableHeaderCell;
import com.vaadin.flow.component.html.NativeTableRow;
import com.vaadin.flow.component.html.Span;
import io.faultline.course.exams.ExamStatus;
import io.faultline.ui.course.GivenWords;
import io.faultline.ui.shell.LocalTimes;
import java.util.function.Consumer;

/// One learner in the supervision table.
final class LearnerRow extends NativeTableRow {

    private final Checkbox selected = new Checkbox();
    private final Span name = new Span();
    private final NativeTableCell status = new NativeTableCell();
    private final NativeTableCell remaining = new NativeTableCell();
    private final NativeTableCell extra = new NativeTableCell();
    private final NativeButton pause = new NativeButton();
    private boolean paused;

    /// @param setPaused receives whether to pause or to resume
    LearnerRow(boolean selectable, boolean supervises, Consumer<Boolean> setPaused) {
        var heading = new NativeTableHeaderCell(selectable ? selected : name);
        heading.getElement().setAttribute("scope", "row");
        add(heading, status, remaining, extra);
        if (supervises) {
            pause.addClassNames("btn", "small");
            pause.addClickListener(_ -> setPaused.accept(!paused));
            add(new NativeTableCell(pause));
        }
    }

    void show(ExamStatus.Learner learner, boolean examPaused) {
        String who = learner.person().name();
        paused = learner.paused();
        if (!who.equals(name.getText())) {
            name.setText(who);
            selected.setLabel(who);
        }
        String progress = switch (learner.progress()) {
            case NOT_STARTED -> paused ? "Not started, paused" : "Not started";
            case IN_PROGRESS -> paused || examPaused ? "Paused" : "In progress";
            case TIME_UP -> "Time is up";
            case SUBMITTED -> paused ? "Submitted, paused" : "Submitted";
        };
        String makeUp = learner.makeUpCloses()
                .map(closes -> ", make-up until " + LocalTimes.ofBrowser().inFull(closes))
                .orElse("");
        update(status, progress + makeUp);
        boolean working = learner.progress() == ExamStatus.Progress.IN_PROGRESS;
        update(remaining, learner.remaining().map(GivenWords::exactTime).orElse(working ? "No limit" : ""));
        update(extra, learner.extraPercent() == 0 ? "" : "+" + learner.extraPercent() + "%");
        update(pause, paused ? "Resume" : "Pause");
        pause.setAriaLabel(pause.getText() + " the exam for " + who);
    }

    private static void update(HasText cell, String text) {
        if (!text.equals(cell.getText())) {
            cell.setText(text);
        }
    }

    boolean isSelected() {
        return selected.getValue();
    }

    void deselect() {
        selected.setValue(false);
    }
}
