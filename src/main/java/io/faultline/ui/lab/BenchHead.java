package io.faultline.ui.lab;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import io.faultline.grading.task.TaskList;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.Pane;
import io.faultline.ui.lab.pane.TitleBar;
import io.faultline.units.Plural;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.model.Notice;
import io.faultline.workbench.view.LearnerView;
import java.util.Optional;

/// The title and progress of a lab or sandbox in the top bar, and the button that ends it.
final class BenchHead extends TitleBar implements Pane {
    private final Attempt attempt;
    private final Optional<HandIn> handIn;
    private final Div act = new Div();
    private final Span progress = new Span();
    private final Anchor result;

    BenchHead(Attempt attempt) {
        super(attempt, attempt.title().isBlank() ? "Sandbox" : attempt.title()); // a blueprint needs no title
        this.attempt = attempt;
        this.handIn = attempt.isReadOnly() ? Optional.empty() : attempt.lab().map(_ -> new HandIn(attempt));
        progress.addClassName("lab-progress");
        result = new Anchor("/result/" + attempt.id(), "View result");
        result.addClassNames("btn", "primary");
        result.setVisible(false);
        add(progress);
        act.add(result);
        handIn.ifPresent(act::add);
    }

    /// Returns Submit, or the link to the result.
    Component act() {
        return act;
    }

    @Override
    public void show(Glance glance) {
        var view = glance.view();
        showSaving(view);
        LearnerView tasks = attempt.view();
        if (tasks.hasTasks()) {
            result.setVisible(tasks.isSubmitted());
            handIn.ifPresent(button -> {
                button.setVisible(!tasks.isSubmitted() && !view.isReplaced());
                button.show(view.notices().stream().anyMatch(notice -> notice.kind() == Notice.Kind.QUEUED));
            });
            showProgress(tasks);
        }
    }

    private void showProgress(LearnerView tasks) {
        TaskList.Count now = tasks.progress();
        boolean measured = now.total() > 0;
        progress.setClassName("measured", measured);
        if (measured) {
            progress.getStyle().set("--share", 100 * now.finished() / now.total() + "%");
        }
        String text = measured
                ? now.finished() + " of " + Plural.of(now.total(), now.ofSteps() ? "step" : "task")
                : tasks.isSubmitted() ? "Submitted" : "Graded at submission";
        if (!text.equals(progress.getText())) {
            progress.setText(text);
        }
    }
}
