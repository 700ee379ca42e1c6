package io.faultline.ui.environment;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.NativeTableCell;
import com.vaadin.flow.component.html.NativeTableRow;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.environment.Environment;
import io.faultline.environment.analysis.AnalysisSubject;
import io.faultline.environment.analysis.FailureResult;
import io.faultline.environment.analysis.MigrationMatrix;
import io.faultline.environment.analysis.SizingFigure;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.element.Verdict;
import io.faultline.workshop.analysis.FailureSweeps;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/// The answers about an environment: what each failure does to the current state and to the proposed designs, the
/// sizing figures, and which hosts can live migrate to which. It simulates while it is attached.
public final class EnvironmentAnswersPane extends Div {

    /// Creates the pane.
    ///
    /// @param subjects the current state, followed by the designs
    /// @param openInSandbox receives a subject, and the failure to replay in it if one is selected;
    ///     empty for viewers who may not open a sandbox
    public EnvironmentAnswersPane(
            List<AnalysisSubject> subjects,
            List<SizingFigure> figures,
            FailureSweeps sweeps,
            Optional<BiConsumer<AnalysisSubject, Optional<FailureResult>>> openInSandbox) {
        addClassName("environment-answers");
        Environment environment = subjects.getFirst().environment();
        environment.platformNotice().ifPresent(notice -> add(Pieces.in(new Paragraph(notice), "platform-notice")));
        add(
                new FailureComparison(subjects, sweeps, openInSandbox, Optional.empty()),
                sizing(figures),
                migration(MigrationMatrix.of(environment)));
    }

    private static Section sizing(List<SizingFigure> figures) {
        UnorderedList list = Pieces.in(new UnorderedList(), "sizing-figures");
        for (SizingFigure figure : figures) {
            Div value = Pieces.div("sizing-value", new Span(figure.value().orElse("Unknown")));
            if (figure.weak()) {
                value.addClassName("down");
                value.addComponentAsFirst(Verdict.STOP.sign());
                value.add(Pieces.span("sr", " (weak point)"));
            } else if (figure.value().isEmpty()) {
                value.addClassName("absent");
                value.addComponentAsFirst(ResultTone.NOT_SIMULATED.sign());
            }
            list.add(new ListItem(new H3(figure.topic()), value, new Paragraph(figure.detail())));
        }
        return new Section(new H2("Sizing of the current hosts"), list);
    }

    private static Section migration(MigrationMatrix matrix) {
        List<MigrationMatrix.ProcessorGroup> groups = matrix.groups();
        NativeTable table = Tables.table("migration-matrix", matrix.columns().subList(0, groups.size() + 1));
        for (MigrationMatrix.ProcessorGroup from : groups) {
            NativeTableRow row = table.getBody().addRow();
            row.add(Tables.heading("row", new NativeDetails(from.title(), new Paragraph(from.hostNames()))));
            groups.forEach(to -> row.add(cell(matrix.compatibility(from, to))));
        }
        return new Section(
                new H2("Live migration between hosts"),
                Pieces.in(
                        new Paragraph("By processor generation, for a VM that was started on the source. Turning on "
                                + "processor compatibility mode requires a shutdown of the VM."),
                        "explanation"),
                Tables.scrolling("Live migration by processor", table));
    }

    private static NativeTableCell cell(MigrationMatrix.Compatibility compatibility) {
        Optional<ResultTone> tone = switch (compatibility) {
            case ALWAYS -> Optional.of(ResultTone.GOOD);
            case WITH_COMPATIBILITY_MODE -> Optional.of(ResultTone.RECOVERS);
            case NEVER -> Optional.of(ResultTone.BAD);
            case UNKNOWN, UNKNOWN_WITHOUT_MODE -> Optional.of(ResultTone.NOT_SIMULATED);
            case SAME_HOST -> Optional.empty();
        };
        var cell = new NativeTableCell(Pieces.div(
                "signed",
                tone.map(ResultTone::sign).orElseGet(Verdict.NOT_ITS_JOB::sign),
                new Span(compatibility.title())));
        tone.ifPresent(one -> cell.addClassName(one.className()));
        return cell;
    }
}
