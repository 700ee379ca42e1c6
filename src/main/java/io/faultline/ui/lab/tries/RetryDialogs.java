package io.faultline.ui.lab.tries;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.notification.Notification;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Step;
import io.faultline.ui.course.Question;
import io.faultline.ui.lab.words.Moments;
import io.faultline.ui.shell.Later;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Purpose;
import io.faultline.workbench.model.RetryPoint;
import io.faultline.workbench.model.RetryRefusedException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/// Explains what a retry keeps and which try counts, and then starts it.
public final class RetryDialogs {
    private static final int MESSAGE_MILLIS = 10_000;

    private final Workbench workbench;
    private final Attempt attempt;

    private RetryDialogs(Workbench workbench, Attempt attempt) {
        this.workbench = workbench;
        this.attempt = attempt;
    }

    /// Returns nothing if the caller may not retry this attempt.
    public static Optional<RetryDialogs> of(Workbench workbench, Attempt attempt) {
        return workbench.canRetry(attempt.id()) ? Optional.of(new RetryDialogs(workbench, attempt)) : Optional.empty();
    }

    /// Returns whether the attempt can still be retried after it is submitted.
    boolean survivesSubmission() {
        return attempt.purpose() == Purpose.PRACTICE;
    }

    void retry(Step step) {
        open(
                "Retry “" + step.title() + "”?",
                "The environment returns to the start of this step. The tasks of this and later steps are open again.",
                "Retry step",
                new RetryPoint.StepStart(step.id()));
    }

    public void retry(SimTime time) {
        open(
                "Try again from " + Moments.timeOfDay(time, attempt.startsAt()) + "?",
                "The environment returns to this moment, without anything that happened after it.",
                "Try again",
                new RetryPoint.At(time));
    }

    public void reset() {
        open("Reset the sandbox?", "The environment returns to its initial state.", "Reset", new RetryPoint.Start());
    }

    /// Offers to return to where the first try was opened, after the commands that prepared it.
    public void startOver(RetryPoint.AfterLines start) {
        open(
                "Start the procedure over?",
                "The environment returns to the start of the procedure.",
                "Reset",
                workbench.storedTries(attempt.id()).first(),
                start);
    }

    private void open(String title, String effect, String action, RetryPoint point) {
        open(title, effect, action, attempt.id(), point);
    }

    private void open(String title, String effect, String action, AttemptId source, RetryPoint point) {
        var text = new Div(new Paragraph(effect));
        if (attempt.lab().isPresent()) {
            text.add(new Paragraph("Your answers, predictions and the hints that you used carry over."));
            text.add(new Paragraph(
                    attempt.purpose() == Purpose.PRACTICE
                            ? "The new try counts, even if it earns fewer points."
                            : "The new try counts for the assignment, even if it earns fewer points. It does not use "
                                    + "up an attempt. Your instructor can see all tries."));
        }
        text.add(new Paragraph("The current try becomes read-only, and you can compare the two. Console variables "
                + "are cleared, and the clock is paused."));
        UI ui = UI.getCurrent();
        new Question(title, text, "Cancel", action, () -> start(ui, source, point))
                .primary()
                .open();
    }

    private void start(UI ui, AttemptId source, RetryPoint point) {
        follow(ui, workbench.retry(source, point), retry -> ui.navigate("bench/" + retry), () -> {});
    }

    /// Opens a new try once it is stored, or says why it was refused.
    static void follow(UI ui, CompletableFuture<AttemptId> started, Consumer<AttemptId> open, Runnable onRefusal) {
        var result = started.<Runnable>handle((retry, failure) -> {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            if (cause instanceof RetryRefusedException refused) {
                return () -> {
                    showRefusal(String.valueOf(refused.getMessage()));
                    onRefusal.run();
                };
            }
            if (failure != null) {
                throw new CompletionException(cause);
            }
            return () -> open.accept(retry);
        });
        Later.show(ui, result, Runnable::run);
    }

    private static void showRefusal(String reason) {
        var message = new Div(reason);
        message.addClassNames("told", "error");
        message.getElement().setAttribute("role", "alert");
        var notification = new Notification(message);
        notification.setDuration(MESSAGE_MILLIS);
        notification.open();
    }
}
