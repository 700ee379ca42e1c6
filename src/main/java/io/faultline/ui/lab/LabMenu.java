package io.faultline.ui.lab;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.dialog.Dialog;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.AnchorTarget;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.grading.Score;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.ui.lab.inspector.LedgerTab;
import io.faultline.ui.lab.status.ResiliencePanel;
import io.faultline.ui.lab.status.StatusServices;
import io.faultline.ui.verdict.PurposeLabel;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.model.AttemptAccess;
import io.faultline.workbench.model.Purpose;
import io.faultline.workbench.view.Aid;
import io.faultline.workbench.view.LearnerView;
import java.util.ArrayList;
import java.util.List;

/// The items of the top bar's menu that concern the attempt, as it stands when the menu opens.
final class LabMenu {
    private final BenchFace bench;
    private final Attempt attempt;
    private final Workbench workbench;
    private final StatusServices status;
    private final LearnerView view;

    LabMenu(BenchFace bench, StatusServices status) {
        this.bench = bench;
        this.attempt = bench.attempt();
        this.workbench = status.workbench();
        this.status = status;
        this.view = attempt.view();
    }

    List<List<Component>> groups() {
        boolean paused = !attempt.isReadOnly() && attempt.access().state() == AttemptAccess.State.PAUSED;
        return paused ? List.of(status()) : List.of(status(), tools(), bench.clockMenuItems(), references());
    }

    private List<Component> status() {
        var title = new Paragraph(attempt.title());
        title.addClassName("menu-title");
        String kind = attempt.lab()
                .map(lab -> mode(lab) + " · " + PurposeLabel.of(attempt.purpose()))
                .orElse("Sandbox");
        return List.of(title, new Paragraph(kind + " · " + saving()));
    }

    private String mode(Lab lab) {
        boolean helped = lab.isIncident()
                && attempt.mode() != Mode.EXAM
                && !view.hintsRead().isEmpty();
        return helped ? "With help" : attempt.mode().shown();
    }

    private String saving() {
        if (bench.last().filter(glance -> glance.view().isSavingDelayed()).isPresent()) {
            return "Not saved yet";
        }
        return view.isSubmitted() ? "Submitted" : "Saved";
    }

    private List<Component> tools() {
        List<Component> items = new ArrayList<>();
        if (view.hasTasks() && !view.lab().isIncident()) {
            items.add(resultLink());
        }
        if (offersStatus()) {
            items.add(new NativeButton(
                    "What would it survive?",
                    _ -> bench.last().ifPresent(now -> ResiliencePanel.openDialog(bench, attempt, status, now))));
        }

        if (workbench.tries(attempt.id()).size() > 1) {
            items.add(new Anchor("/tries/" + attempt.id(), "Compare tries"));
        }
        return items;
    }

    /// A sandbox has the panel on its page, unless a runbook takes that place.
    private boolean offersStatus() {
        return bench instanceof OpenBench
                && !bench.layout().hasStatus()
                && view.allows(Aid.ADVICE)
                && view.allows(Aid.BEYOND_WINDOWS)
                && attempt.lab().filter(Lab::isIncident).isEmpty();
    }

    private Anchor resultLink() {
        // The grade of a submitted assignment can differ from these points; the result page has it.
        boolean graded = view.isSubmitted() && attempt.purpose() != Purpose.PRACTICE;
        var link = new Anchor("/result/" + attempt.id(), graded ? "Result" : resultLabel(view));
        link.addClassName("points");
        return link;
    }

    /// Returns the label of the link to the result, with the points if the mode shows them.
    static String resultLabel(LearnerView view) {
        String name = view.isSubmitted() ? "Result" : "Result so far";
        if (!view.allows(Aid.POINTS)
                || (!view.isSubmitted() && view.lab().checks().stream().allMatch(Check::isAcceptance))) {
            return name;
        }
        Score score = view.totals().score();
        return score.voided()
                ? name + ": no points, because a constraint was violated"
                : name + ": " + score.earned() + " of " + score.possible() + " points";
    }

    private List<Component> references() {
        List<Component> items = new ArrayList<>();
        // The notes follow the state of the environment, so they would give away the cause of an incident.
        if (bench instanceof BenchPage && bench.allows(Aid.EXPLANATIONS)) {
            items.add(new NativeButton("Simulation notes", _ -> openNotes()));
        }
        if (attempt.mode() != Mode.EXAM && workbench.restrictions().references().isEmpty()) {
            var glossary = new Anchor("/glossary", "Glossary", AnchorTarget.BLANK);
            glossary.setAriaLabel("Glossary (new tab)");
            items.add(glossary);
        }
        return items;
    }

    private void openNotes() {
        var notes = new LedgerTab(bench);
        bench.last().ifPresent(notes::show);
        notes.getElement().setAttribute("tabindex", "0");
        var dialog = new Dialog(notes);
        dialog.addClassName("simulation-notes");
        dialog.setHeaderTitle("Simulation notes");
        var close = new NativeButton("Close", _ -> dialog.close());
        close.addClassName("btn");
        dialog.getFooter().add(close);
        dialog.open();
    }
}
