package io.faultline.ui.lab.text;

import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import io.faultline.grading.Sheet;
import io.faultline.grading.Verdict;
import io.faultline.lab.Lab;
import io.faultline.lab.Step;
import io.faultline.ui.fabric.Glyph;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.lab.pane.TabKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/// The steps of a lab: done ones with a tick, or a cross if a task failed, the shown one with its name, the others by
/// their numbers.
final class StepTabs extends Div {
    private final List<Tab> tabs = new ArrayList<>();

    StepTabs(List<Step> steps, IntConsumer turn) {
        addClassName("step-tabs");
        getElement().setAttribute("role", "tablist");
        getElement().setAttribute("aria-label", "Steps");
        for (int i = 0; i < steps.size(); i++) {
            int index = i;
            Tab tab = new Tab(i, steps.get(i));
            tab.addClickListener(click -> turn.accept(index));
            tabs.add(tab);
            add(tab);
        }
        TabKeys.on(this);
    }

    static String id(int index) {
        return "step-" + (index + 1);
    }

    void choose(int index) {
        for (int i = 0; i < tabs.size(); i++) {
            tabs.get(i).getElement().setAttribute("aria-selected", Boolean.toString(i == index));
            tabs.get(i).getElement().setAttribute("tabindex", i == index ? "0" : "-1");
        }
    }

    void show(Lab lab, Sheet sheet) {
        for (int i = 0; i < tabs.size(); i++) {
            Step step = lab.steps().get(i);
            boolean done = sheet.done().contains(step.id());
            tabs.get(i).show(step.title(), done, done && hasFailedTask(lab, step, sheet));
        }
    }

    private static boolean hasFailedTask(Lab lab, Step step, Sheet sheet) {
        return lab.checksOf(step).stream()
                .flatMap(check -> sheet.verdict(check.id()).stream())
                .anyMatch(verdict -> verdict.state() == Verdict.State.FAILED);
    }

    private static final class Tab extends NativeButton {
        private final Span number;
        private final Glyph tick = new Glyph(Mark.DONE);
        private final Glyph cross = new Glyph(Mark.DOWN);
        private final Span name = new Span();

        Tab(int index, Step step) {
            number = new Span(Integer.toString(index + 1));
            number.addClassName("num");
            name.addClassName("step-name");
            setId(id(index));
            getElement().setAttribute("role", "tab");
            add(tick, cross, number, new Text(" "), name); // as in the accessible name
            show(step.title(), false, false);
        }

        void show(String title, boolean done, boolean failed) {
            if (!title.equals(name.getText())) {
                name.setText(title);
                getElement().setAttribute("title", title);
            }
            setClassName("failed", failed);
            tick.setVisible(done && !failed);
            cross.setVisible(failed);
            number.setVisible(!done);
            setAriaLabel(number.getText() + " " + title + (done ? ", complete" : "")
                    + (failed ? ", with failed tasks" : ""));
        }
    }
}
