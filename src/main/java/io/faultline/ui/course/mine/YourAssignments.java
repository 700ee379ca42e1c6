package io.faultline.ui.course.mine;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Header;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.assignments.MyAssignment;
import io.faultline.course.grades.GradeCell;
import io.faultline.course.grades.ReportCard;
import io.faultline.lab.Mode;
import io.faultline.lab.course.CoursePlan;
import io.faultline.lab.course.CourseUnit;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.workbench.TourProgress;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// What a learner has been given to do; what is due next comes first.
final class YourAssignments extends Section {

    /// Creates the list.
    ///
    /// @param primary the first button that starts work is the primary button of the page
    YourAssignments(List<MyAssignment> mine, MineServices services, LocalTimes times, Instant now, boolean primary) {
        addClassNames("shelf", "your-assignments");
        var title = new H2("Your assignments");
        title.setId("assignments");
        getElement().setAttribute("aria-labelledby", "assignments");
        var zone = new Span("Times in " + times.zoneWords(now));
        zone.addClassNames("dim", "xs");
        List<ReportCard.Entry> grades = services.reportCards().mine().stream()
                .flatMap(card -> card.entries().stream())
                .toList();
        CoursePlan course = services.labs().course();
        var agenda = AssignmentAgenda.of(
                mine,
                course,
                grades.stream()
                        .filter(ReportCard.Entry::isNotDone)
                        .map(entry -> entry.column().assignment().id())
                        .collect(Collectors.toSet()),
                now);
        Optional<MyAssignment> first = agenda.next().stream()
                .filter(given ->
                        primary && MineState.of(given, times, now).act().isPresent())
                .findFirst();
        Function<List<MyAssignment>, UnorderedList> cards = some -> new UnorderedList(some.stream()
                .map(given -> new ListItem(
                        new YourCard(given, grades, services, times, now, first.equals(Optional.of(given)))))
                .toArray(ListItem[]::new));
        add(new Header(title, zone));
        if (mine.stream()
                .anyMatch(given ->
                        given.mode() != Mode.EXAM && course.unitOf(given.lab()).isPresent())) {
            course.tour()
                    .filter(_ -> services.tour().status() != TourProgress.Status.FINISHED)
                    .map(YourAssignments::tourLink)
                    .ifPresent(this::add);
        }
        add(cards.apply(agenda.next()));
        if (!agenda.others().isEmpty()) {
            Set<AssignmentId> graded = grades.stream()
                    .filter(entry -> entry.cell().flatMap(GradeCell::points).isPresent())
                    .map(entry -> entry.column().assignment().id())
                    .collect(Collectors.toSet());
            add(new NativeDetails(agenda.summary(times, graded), cards.apply(agenda.others())));
        }
    }

    /// The tour has no grade, so it is not an assignment.
    private static Paragraph tourLink(CourseUnit tour) {
        var link = new Paragraph(
                new Span("These labs build on unit " + tour.number() + ", which is not graded: "),
                new Anchor(TourProgress.PATH, tour.title()));
        link.addClassNames("s", "tour-link");
        return link;
    }
}
