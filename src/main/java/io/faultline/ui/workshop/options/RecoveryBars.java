package io.faultline.ui.workshop.options;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.result.RequirementSummary;
import io.faultline.planning.result.verdict.RecoveryFigure;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.ui.advisor.element.Pieces;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Stream;

/// Draws the RPO and the RTO of a requirement against their targets.
final class RecoveryBars extends Div {

    /// What the figures rest on. Each has its own fill, which the legend explains.
    enum Basis {
        SIMULATED("Worst case", "is-simulated"),
        CALCULATED("Not simulated", "is-calculated"),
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

    RecoveryBars(RequirementSummary result) {
        addClassName("recovery-bars");
        // If it fails for another reason, times within the targets must not look like a success.
        boolean refuted = result.state() == VerdictState.NOT_MET
                && Stream.concat(result.rpo().stream(), result.rto().stream()).noneMatch(RecoveryFigure::isMissed);
        Basis basis = refuted
                ? Basis.MISSED
                : result.state() == VerdictState.UNKNOWN
                        ? Basis.UNKNOWN
                        : result.verdicts().getFirst().isSimulated() ? Basis.SIMULATED : Basis.CALCULATED;
        result.rpo().ifPresent(figure -> addBar("RPO", figure, basis));
        result.rto().ifPresent(figure -> addBar("RTO", figure, basis));
        result.verdicts()
                .getFirst()
                .restoreTest()
                .ifPresent(test -> add(
                        Pieces.span("dim", "RTO"),
                        Pieces.span("recovery-value", "Not measured"),
                        Pieces.span(
                                "recovery-untargeted faint",
                                result.state() == VerdictState.MET_IF
                                        ? "Met if " + test.clause()
                                        : "Needs a test restore")));
    }

    Set<Basis> bases() {
        return bases;
    }

    private void addBar(String name, RecoveryFigure figure, Basis usual) {
        Basis basis = figure.isMissed() && usual != Basis.UNKNOWN ? Basis.MISSED : usual;
        add(
                Pieces.span("dim", name),
                Pieces.span(basis == Basis.MISSED ? "recovery-value down" : "recovery-value", figure.text()));
        if (figure.target().isEmpty()) {
            add(Pieces.span("recovery-untargeted faint", basis.title + ", no target"));
            return;
        }
        long value = figure.value().toMillis();
        long target = Math.max(1, figure.target().orElseThrow().toMillis());
        long scale = Math.max(value, target);
        Div bar = Pieces.div("recovery-bar " + basis.className);
        bar.getStyle().set("--value", 100 * value / scale + "%").set("--target", 100 * target / scale + "%");
        bar.getElement().setAttribute("role", "img").setAttribute("aria-label", basis.title + ". Target:");
        add(bar, Pieces.span("faint", figure.targetText()));
        bases.add(basis);
    }
}
