package io.faultline.ui.lab.incident;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import io.faultline.ui.course.Question;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.Pane;
import io.faultline.ui.shell.Later;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.model.BenchView;
import java.util.ArrayList;
import java.util.List;

/// The buttons that end an incident, or the link to its debrief.
public final class IncidentActions extends Div implements Pane {
    private final Attempt attempt;
    private final List<NativeButton> buttons = new ArrayList<>();
    private final Anchor result;
    private final Span submitting = new Span();
    private boolean consoleBusy;

    public IncidentActions(Attempt attempt) {
        this.attempt = attempt;
        addClassName("incident-actions");
        submitting.getElement().setAttribute("role", "status");
        result = new Anchor(
                "/result/" + attempt.id(), attempt.showsResultWhenSubmitted() ? "View debrief" : "View receipt");
        result.addClassNames("btn", "primary");
        result.setVisible(attempt.isReadOnly());
        add(submitting, result);
        if (attempt.isReadOnly()) {
            return;
        }
        if (attempt.canPreviewAcceptance()) {
            addButton("Show solution", this::confirmGivingUp);
            addButton(
                    "Check my fix",
                    () -> new FixCheckDialog(this::submit, consequence())
                            .check(getUI().orElseThrow(), attempt, consoleBusy));
        } else {
            addButton("Submit", this::confirmSubmission);
        }
        buttons.getLast().addClassName("primary");
    }

    private void addButton(String label, Runnable action) {
        var button = new NativeButton(label, _ -> action.run());
        button.addClassName("btn");
        button.setVisible(attempt.handedIn().isEmpty());
        buttons.add(button);
        add(button);
    }

    @Override
    public void show(Glance glance) {
        BenchView view = glance.view();
        boolean submitted = attempt.view().isSubmitted();
        consoleBusy = view.notices().stream().anyMatch(notice -> notice.kind().isAboutPrompt());
        buttons.forEach(button -> button.setVisible(!submitted && !view.isReplaced()));
        result.setVisible(submitted || attempt.isReadOnly());
    }

    private String consequence() {
        return !attempt.purpose().isGraded()
                ? "An unresolved incident does not count toward your progress, but you can solve its cause in a later one."
                : "This attempt is graded as it is now: it earns 0 points unless all acceptance tests pass, and damage and violations cost points.";
    }

    private void confirmGivingUp() {
        new Question(
                        "Give up and show the solution?",
                        "This ends the incident, and you cannot continue it. " + consequence(),
                        "Keep working",
                        "Give up and show solution",
                        this::submit)
                .open();
    }

    private void confirmSubmission() {
        String text =
                "The acceptance tests and the check for damage run when you submit. You cannot make changes afterward."
                        + (consoleBusy
                                ? " A command is still running in the console; commands after it will not run."
                                : "");
        new Question("Submit this incident?", text, "Keep working", "Submit incident", this::submit)
                .primary()
                .open();
    }

    private void submit() {
        getUI().ifPresent(ui -> {
            var receipt = attempt.handIn();
            setSubmitting(true);
            Later.show(ui, receipt.handle((_, _) -> false), this::setSubmitting);
            Later.show(ui, receipt, _ -> {
                if (isAttached()) {
                    ui.navigate("result/" + attempt.id());
                }
            });
        });
    }

    private void setSubmitting(boolean running) {
        submitting.setText(running ? "Submitting…" : "");
        buttons.forEach(button -> button.setEnabled(!running));
    }
}
