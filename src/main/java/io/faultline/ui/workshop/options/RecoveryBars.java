package io.faultline.ui.workshop.options;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.result.diagram.FailureFigures;
import io.faultline.planning.result.diagram.FailureFigures.Figure;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.element.TargetBar;
import io.faultline.ui.workshop.Controls;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/// Draws the data loss and the downtime of a failure against their targets. Their names are links, which outlive
/// updates.
final class RecoveryBars extends Div {

    /// What a part of a bar rests on. Each has its own fill, which the legend explains.
    enum Basis {
        SIMULATED("Simulated", "is-simulated"),
        CALCULATED("Worst case", "is-calculated"),
        UNKNOWN("Provisional", "is-provisional"),
        MISSED("Not met", "is-missed");

        private final String title;
        private final String className;

        Basis(String title, String className) {
            this.title = title;
            this.className = className;
        }

        Span legend() {
            return Pieces.span("recovery-key " + className, title);
        }
    }

    private final Set<Basis> bases = EnumSet.noneOf(Basis.class);
    private final Div rpo = Pieces.div("flow-slot");
    private final Div rto = Pieces.div("flow-slot");

    RecoveryBars(Runnable openWhatIf) {
        addClassName("recovery-bars");
        NativeButton rpoLink = Controls.link("RPO", openWhatIf);
        NativeButton rtoLink = Controls.link("RTO", openWhatIf);
        rpoLink.setTitle("Data loss");
        rtoLink.setTitle("Downtime");
        add(rpoLink, rpo, rtoLink, rto);
    }

    /// Shows the figures, and returns the kinds of bars that they needed.
    ///
    /// @param simulated whether their results are simulated
    Set<Basis> show(FailureFigures figures, boolean simulated) {
        bases.clear();
        showRow(rpo, figures.dataLoss(), verdict(figures, figures.dataLoss()), simulated);
        showRow(rto, figures.downtime(), verdict(figures, figures.downtime()), simulated);
        return Set.copyOf(bases);
    }

    /// Returns the fill of the whole bar if the verdict decides it.
    private static Optional<Basis> verdict(FailureFigures figures, Figure figure) {
        if (figures.state().equals(Optional.of(VerdictState.UNKNOWN))) {
            return Optional.of(Basis.UNKNOWN);
        }
        // If it fails for another reason, times within the targets must not look like a success.
        boolean refuted = figures.isMissed()
                && !figures.dataLoss().isMissed()
                && !figures.downtime().isMissed();
        return refuted || figure.isMissed() ? Optional.of(Basis.MISSED) : Optional.empty();
    }

    private void showRow(Div row, Figure figure, Optional<Basis> verdict, boolean simulated) {
        row.removeAll();
        boolean missed = verdict.equals(Optional.of(Basis.MISSED));
        row.add(Pieces.span(missed ? "recovery-value down" : "recovery-value", figure.text()));
        if (figure.target().isEmpty() || figure.longest().isEmpty()) {
            String target = (figure.target().isPresent() ? "Target: " : "") + figure.targetText();
            String note = figure.note().isEmpty() ? target : figure.note();
            row.add(Pieces.div(
                    "recovery-untargeted faint",
                    new Span(note),
                    new Span(figure.note().isEmpty() || figure.target().isPresent() ? "" : target)));
            return;
        }
        Div track = Pieces.div("recovery-track", Pieces.span("faint", figure.note()), bar(figure, verdict, simulated));
        track.setClassName("has-note", !figure.note().isEmpty());
        row.add(track, Pieces.span("faint", figure.targetText()));
    }

    private TargetBar bar(Figure figure, Optional<Basis> verdict, boolean simulated) {
        Duration target = figure.target().orElseThrow();
        Duration longest = figure.longest().orElseThrow();
        var bar = new TargetBar(longest.compareTo(target) > 0 ? longest : target);
        Optional<Duration> measured = figure.result().filter(_ -> simulated && verdict.isEmpty());
        measured.ifPresent(time -> addSegment(bar, time, Basis.SIMULATED));
        Basis rest = verdict.orElse(Basis.CALCULATED);
        if (measured.isEmpty() || !figure.note().isEmpty()) {
            addSegment(bar, longest.minus(measured.orElse(Duration.ZERO)), rest);
        }
        bar.setTarget(target);
        bar.getElement()
                .setAttribute("role", "img")
                .setAttribute("aria-label", (measured.isPresent() ? Basis.SIMULATED : rest).title + ". Target:");
        return bar;
    }

    private void addSegment(TargetBar bar, Duration length, Basis basis) {
        bar.addSegment(length, basis.className);
        bases.add(basis);
    }
}
