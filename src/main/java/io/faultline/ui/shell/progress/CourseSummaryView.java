package io.faultline.ui.shell.progress;

import com.vaadin.flow.component.Html;
import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.UnorderedList;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.PageTitle;
import com.vaadin.flow.router.Route;
import io.faultline.lab.Mode;
import io.faultline.ui.shell.AssignedLabs;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.ui.shell.MainLayout;
import io.faultline.ui.shell.Visitor;
import io.faultline.ui.shell.progress.Activity.Kind;
import io.faultline.ui.shell.progress.Activity.State;
import io.faultline.units.Plural;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.model.AttemptRow;
import jakarta.annotation.security.RolesAllowed;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jsoup.nodes.Element;

/// A printable page of what the visitor has solved in the course, and what unaided.
@Route(value = "summary", layout = MainLayout.class)
@PageTitle("Course summary · Faultline")
@RolesAllowed({"LEARNER", "INSTRUCTOR"})
@StyleSheet("self-study.css")
public final class CourseSummaryView extends Div implements BeforeEnterObserver {
    public static final String PATH = "/summary";
    private static final long serialVersionUID = 1L;

    private final transient CourseProgressLoader loader;
    private final transient Workbench workbench;
    private final transient AssignedLabs assigned;
    private final transient Visitor visitor;
    private final transient InstantSource clock;

    CourseSummaryView(
            CourseProgressLoader loader,
            Workbench workbench,
            AssignedLabs assigned,
            Visitor visitor,
            InstantSource clock) {
        this.loader = loader;
        this.workbench = workbench;
        this.assigned = assigned;
        this.visitor = visitor;
        this.clock = clock;
        addClassName("course-summary");
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        removeAll();
        List<AttemptRow> mine = workbench.mine();
        Set<String> open = assigned.open();
        CourseProgress course = loader.load(mine, open, workbench.restrictions());
        if (course.units().isEmpty()) {
            event.forwardTo("");
            return;
        }
        String name = visitor.person().orElseThrow().name();
        add(
                actions(),
                new H1("Course summary: " + course.title()),
                dim(name + " · " + LocalTimes.ofBrowser().inFull(clock.instant())),
                new Paragraph((course.isFinished() ? "Course finished. " : "") + course.describe() + ". "
                        + total(course, Kind.LAB, "lab", "passed")
                        + total(course, Kind.INCIDENT, "incident", "solved")),
                table(course));
        ListItem[] practice = course.units().stream()
                .flatMap(unit -> unit.practice().stream())
                .filter(Activity::isDone)
                .map(lab -> new ListItem(lab.title() + ": " + lab.stateLabel()
                        + score(lab).map(score -> ", " + score).orElse("")))
                .toArray(ListItem[]::new);
        if (practice.length > 0) {
            add(new H2("Further practice"), new UnorderedList(practice));
        }
        add(footnote(mine, !open.isEmpty()));
    }

    /// Mentions exams and assignments only to somebody who has had any.
    private static Paragraph footnote(List<AttemptRow> mine, boolean hasOpenAssignment) {
        boolean exams = mine.stream().anyMatch(row -> row.mode() == Mode.EXAM);
        boolean assignments = hasOpenAssignment || mine.stream().anyMatch(AttemptRow::given);
        return dim("“With your own commands” means without Show the command. A lab is unaided if it was passed in "
                + (exams ? "Unaided or Exam" : "Unaided")
                + " mode without a hint, and an incident if it was solved without a hint or a wrong Repair-Fault"
                + " guess. "
                + (assignments ? "Submitted work belongs to an assignment, which has its own grade. " : "")
                + "All work was done in a simulation.");
    }

    private static Optional<String> score(Activity lab) {
        return lab.bestScore().stream().mapToObj(percent -> percent + "%").findFirst();
    }

    private static Div actions() {
        var back = new Anchor("/", "Back to the course");
        back.addClassName("btn");
        var print = new NativeButton("Print or save as PDF");
        print.addClassNames("btn", "primary");
        print.getElement().executeJs("this.addEventListener('click', () => window.print())");
        var actions = new Div(back, print);
        actions.addClassNames("act", "no-print");
        return actions;
    }

    /// Returns a sentence such as `3 of 8 labs passed, 1 unaided. `; empty if the course has none of this kind.
    private static String total(CourseProgress course, Kind kind, String noun, String verb) {
        List<Activity> all =
                course.activities().stream().filter(one -> one.kind() == kind).toList();
        long solved = all.stream().filter(Activity::isSolved).count();
        long unaided = all.stream().filter(one -> one.state() == State.UNAIDED).count();
        return all.isEmpty()
                ? ""
                : solved + " of " + Plural.of(all.size(), noun) + " " + verb + ", " + unaided + " unaided. ";
    }

    private static Html table(CourseProgress course) {
        var table = new Element("table");
        Element head = table.appendElement("thead").appendElement("tr");
        List.of("Unit", "Tour or lab", "Best score", "Incident")
                .forEach(title -> head.appendElement("th").attr("scope", "col").text(title));
        Element body = table.appendElement("tbody");
        for (UnitProgress unit : course.units()) {
            Element row = body.appendElement("tr");
            row.appendElement("th")
                    .attr("scope", "row")
                    .text(unit.unit().number() + ". " + unit.unit().title())
                    .appendElement("small")
                    .text(unit.unit().summary());
            Element lab = row.appendElement("td").text("None");
            Element best = row.appendElement("td");
            unit.activities().stream()
                    .flatMap(one -> score(one).stream())
                    .forEach(score -> best.text(score).addClass("done"));
            Element incident = row.appendElement("td").text("None");
            unit.activities()
                    .forEach(one -> (one.kind() == Kind.INCIDENT ? incident : lab)
                            .text(one.stateLabel())
                            .addClass(one.isDone() ? "done" : "open"));
        }
        return new Html(table.outerHtml());
    }

    private static Paragraph dim(String text) {
        var paragraph = new Paragraph(text);
        paragraph.addClassName("dim");
        return paragraph;
    }
}
