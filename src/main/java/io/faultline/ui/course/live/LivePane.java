package io.faultline.ui.course.live;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.select.Select;
import com.vaadin.flow.router.Location;
import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.classes.CourseClass;
import io.faultline.lab.Mode;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.Figures;
import io.faultline.ui.course.Nothing;
import io.faultline.ui.course.Poster;
import io.faultline.ui.course.Segments;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The figures, the choice of what to see, and the wall or the table.
final class LivePane extends Div {

    private final CourseClass one;
    private final List<Assignment> given;
    private final List<Assignment> supervised;
    private final MessagesPane messages;
    private final Runnable refresh;
    private final Figures<LiveChoice.Only> figures = new Figures<LiveChoice.Only>(
                    "Filter", only -> choose(choice().toggle(only)))
            .with(LiveChoice.Only.ALL, "enrolled", false)
            .with(LiveChoice.Only.HERE, "online", false)
            .with(LiveChoice.Only.STUCK, "stuck", true)
            .with(LiveChoice.Only.HANDED_IN, "submitted", false);
    private final StepChart chart = new StepChart();
    private final Segments<LiveChoice.Order> order =
            new Segments<LiveChoice.Order>("Sort order", chosen -> choose(choice().in(chosen)));
    private final Segments<Boolean> way = new Segments<Boolean>("Layout", table -> choose(choice().as(table)))
            .with(false, "Cards")
            .with(true, "Table");
    private final Wall wall = new Wall();
    private final SeatTable table = new SeatTable();
    private final Div nobody = new Div();
    private final Div exams = new Div();
    private LiveChoice choice;
    private List<Assignment> linked = List.of();
    private @Nullable Room last;
    private @Nullable LiveChoice lastChoice;

    LivePane(CourseClass one, List<Assignment> given, LiveChoice choice, MessagesPane messages, Runnable refresh) {
        this.one = one;
        this.given =
                given.stream().filter(assignment -> !assignment.isFinalExam()).toList();
        supervised = given.stream()
                .filter(exam -> exam.mode() == Mode.EXAM && !exam.isPartOfFinalExam())
                .toList();
        this.choice = choice;
        this.messages = messages;
        this.refresh = refresh;
        addClassName("live-pane");
        for (var each : LiveChoice.Order.values()) {
            order.with(each, each.words());
        }
        wall.onMore(refresh);
        var top = new Div(figures, chart);
        top.addClassName("live-top");
        exams.addClassNames("act", "live-exams");
        add(top, exams, messages, tools(), nobody, wall, table);
    }

    /// Links to the supervision of the exam that is watched, and of those that have opened and are not released.
    ///
    /// @param active exams that are linked even after their release
    void linkExams(Instant now, Set<AssignmentId> active) {
        var links = supervised.stream()
                .filter(exam -> watched().map(Assignment::wholeId).equals(Optional.of(exam.id()))
                        || active.contains(exam.id())
                        || (!exam.isReleased() && !now.isBefore(exam.dates().opensAt())))
                .toList();
        if (!links.equals(linked)) {
            linked = links;
            exams.removeAll();
            for (Assignment exam : links) {
                var link = new Anchor(Desk.path(one, "assignments", exam.id()), "Supervise “" + exam.title() + "”");
                link.addClassNames("btn", "small");
                exams.add(link);
            }
        }
    }

    Set<PersonId> refreshMessages() {
        return messages.refresh();
    }

    CourseClass shownClass() {
        return one;
    }

    LiveChoice choice() {
        return choice;
    }

    /// The assignment that is watched, as far as the class has it.
    Optional<Assignment> watched() {
        return choice.assignment()
                .flatMap(id -> given.stream()
                        .filter(assignment -> assignment.id().value() == id)
                        .findFirst());
    }

    /// Touches only what looks different from before.
    void show(Room room) {
        if (room.equals(last) && choice.equals(lastChoice)) {
            return;
        }
        last = room;
        lastChoice = choice;
        figures.show(LiveChoice.Only.ALL, room.joined());
        figures.show(LiveChoice.Only.HERE, room.here());
        figures.show(LiveChoice.Only.STUCK, room.stuck());
        figures.show(LiveChoice.Only.HANDED_IN, room.handedIn());
        figures.press(choice.only());
        chart.show(room.bySteps());
        order.press(choice.order());
        way.press(choice.table());
        var seats = room.seats().stream().filter(choice.only()::fits).toList();
        boolean table = choice.table() && !seats.isEmpty();
        wall.setVisible(!table && !seats.isEmpty());
        this.table.setVisible(table);
        nobody.removeAll();
        if (seats.isEmpty()) {
            nobody.add(nobody(room));
        } else if (table) {
            this.table.show(seats);
        } else {
            wall.show(seats);
        }
    }

    private Div tools() {
        var what = new Select<Optional<Assignment>>();
        what.setAriaLabel("Assignment to monitor");
        what.setItems(java.util.stream.Stream.concat(
                        java.util.stream.Stream.of(Optional.<Assignment>empty()),
                        given.stream().map(Optional::of))
                .toList());
        what.setItemLabelGenerator(at -> at.map(Assignment::title).orElse("All activity"));
        what.setValue(watched());
        what.addValueChangeListener(
                event -> choose(choice.at(event.getValue().map(at -> at.id().value()))));
        what.addClassName("watched");
        var means = new Span("Stuck: online, but no progress for twice the step's expected time");
        means.addClassNames("dim", "xs", "means");
        var title = new H3("Learners");
        title.addClassName("sr");
        var grow = new Span();
        grow.addClassName("grow");
        var tools = new Div(title, what, means, grow, order, way);
        tools.addClassName("desk-tools");
        return tools;
    }

    private void choose(LiveChoice wished) {
        choice = wished;
        var location = new Location(Desk.path(one, "").substring(1), wished.written());
        UI.getCurrent().getPage().getHistory().replaceState(null, location);
        refresh.run();
    }

    private Nothing nobody(Room room) {
        if (room.joined() == 0) {
            var project = new NativeButton("Show class code full screen", _ -> new Poster(one).open());
            project.addClassName("btn");
            return one.isOpen()
                    ? new Nothing("No learners have joined yet. They enter the class code on the start page.", project)
                    : new Nothing("This class is closed and has no learners.");
        }
        return new Nothing(
                switch (choice.only()) {
                    case ALL, HERE -> "No learners are online.";
                    case STUCK -> "No learners are stuck.";
                    case HANDED_IN -> "No learners have submitted yet.";
                });
    }
}
