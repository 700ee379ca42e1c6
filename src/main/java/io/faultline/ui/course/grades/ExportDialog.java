package io.faultline.ui.course.grades;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.checkbox.Checkbox;
import com.vaadin.flow.component.dialog.Dialog;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.AttachmentType;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.select.Select;
import com.vaadin.flow.server.streams.DownloadHandler;
import com.vaadin.flow.server.streams.DownloadResponse;
import io.faultline.course.Assignments;
import io.faultline.course.Exports;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.export.ExportShape;
import io.faultline.course.export.GradeExport;
import io.faultline.course.grades.GradeMatrix;
import io.faultline.ui.course.Count;
import io.faultline.units.Plural;
import java.io.ByteArrayInputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Exports the selected assignments, and warns about the file's content before it is downloaded.
final class ExportDialog extends Dialog {

    private static final int MOST_NAMES = 8;

    private final Exports exports;
    private final CourseClass courseClass;
    private final Select<ExportShape> shape = new Select<>();
    private final Map<GradeMatrix.Column, Checkbox> choices = new LinkedHashMap<>();
    private final Checkbox zeros = new Checkbox("Export missing and overdue work as 0", true);
    private final Div canvas = new Div();
    private final Div notices = new Div();
    private final Div action = new Div();
    private final NativeButton export = new NativeButton("Export", _ -> export());

    /// @param editsCanvasIds whether the caller may change the assignments
    ExportDialog(
            Exports exports,
            Assignments assignments,
            CourseClass courseClass,
            List<GradeMatrix.Column> columns,
            boolean editsCanvasIds) {
        this.exports = exports;
        this.courseClass = courseClass;
        addClassName("grades-dialog");
        setHeaderTitle("Export grades");
        var help =
                new Paragraph("The file has one row per enrolled learner. Each export is recorded in the audit log.");
        help.addClassNames("dim", "s");
        shape.setLabel("Format");
        shape.setItems(ExportShape.values());
        shape.setItemLabelGenerator(ExportShape::words);
        shape.setValue(ExportShape.WORKBOOK);
        shape.addValueChangeListener(_ -> reset());
        if (editsCanvasIds) {
            canvas.add(new CanvasColumns(assignments, courseClass, this::reset));
        }
        zeros.setHelperText("As in the total. Otherwise its cells are empty.");
        zeros.addClassName("export-zeros");
        zeros.addValueChangeListener(_ -> reset());
        add(help, shape, new Div(zeros), choices(columns), canvas);
        notices.addClassName("export-notices");
        notices.getElement().setAttribute("role", "status");
        export.addClassNames("btn", "primary");
        var close = new NativeButton("Close", _ -> close());
        close.addClassName("btn");
        getFooter().add(notices, close, action);
        reset();
    }

    private Div choices(List<GradeMatrix.Column> columns) {
        var tools = new Div(
                new Span("Assignments"),
                selector("Select released", column -> column.assignment().isReleased()),
                selector("Select all", _ -> true),
                selector("Select none", _ -> false));
        var group = new Div(tools);
        group.addClassName("export-choices");
        group.getElement().setAttribute("role", "group").setAttribute("aria-label", "Assignments");
        for (var column : columns) {
            boolean released = column.assignment().isReleased();
            var choice = new Checkbox(column.heading() + (released ? "" : " (not released)"), released);
            choice.addValueChangeListener(_ -> reset());
            choices.put(column, choice);
            group.add(choice);
        }
        return group;
    }

    private NativeButton selector(String text, Predicate<GradeMatrix.Column> wanted) {
        var button =
                new NativeButton(text, _ -> choices.forEach((column, choice) -> choice.setValue(wanted.test(column))));
        button.addClassNames("btn", "small", "quiet");
        return button;
    }

    private List<GradeMatrix.Column> selected() {
        return choices.entrySet().stream()
                .filter(choice -> choice.getValue().getValue())
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Discards a file that no longer matches the form.
    private void reset() {
        var selected = selected();
        canvas.setVisible(shape.getValue() == ExportShape.CANVAS);
        zeros.setVisible(shape.getValue() == ExportShape.CANVAS || shape.getValue() == ExportShape.SPREADSHEET);
        shape.setHelperText(describe(shape.getValue()));
        export.setEnabled(!selected.isEmpty());
        action.removeAll();
        action.add(export);
        notices.removeAll();
        if (selected.isEmpty()) {
            notices.add(new Paragraph("Select at least one assignment."));
        }
        warnIfUnreleased(new GradeMatrix(selected, List.of()).unreleased());
    }

    private static String describe(ExportShape format) {
        return switch (format) {
            case MOODLE_BY_EMAIL, MOODLE_BY_ID_NUMBER, MOODLE_BY_USERNAME ->
                "One Total column, with the weighted total of the selected assignments";
            case CANVAS -> "An assignment is worth 100 points for each unit of its weight";
            case WORKBOOK, SPREADSHEET -> "";
        };
    }

    private void export() {
        var ids = selected().stream().map(column -> column.assignment().id()).collect(Collectors.toSet());
        var file = exports.grades(
                courseClass.id(), ids, shape.getValue(), UI.getCurrent().getLocale(), zeros.getValue());
        notices.removeAll();
        // The file decides, because another instructor may have hidden grades since this dialog opened.
        warnIfUnreleased(file.unreleased());
        if (file.incomplete() > 0) {
            warn(Plural.of(file.incomplete(), "grade is", "grades are")
                    + " pending. Files for Moodle and Canvas leave them empty; others have the points so far.");
        }
        if (!file.leftOut().isEmpty()) {
            var names = file.leftOut().stream()
                    .map(member -> member.person().name())
                    .toList();
            warn(Count.learners(names.size())
                    + " omitted because the roster lacks the identifier that this format requires: "
                    + shortList(names) + ". Import a roster that includes it.");
        }
        if (shape.getValue() == ExportShape.CANVAS
                && !file.withoutCanvasIdentity().isEmpty()) {
            warn("Canvas cannot identify these learners, because the roster has no ID or username for them: "
                    + shortList(file.withoutCanvasIdentity().stream()
                            .map(member -> member.person().name())
                            .toList())
                    + ". Import a roster that has one.");
        }
        var link = download(file);
        action.removeAll();
        action.add(link);
        link.focus();
        // After a warning, the instructor decides whether to download.
        if (notices.getComponentCount() == 0) {
            link.getElement().callJsFunction("click");
        }
    }

    private static Anchor download(GradeExport file) {
        var bytes = file.content();
        var link = new Anchor(
                DownloadHandler.fromInputStream(_ -> new DownloadResponse(
                        new ByteArrayInputStream(bytes), file.fileName(), file.contentType(), bytes.length)),
                AttachmentType.DOWNLOAD,
                "Download " + file.fileName());
        link.addClassNames("btn", "primary");
        return link;
    }

    private void warnIfUnreleased(List<String> headings) {
        if (!headings.isEmpty()) {
            warn("This export contains unreleased grades: " + shortList(headings)
                    + ". Learners may see them if you import the file into a learning platform.");
        }
    }

    private void warn(String text) {
        var warning = new Paragraph(text);
        warning.addClassName("export-warning");
        notices.add(warning);
    }

    private static String shortList(List<String> names) {
        return names.stream().limit(MOST_NAMES).collect(Collectors.joining(", "))
                + (names.size() > MOST_NAMES ? " and " + (names.size() - MOST_NAMES) + " more" : "");
    }
}
