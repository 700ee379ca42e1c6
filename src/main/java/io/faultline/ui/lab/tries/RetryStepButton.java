package io.faultline.ui.lab.tries;

import com.vaadin.flow.component.html.NativeButton;
import io.faultline.lab.Step;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.Pane;
import io.faultline.workbench.view.CheckView;
import io.faultline.workbench.view.LearnerView;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Offers to retry the step that is shown, once it has started and if it has a task besides questions.
/// An attempt without a command or a result has nothing to retry.
public final class RetryStepButton extends NativeButton implements Pane {
    private final Bench bench;
    private final RetryDialogs dialogs;
    private @Nullable Step step;
    private boolean hasCommands;

    public RetryStepButton(Bench bench, RetryDialogs dialogs) {
        super("Retry this step");
        this.bench = bench;
        this.dialogs = dialogs;
        addClassNames("btn", "small", "retry-step");
        setVisible(false);
        addClickListener(_ -> Optional.ofNullable(step).ifPresent(dialogs::retry));
    }

    public RetryStepButton forStep(Step shown) {
        step = shown;
        update();
        return this;
    }

    @Override
    public void show(Glance glance) {
        hasCommands = !glance.given().isEmpty();
        update();
    }

    private void update() {
        Step shown = step;
        LearnerView view = bench.view();
        setVisible(shown != null
                && (hasCommands || !view.checks().stream().allMatch(CheckView::isUndecided))
                && view.lab().checksOf(shown).stream()
                        .anyMatch(check -> check.tense().isDeed())
                && (view.step(shown.id()).open() || view.step(shown.id()).done())
                && (!view.isSubmitted() || dialogs.survivesSubmission()));
    }
}
