package io.faultline.ui.lab.incident;

import com.vaadin.flow.component.HtmlComponent;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.dialog.Dialog;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.grading.AcceptanceReport;
import io.faultline.ui.shell.Later;
import io.faultline.ui.verdict.AcceptanceList;
import io.faultline.workbench.Attempt;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Runs the acceptance tests on a copy, and submits the incident if they pass. Closing it cancels the submission.
final class FixCheckDialog extends Dialog {
    private static final int TIMEOUT_SECONDS = 60;

    private final Div content = new Div();
    private final NativeButton back = new NativeButton("Cancel", _ -> close());
    private final Runnable submit;
    private final String consequence;

    /// Creates the dialog.
    ///
    /// @param consequence what submitting an unsolved incident means for the learner
    FixCheckDialog(Runnable submit, String consequence) {
        this.submit = submit;
        this.consequence = consequence;
        addClassName("fix-check");
        setHeaderTitle("Checking your fix…");
        setWidth("min(100%, 560px)");
        setCloseOnOutsideClick(false);
        var progress = new HtmlComponent("progress");
        progress.getElement().setAttribute("aria-label", "Checking");
        content.add(new Paragraph("Running the acceptance tests on a copy of the environment."), progress);
        content.getElement().setAttribute("role", "status").setAttribute("tabindex", "0");
        back.addClassName("btn");
        add(content);
        getFooter().add(back);
    }

    /// Opens the dialog and starts the check.
    ///
    /// @param consoleBusy a command could still change the result, so the learner has to confirm the submission
    void check(UI ui, Attempt attempt, boolean consoleBusy) {
        open();
        back.focus();
        var preview = attempt.previewAcceptance()
                .thenApply(Optional::of)
                .completeOnTimeout(Optional.empty(), TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .exceptionally(_ -> Optional.empty());
        Later.show(ui, preview, report -> {
            if (isOpened()) {
                content.removeAll();
                back.setText("Keep working");
                back.addClassName("primary");
                report.filter(AcceptanceReport::finished)
                        .ifPresentOrElse(
                                found -> show(
                                        found, consoleBusy, attempt.purpose().isGraded()),
                                this::showUnfinished);
            }
        });
    }

    private void showUnfinished() {
        setHeaderTitle("The check could not finish");
        content.add(new Paragraph("Nothing was submitted. Let running operations finish, and check again."));
    }

    private void show(AcceptanceReport report, boolean consoleBusy, boolean graded) {
        if (report.isFlawless() && !consoleBusy) {
            closeAndSubmit();
            return;
        }
        if (consoleBusy) {
            setHeaderTitle("A command is still running");
            content.add(
                    new Paragraph(
                            "Let it finish, and check again. Commands that have not run yet were not tested. Submitting discards them."));
        } else if (report.isSolved()) {
            setHeaderTitle("Resolved, but not cleaned up");
            content.add(new Paragraph("Remove what you left behind, or submit as is and lose some points."));
        } else {
            setHeaderTitle(report.violations().isEmpty() ? "Not resolved yet" : "A constraint was violated");
        }
        Div results = content;
        if (consoleBusy && !report.isSolved() && report.violations().isEmpty()) {
            results = new Div();
            content.add(new NativeDetails("Results if you submit now", results));
        }
        results.add(new Paragraph(AcceptanceList.summarize(report)));
        results.add(new Paragraph(
                "The tests look ahead: they run on a copy of the environment, at least an hour later and after its operations have finished."
                        + (consoleBusy || report.operationRunning()
                                ? " The status panel still shows the present."
                                : "")));
        if (!report.violations().isEmpty()) {
            content.add(new Paragraph(
                    graded
                            ? "A violation cannot be undone, so this incident can no longer count as solved. You can still finish the repair, or submit it as is."
                            : "To solve this incident, select Undo until you are back before the violation."));
        }
        results.add(new AcceptanceList(report));
        if (!report.isSolved()) {
            var note = new Paragraph("Submitting ends the incident. " + consequence);
            note.addClassNames("s", "dim");
            content.add(note);
        }
        var asIs = new NativeButton("Submit as is", _ -> closeAndSubmit());
        asIs.addClassName("btn");
        getFooter().addComponentAsFirst(asIs);
    }

    private void closeAndSubmit() {
        close();
        submit.run();
    }
}
