package io.faultline.ui.lab.tries;

import com.vaadin.flow.component.html.NativeButton;
import io.faultline.grading.Sheet;
import io.faultline.lab.Lab;
import io.faultline.lab.Step;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.Pane;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Offers to retry the step that is shown, once it has started and if it has a task besides questions.
public final class RetryStepButton extends NativeButton implements Pane {
    private final Lab lab;
    private final RetryDialogs dialogs;
    private @Nullable Step step;
    private Optional<Sheet> sheet = Optional.empty();

    public RetryStepButton(Lab lab, RetryDialogs dialogs) {
        super("Retry this step");
        this.lab = lab;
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
        sheet = glance.view().sheet();
        update();
    }

    private void update() {
        Step shown = step;
        setVisible(shown != null
                && lab.checksOf(shown).stream().anyMatch(check -> check.tense().isDeed())
                && sheet.filter(now ->
                                now.open().contains(shown.id()) || now.done().contains(shown.id()))
                        .filter(now -> !now.handedIn() || dialogs.survivesSubmission())
                        .isPresent());
    }
}
