package io.faultline.ui.result;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.AnchorTarget;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.NativeTableCell;
import com.vaadin.flow.component.html.NativeTableHeaderCell;
import com.vaadin.flow.component.html.NativeTableRow;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import io.faultline.advisor.Scenario;
import io.faultline.fabric.state.FabricState;
import io.faultline.planning.workshop.link.Asking;
import io.faultline.planning.workshop.link.ScenarioLink;
import io.faultline.source.ProblemException;
import io.faultline.ui.shell.Later;
import io.faultline.workbench.ReferenceDesigns.Reference;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Shows the reference design of a build lab beside the submitted one, or why it is not shown.
final class ReferenceDesignSection extends Section {

    private static final Logger LOG = LoggerFactory.getLogger(ReferenceDesignSection.class);

    private final Paragraph note = new Paragraph();

    private ReferenceDesignSection(String text) {
        addClassName("reference-design");
        note.setText(text);
        add(new H2("Reference design"), note);
    }

    /// Creates the section, if the attempt has one.
    ///
    /// @param own whether the viewer is the learner
    static Optional<ReferenceDesignSection> of(UI ui, Reference reference, FabricState submitted, boolean own) {
        return switch (reference) {
            case Reference.None _ -> Optional.empty();
            case Reference.Withheld(String reason) -> Optional.of(new ReferenceDesignSection(reason));
            case Reference.OtherRevision _ ->
                Optional.of(new ReferenceDesignSection(
                        "It is not available, because the lab has changed since this attempt."));
            case Reference.Available(var state, var scenario) -> {
                var section = new ReferenceDesignSection("Calculating…");
                scenario.ifPresent(section::offerAdvisor);
                Later.show(
                        ui,
                        orEmpty(state),
                        found -> found.ifPresentOrElse(
                                design -> section.show(DesignComparison.of(submitted, design), own),
                                () -> section.note.setText(
                                        "It could not be calculated. Reload the page to try again.")));
                yield Optional.of(section);
            }
        };
    }

    private void offerAdvisor(String file) {
        try {
            String link = ScenarioLink.of(Scenario.of("scenario.yaml", file));
            add(new Paragraph(new Anchor(
                    "/advisor?s=" + link + Asking.labParameter(true),
                    "Open this customer in the Advisor",
                    AnchorTarget.BLANK)));
        } catch (ProblemException invalid) {
            add(new Paragraph("The Advisor cannot open this customer. "
                    + invalid.problems().getFirst().message()));
        }
    }

    /// A failure must not take the rest of the result away.
    private static CompletableFuture<Optional<FabricState>> orEmpty(CompletableFuture<FabricState> state) {
        return state.thenApply(Optional::of).exceptionally(failure -> {
            LOG.warn("The reference design could not be calculated: {}", failure.getMessage());
            return Optional.empty();
        });
    }

    private void show(List<DesignComparison> rows, boolean own) {
        note.setText("One way to meet the requirements. A difference is not a mistake: the tests decide the points.");
        String submitted = own ? "Your design" : "Submitted design";
        var table = new NativeTable();
        table.getElement().setAttribute("aria-label", submitted + " and reference design");
        table.getHead()
                .add(new NativeTableRow(
                        header("Aspect", "col"), header(submitted, "col"), header("Reference design", "col")));
        for (DesignComparison comparison : rows) {
            NativeTableHeaderCell aspect = header(comparison.aspect() + " ", "row");
            var row = new NativeTableRow(
                    aspect, cell(submitted, comparison.submitted()), cell("Reference design", comparison.reference()));
            if (comparison.differs()) {
                var mark = new Span("Different");
                mark.addClassName("tag");
                aspect.add(mark);
                row.addClassName("different");
            }
            table.getBody().add(row);
        }
        add(table);
    }

    private static NativeTableHeaderCell header(String text, String scope) {
        var cell = new NativeTableHeaderCell(text);
        cell.getElement().setAttribute("scope", scope);
        return cell;
    }

    private static NativeTableCell cell(String column, List<String> lines) {
        var cell = new NativeTableCell();
        cell.getElement().setAttribute("data-label", column);
        (lines.isEmpty() ? List.of("None") : lines).forEach(line -> cell.add(new Div(line)));
        return cell;
    }
}
