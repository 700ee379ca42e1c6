package io.faultline.ui.course.grades;

import com.vaadin.flow.component.grid.ColumnTextAlign;
import com.vaadin.flow.component.grid.Grid;
import com.vaadin.flow.component.grid.GridSortOrder;
import com.vaadin.flow.component.grid.GridVariant;
import com.vaadin.flow.data.provider.ListDataProvider;
import com.vaadin.flow.data.provider.SortDirection;
import com.vaadin.flow.data.renderer.LitRenderer;
import com.vaadin.flow.function.ValueProvider;
import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.Lateness;
import io.faultline.course.grades.GradeCell;
import io.faultline.course.grades.LearnerOrder;
import io.faultline.ui.course.Count;
import io.faultline.ui.course.StatusStyle;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.springframework.util.StringUtils;

/// The learners of an assignment. Cells are text or small templates, so thousands of rows sort and filter at once.
final class BookGrid extends Grid<LearnerTableRow> {

    private static final BigDecimal NONE = BigDecimal.valueOf(-1);
    private static final String NAME =
            "<span class=\"who\">${item.name}</span>${item.left ? html` <span class=\"tag\">removed</span>` : ''}";
    private static final String STATUS = """
            <span class="st s ${item.tone}"><fl-glyph name="${item.mark}"></fl-glyph><span>${item.words}</span></span>
            <div class="dim xs">${item.detail}</div><div class="review-flag xs">${item.review}</div>""";
    private static final String ACTIONS = """
            <div class="row-actions">
              ${item.editable ? html`<button class="btn small" aria-label="Exception for ${item.name}"
                @click="${edit}">Exception…</button>` : ''}
              ${item.verb ? html`<button class="btn small" aria-label="${item.verb} the exam for ${item.name}"
                @click="${item.verb === 'Pause' ? pause : resume}">${item.verb}</button>` : ''}
            </div>""";

    private final List<LearnerTableRow> shown = new ArrayList<>();
    private final ListDataProvider<LearnerTableRow> rows = new ListDataProvider<>(shown) {
        @Override
        public PersonId getId(LearnerTableRow row) {
            return row.id();
        }
    };
    private final Column<LearnerTableRow> late;
    private final Column<LearnerTableRow> exceptions;
    private final Column<LearnerTableRow> automatic;
    private final Column<LearnerTableRow> manual;
    private final Column<LearnerTableRow> steps;
    private final List<Column<LearnerTableRow>> parts = new ArrayList<>();
    private boolean sheetOpen;

    /// @param examParts those of a final exam, and otherwise none
    /// @param choose called with the line that was chosen, or with nothing when it was let go
    BookGrid(List<Assignment> examParts, Consumer<Optional<LearnerTableRow>> choose) {
        addClassNames("desk-grid", "book");
        addThemeVariants(GridVariant.NO_BORDER);
        getElement().setAttribute("aria-label", "Learners");
        var name = addColumn(LitRenderer.<LearnerTableRow>of(NAME)
                        .withProperty("name", row -> row.line().name())
                        .withProperty("left", row -> row.line().left()))
                .setHeader("Learner")
                .setComparator(LearnerOrder.SURNAME.comparing(
                        (LearnerTableRow row) -> row.line().sortName()))
                .setWidth("150px")
                .setFlexGrow(4)
                .setFrozen(true)
                .setRowHeader(true);
        addColumn(LitRenderer.<LearnerTableRow>of(STATUS)
                        .withProperty("words", row -> row.line().statusLabel())
                        .withProperty("tone", row -> style(row).tone())
                        .withProperty("mark", row -> style(row).mark().name().toLowerCase(Locale.ROOT))
                        .withProperty("detail", LearnerTableRow::statusDetail)
                        .withProperty("review", LearnerTableRow::reviewFlag))
                .setHeader("Status")
                .setComparator(
                        Comparator.comparing((LearnerTableRow row) -> row.line().status())
                                .thenComparing(row -> row.line().statusLabel()))
                .setWidth("150px")
                .setFlexGrow(2);
        figure("Final", line -> points(line.points()), line -> line.points().orElse(NONE), "76px")
                .setPartNameGenerator(_ -> "num final");
        for (int i = 0; i < examParts.size(); i++) {
            int index = i;
            parts.add(figure(
                    StringUtils.capitalize(examParts.get(i).partName()),
                    line -> describe(line.parts().get(index)),
                    line -> line.parts().get(index).points().orElse(NONE),
                    index == 0 ? "84px" : "104px"));
        }
        automatic = figure(
                "Automatic",
                line -> points(line.automatic()),
                line -> line.automatic().orElse(NONE),
                "104px");
        manual = figure(
                "Manual", line -> signed(line.byHand()), line -> line.byHand().orElse(NONE), "88px");
        steps = figure(
                "Steps", line -> line.steps() < 0 ? "" : line.steps() + "/" + line.of(), BookLine::steps, "80px");
        late = figure(
                "Late",
                line -> late(line.late()),
                line -> line.late().map(Lateness::days).orElse(0),
                "108px");
        exceptions = addColumn(LearnerTableRow::describeExceptions)
                .setHeader("Exceptions")
                .setSortable(true)
                .setWidth(examParts.isEmpty() ? "150px" : "130px")
                .setFlexGrow(3);

        sort(List.of(new GridSortOrder<>(name, SortDirection.ASCENDING)));
        setDataProvider(rows);
        addSelectionListener(event -> {
            if (event.isFromClient()) {
                choose.accept(event.getFirstSelectedItem());
            }
        });
    }

