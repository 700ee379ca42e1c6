package io.faultline.ui.shell.start;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Header;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.lab.incident.IncidentSeries;
import io.faultline.ui.fabric.Glyph;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.shell.Ago;
import io.faultline.units.Plural;
import io.faultline.workbench.model.AttemptRow;
import io.faultline.workbench.model.Task;
import java.time.Instant;
import java.util.List;

/// The visitor's own attempts, the one last seen first.
final class AttemptList extends Section {

    private static final int MOST = 3;

    AttemptList(List<AttemptRow> mine, Instant now) {
        addClassNames("shelf", "attempts");
        var title = new H2("Your attempts");
        title.setId("benches");
        getElement().setAttribute("aria-labelledby", "benches");
        var header = new Header(title);
        var list = new UnorderedList();
        mine.stream().limit(MOST).forEach(row -> list.add(line(row, now)));
        add(header, list);
        if (mine.size() > MOST) {
            add(ExpandableList.of(
                    Plural.of(mine.size() - MOST, "earlier attempt"),
                    () -> mine.stream().skip(MOST).map(row -> line(row, now))));
        }
    }

    private static ListItem line(AttemptRow row, Instant now) {
        boolean over = row.handedIn().isPresent();
        var link = new Anchor((over ? "/result/" : "/bench/") + row.id(), row.title());
        return new ListItem(
                link,
                dim(kind(row)),
                new Span(row.given() ? "Assignment" : "Practice"),
                state(row),
                dim("started " + Ago.words(row.since(), now)),
                dim("last active " + Ago.words(row.lastSeen(), now)));
    }

    private static String kind(AttemptRow row) {
        if (row.task() instanceof Task.OfLab(var lab)) {
            return IncidentSeries.ofId(lab).isPresent()
                    ? "Incident"
                    : row.mode().shown();
        }
        return "Sandbox";
    }

    private static Span state(AttemptRow row) {
        boolean over = row.handedIn().isPresent();
        boolean closed = row.closed().isPresent();
        var state = new Span(new Glyph(over ? Mark.DONE : closed ? Mark.SAVED : Mark.BOOTING));
        state.add(new Span(over ? "Submitted" : closed ? "Closed" : "In progress"));
        state.addClassName("st");
        return state;
    }

    private static Span dim(String words) {
        var span = new Span(words);
        span.addClassName("dim");
        return span;
    }
}
