package io.faultline.ui.lab;

import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.grading.HealthResult;
import io.faultline.lab.Mode;
import io.faultline.ui.course.Question;
import io.faultline.ui.shell.Later;
import io.faultline.ui.verdict.HealthRule;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.view.Aid;
import io.faultline.workbench.view.LearnerView;
import java.util.concurrent.TimeUnit;

/// Hands the lab in, after having said what is still open.
final class HandIn extends NativeButton {
    /// A preview that is slow or fails must not keep the learner from submitting.
    private static final int PREVIEW_SECONDS = 10;

    private final Attempt attempt;

    private boolean commandsQueued;
    private boolean checking;

    HandIn(Attempt attempt) {
        this.attempt = attempt;
        setText("Submit");
        addClassName("btn");
        addClickListener(click -> checkAndAsk());
    }

    void show(boolean commandsQueued) {
        this.commandsQueued = commandsQueued;
        setClassName("primary", attempt.view().areAllStepsDone());
    }

    private void checkAndAsk() {
        if (!HealthRule.appliesTo(attempt.view().lab()) || !attempt.view().allows(Aid.POINTS)) {
            ask(HealthResult.NONE);
        } else if (!checking) {
            var preview = attempt.previewHealth()
                    .copy()
                    .orTimeout(PREVIEW_SECONDS, TimeUnit.SECONDS)
                    .exceptionally(_ -> HealthResult.NOT_CHECKED);
            setChecking(true);
            Later.show(getUI().orElseThrow(), preview, health -> {
                setChecking(false);
                if (isAttached()) {
                    ask(health);
                }
            });
        }
    }

    /// The button stays enabled, so that it keeps the focus.
    private void setChecking(boolean running) {
        checking = running;
        setText(running ? "Checking…" : "Submit");
    }

    private void ask(HealthResult health) {
        LearnerView view = attempt.view();
        if (view.hasTasks() && !view.isSubmitted()) {
            var summary = new SubmitSummary(view, health, commandsQueued);
            summary.add(new Paragraph("You cannot change the attempt after you submit it. You will get a receipt"
                    + (view.allows(Aid.POINTS) || attempt.showsResultWhenSubmitted()
                            ? " and can view your result."
                            : ". Your score is hidden until your instructor releases the grades.")));
            String action = attempt.mode() == Mode.EXAM ? "Submit exam" : "Submit lab";
            new Question("Submit this attempt?", summary, "Keep working", action, this::handIn)
                    .primary()
                    .open();
        }
    }

    private void handIn() {
        getUI().ifPresent(ui -> Later.show(ui, attempt.handIn(), receipt -> ui.navigate("result/" + attempt.id())));
    }
}
