package io.faultline.ui.lti;

import com.vaadin.flow.component.HtmlContainer;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.NativeTableRow;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import io.faultline.course.classes.ClassId;
import io.faultline.lti.LtiException;
import io.faultline.lti.PlatformCourses;
import io.faultline.lti.PlatformStatus;
import io.faultline.lti.grades.ScoreState;
import io.faultline.lti.grades.WeightSwitch;
import io.faultline.ui.course.Count;
import io.faultline.ui.course.Deed;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.Question;
import io.faultline.ui.course.Said;
import io.faultline.ui.course.SubjectTable;
import io.faultline.ui.course.Told;
import io.faultline.units.Plural;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Says whether the platform's course total equals that of the class, and what to do if not.
@NullMarked
final class CourseTotalSection extends Section {

    private static final int MAX_DIFFERENCES = 10;

    private final transient PlatformCourses courses;
    private final ClassId classId;

    CourseTotalSection(PlatformCourses courses, ClassId classId, PlatformStatus status, boolean mayChange) {
        this.courses = courses;
        this.classId = classId;
        add(new H3("Course total"));
        PlatformStatus.Total total = status.total();
        total.pendingSwitch().ifPresentOrElse(change -> offerSwitch(change, total, mayChange), () -> describe(status));
    }

    private void describe(PlatformStatus status) {
        PlatformStatus.Total total = status.total();
        add(new Paragraph("Each grade column has a maximum in proportion to its weight, and missing work is sent as 0."
                + " Unless noted below, the platform’s total equals that of the gradebook once everything is due and"
                + " released. Other graded items in the course count there too."));
        addMissingPermissions(this, total);
        if (!total.columnProblem().isEmpty()) {
            add(warning("The grade columns could not be updated.", total.columnProblem() + " Faultline keeps trying."));
        }
        long kept = status.count(ScoreState.KEPT);
        if (kept > 0) {
            add(warning(
                    Plural.of(kept, "grade was", "grades were") + " entered in the platform and kept.",
                    "The totals of these learners differ. To send Faultline’s grade, delete the one in the platform and"
                            + " select Retry now."));
        }
    }

    private static void addMissingPermissions(HtmlContainer into, PlatformStatus.Total total) {
        if (!total.readsResults()) {
            into.add(warning(
                    "Missing work is not sent, so the platform’s total can be too high.",
                    "Faultline sends zeros only if it can check that nobody entered a grade. Ask the platform’s"
                            + " administrator to let the tool read results, then open an activity once."));
        }
        if (!total.changesColumns()) {
            into.add(warning(
                    "Weights do not reach existing grade columns.",
                    "Ask the platform’s administrator to let the tool manage columns, then open an activity once."));
        }
    }

    private static Told warning(String title, String text) {
        var told = new Told();
        told.note(title, text);
        return told;
    }

    private void offerSwitch(WeightSwitch change, PlatformStatus.Total total, boolean mayChange) {
        List<WeightSwitch.Difference> differences = change.differences();
        String now = differences.isEmpty()
                ? "The totals agree so far."
                : "The totals differ for " + Count.learners(differences.size()) + ". "
                        + differences.getFirst().learner() + " has "
                        + percent(differences.getFirst().platform())
                        + " in the platform and "
                        + percent(differences.getFirst().faultline()) + " here.";
        add(warning(
                "This course gets the points of each lab, without the weights of the class.",
                now + " Nothing changes until you switch."));
        if (mayChange) {
            add(new Deed("Switch to the class’s total…", () -> preview(change, total)));
        }
    }

    private void preview(WeightSwitch change, PlatformStatus.Total total) {
        var content = new Div(new Paragraph("Each column gets a maximum in proportion to its weight, and a final exam"
                + " gets one column. " + Plural.of(change.zeros(), "zero is", "zeros are")
                + " sent for missing work. Unused columns are cleared, or deleted if they have no activity. Grades that"
                + " somebody entered in the platform are kept"
                + (total.readsResults() ? "" : " only if Faultline can read results")
                + ". You cannot switch back."));
        addMissingPermissions(content, total);
        if (!change.differences().isEmpty()) {
            content.add(table(
                    "Largest changes of the total",
                    List.of("Learner", "Total now", "After the switch"),
                    change.differences().stream()
                            .limit(MAX_DIFFERENCES)
                            .map(one -> List.of(one.learner(), percent(one.platform()), percent(one.faultline())))));
        }
        if (!change.columns().isEmpty()) {
            content.add(table(
                    "Columns that change",
                    List.of("Column", "Maximum now", "After the switch"),
                    change.columns().stream()
                            .map(one -> List.of(
                                    one.title(),
                                    one.before().map(Count::points).orElse("No column"),
                                    one.after().map(Count::points).orElse("Cleared")))));
        }
        var question = new Question("Switch to the class’s total?", content, "Cancel", "Switch", this::save);
        question.primary().open();
    }

    private static NativeTable table(String caption, List<String> headings, Stream<List<String>> rows) {
        var table = new NativeTable();
        table.addClassName("result-table");
        table.setCaptionText(caption);
        NativeTableRow head = table.getHead().addRow();
        headings.forEach(heading -> head.add(SubjectTable.heading(heading, "col")));
        rows.forEach(cells -> {
            NativeTableRow row = table.getBody().addRow();
            row.add(SubjectTable.heading(cells.getFirst(), "row"));
            cells.stream().skip(1).forEach(cell -> row.addDataCell().setText(cell));
        });
        return table;
    }

    private static String percent(Optional<BigDecimal> total) {
        return total.map(percent -> percent.toPlainString() + "%").orElse("no total");
    }

    private void save() {
        try {
            courses.switchToWeights(classId);
            Said.done("The columns and grades are being updated.");
        } catch (LtiException refused) {
            Said.done(refused.getMessage());
        }
        Desk.again();
    }
}
