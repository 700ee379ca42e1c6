package io.faultline.ui.course.grades;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.select.Select;
import com.vaadin.flow.component.textfield.TextField;
import com.vaadin.flow.data.value.ValueChangeMode;
import io.faultline.account.person.PersonName;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.grades.GradeMatrix;
import io.faultline.course.grades.LearnerOrder;
import io.faultline.ui.course.Count;
import io.faultline.ui.course.Nothing;
import io.faultline.ui.course.Segments;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The table of learners and assignments, with its search field, its name order and a note on the total.
final class GradeMatrixPane extends Div {

    private static final Pattern SPACES = Pattern.compile("\\s+");

    private final GradeMatrixGrid grid;
    private final TextField search = new TextField();
    private final Segments<LearnerOrder> orders = new Segments<>("Sort by", this::sort);
    private final Select<String> section = new Select<>();
    private final Span count = new Span();
    private final List<GradeMatrix.Row> bySurname;
    private List<GradeMatrix.Row> sorted;

    GradeMatrixPane(CourseClass courseClass, GradeMatrix matrix) {
        bySurname = matrix.rows();
        sorted = bySurname;
        var sections = bySurname.stream()
                .map(row -> row.learner().identity().section())
                .filter(name -> !name.isEmpty())
                .distinct()
                .sorted(String.CASE_INSENSITIVE_ORDER)
                .toList();
        grid = new GradeMatrixGrid(courseClass, matrix.columns(), !sections.isEmpty());
        if (matrix.rows().isEmpty()) {
            add(new Nothing("This class has no learners yet. Learners are listed here as soon as they join."));
            return;
        }
        addClassName("grade-matrix-pane");
        search.setPlaceholder("Search by name or ID");
        search.setAriaLabel("Find a learner");
        search.setClearButtonVisible(true);
        search.setValueChangeMode(ValueChangeMode.LAZY);
        search.addValueChangeListener(_ -> filter());
        section.setAriaLabel("Section");
        section.setItems(Stream.concat(Stream.of(""), sections.stream()).toList());
        section.setItemLabelGenerator(name -> name.isEmpty() ? "All sections" : name);
        section.setValue("");
        section.setVisible(!sections.isEmpty());
        section.addValueChangeListener(_ -> filter());
        orders.with(LearnerOrder.SURNAME, "Surname").with(LearnerOrder.NAME, "Name as shown");
        orders.press(LearnerOrder.SURNAME);
        var label = new Span("Sort by");
        label.addClassNames("dim", "s");
        var order = new Div(label, orders);
        count.addClassNames("dim", "s");
        count.getElement().setAttribute("role", "status");
        var tools = new Div(search, section, order, count);
        tools.addClassName("grade-matrix-tools");
        add(tools, grid, note(matrix));
        filter();
    }

    private void sort(LearnerOrder order) {
        orders.press(order);
        sorted = order == LearnerOrder.SURNAME ? bySurname : order.sort(bySurname, GradeMatrix.Row::name);
        grid.sort(List.of());
        filter();
    }

    private void filter() {
        var words = SPACES.splitAsStream(search.getValue())
                .map(PersonName::keyOf)
                .filter(word -> !word.isEmpty())
                .toList();
        var chosen = section.getOptionalValue().orElse("");
        var shown = sorted.stream()
                .filter(row ->
                        chosen.isEmpty() || row.learner().identity().section().equals(chosen))
                .filter(row -> words.isEmpty() || matches(row, words))
                .toList();
        grid.setItems(shown);
        count.setText((shown.size() < sorted.size() ? shown.size() + " of " : "") + Count.learners(sorted.size()));
    }

    private static boolean matches(GradeMatrix.Row row, List<String> words) {
        var identity = row.learner().identity();
        var keys =
                List.of(row.name(), identity.studentId(), identity.login(), identity.email(), identity.section())
                        .stream()
                        .map(PersonName::keyOf)
                        .toList();
        return words.stream().allMatch(word -> keys.stream().anyMatch(key -> key.contains(word)));
    }

    private static Paragraph note(GradeMatrix matrix) {
        var note = new Paragraph("The total is the weighted average of the percentages"
                + (matrix.unreleased().isEmpty() ? "" : ", including unreleased grades")
                + ". Missing and overdue work counts as 0. Work that is not yet due (–) or waits for grading is left"
                + " out. A total is provisional while work is overdue or waits for grading.");
        note.addClassNames("dim", "xs");
        return note;
    }
}