    void addActions(
            boolean editable,
            boolean supervises,
            Consumer<LearnerTableRow> edit,
            BiConsumer<PersonId, Boolean> setPaused) {
        addColumn(LitRenderer.<LearnerTableRow>of(ACTIONS)
                        .withProperty("name", row -> row.line().name())
                        .withProperty("editable", _ -> editable)
                        .withProperty("verb", row -> supervises ? row.pauseVerb() : "")
                        .withFunction("edit", row -> edit.accept(row))
                        .withFunction("pause", row -> setPaused.accept(row.id(), true))
                        .withFunction("resume", row -> setPaused.accept(row.id(), false)))
                .setKey("actions")
                .setHeader("Actions")
                .setWidth(editable && supervises ? "196px" : "124px")
                .setFlexGrow(0);
    }

    /// Leaves the details to the score sheet while that narrows the table, and keeps the buttons in view.
    void setSheetOpen(boolean open) {
        sheetOpen = open;
        Optional.ofNullable(getColumnByKey("actions")).ifPresent(column -> column.setFrozenToEnd(open));
        updateColumns();
    }

    private void updateColumns() {
        List<LearnerTableRow> detailed = sheetOpen ? List.of() : shown;
        List.of(automatic, manual).forEach(column -> column.setVisible(!sheetOpen && parts.isEmpty()));
        parts.forEach(column -> column.setVisible(!sheetOpen));
        steps.setVisible(detailed.stream().anyMatch(row -> row.line().of() > 1));
        late.setVisible(detailed.stream().anyMatch(row -> row.line().late().isPresent()));
        exceptions.setVisible(
                detailed.stream().anyMatch(row -> !row.describeExceptions().isEmpty()));
    }

    private <C extends Comparable<? super C>> Column<LearnerTableRow> figure(
            String header, ValueProvider<BookLine, String> text, Function<BookLine, C> by, String width) {
        return addColumn(row -> text.apply(row.line()))
                .setHeader(header)
                .setComparator(Comparator.comparing(LearnerTableRow::line, Comparator.comparing(by)))
                .setWidth(width)
                .setFlexGrow(0)
                .setTextAlign(ColumnTextAlign.END)
                .setPartNameGenerator(_ -> "num");
    }

    /// Shows the rows. While the learners stay the same, only changed rows are sent, and they keep their place.
    void show(List<LearnerTableRow> next) {
        var before = List.copyOf(shown);
        shown.clear();
        shown.addAll(next);
        updateColumns();
        if (!ids(before).equals(ids(next))) {
            rows.refreshAll();
            return;
        }
        for (int i = 0; i < next.size(); i++) {
            if (!next.get(i).equals(before.get(i))) {
                rows.refreshItem(next.get(i));
            }
        }
    }

    private static List<PersonId> ids(List<LearnerTableRow> rows) {
        return rows.stream().map(LearnerTableRow::id).toList();
    }

    private static StatusStyle style(LearnerTableRow row) {
        return StatusStyle.of(row.line().status(), row.line().outcome());
    }

    private static String describe(GradeCell part) {
        return part.points()
                .map(Count::points)
                .orElse(
                        part.status() == GradeCell.Status.NOT_DUE
                                ? ""
                                : part.status().label());
    }

    private static String points(Optional<BigDecimal> points) {
        return points.map(Count::points).orElse("");
    }

    /// `+3`, `−2.5`.
    static String signed(Optional<BigDecimal> points) {
        return points.map(more -> more.signum() < 0 ? "−" + Count.points(more.negate()) : "+" + Count.points(more))
                .orElse("");
    }

    private static String late(Optional<Lateness> late) {
        return late.map(by -> by.days() <= 1 ? "up to 1 day" : by.days() + " days")
                .orElse("");
    }
}
