package io.faultline.ui.course.assignments;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.NativeTableCell;
import com.vaadin.flow.component.html.NativeTableHeaderCell;
import com.vaadin.flow.component.html.NativeTableRow;
import com.vaadin.flow.component.html.Span;
import io.faultline.course.assignments.AssignmentKind;
import io.faultline.course.assignments.AssignmentPlan;
import io.faultline.course.assignments.Dates;
import io.faultline.ui.shell.LocalTimes;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Shows the assignments that a form would create, with one row for those that have the same dates.
final class ScheduleTable extends NativeTable {

    private final LocalTimes times;
    private final Instant now;

    ScheduleTable(LocalTimes times, Instant now) {
        this.times = times;
        this.now = now;
        addClassName("schedule-table");
        getElement().setAttribute("aria-label", "Schedule");
        var header = new NativeTableRow();
        Stream.of("Assignments", "Opens", "Due", "Closes")
                .map(NativeTableHeaderCell::new)
                .forEach(cell -> {
                    cell.getElement().setAttribute("scope", "col");
                    header.add(cell);
                });
        getHead().add(header);
    }

    void show(List<AssignmentPlan> plans) {
        setVisible(!plans.isEmpty());
        getBody().removeAll();
        plans.stream()
                .collect(Collectors.groupingBy(AssignmentPlan::dates, LinkedHashMap::new, Collectors.toList()))
                .forEach((dates, together) -> getBody().add(row(dates, together)));
    }

    private NativeTableRow row(Dates dates, List<AssignmentPlan> plans) {
        var titles = new NativeTableCell();
        for (AssignmentPlan plan : plans) {
            var mode = new Span(plan.mode().shown() + (plan.kind() == AssignmentKind.PRACTICE ? " practice" : ""));
            mode.addClassNames("dim", "xs");
            titles.add(new Div(new Span(plan.title() + " "), mode));
        }
        return new NativeTableRow(
                titles,
                date("Opens", Optional.of(dates.opensAt())),
                date("Due", dates.dueAt()),
                date("Closes", dates.closesAt()));
    }

    private NativeTableCell date(String label, Optional<Instant> time) {
        var cell = new NativeTableCell(time.map(at -> times.words(at, now)).orElse("Never"));
        cell.getElement().setAttribute("data-label", label);
        return cell;
    }
}
