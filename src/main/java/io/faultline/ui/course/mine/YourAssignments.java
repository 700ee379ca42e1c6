package io.faultline.ui.course.mine;

import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Header;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.course.assignments.MyAssignment;
import io.faultline.course.grades.ReportCard;
import io.faultline.ui.shell.LocalTimes;
import java.time.Instant;
import java.util.List;

/// What a learner has been given to do; what is due next comes first.
final class YourAssignments extends Section {
    private static final int ALWAYS_SHOWN = 3;

    YourAssignments(List<MyAssignment> mine, MineServices services, LocalTimes times, Instant now) {
        addClassNames("shelf", "your-assignments");
        var title = new H2("Your assignments");
        title.setId("assignments");
        getElement().setAttribute("aria-labelledby", "assignments");
        var zone = new Span("Times in " + times.zoneWords(now));
        zone.addClassNames("dim", "xs");
        List<ReportCard.Entry> grades = services.reportCards().mine().stream()
                .flatMap(card -> card.entries().stream())
                .toList();
        var list = new UnorderedList();
        var others = new UnorderedList();
        mine.stream().sorted(MineOrder.nextFirst(now)).forEach(given -> {
            boolean shown = list.getComponentCount() < ALWAYS_SHOWN || MineOrder.isToDo(given, now);
            (shown ? list : others).add(new ListItem(new YourCard(given, grades, services, times, now)));
        });
        add(new Header(title, zone), list);
        if (others.getComponentCount() > 0) {
            add(new NativeDetails(others.getComponentCount() + " more: submitted, upcoming or closed", others));
        }
    }
}
