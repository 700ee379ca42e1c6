package io.faultline.ui.advisor.simulation;

import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.OrderedList;
import com.vaadin.flow.component.html.Span;
import io.faultline.kernel.SimTime;
import io.faultline.planning.simulation.Outcome;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.text.BrokenWords;
import io.faultline.ui.fabric.text.EventWords;
import io.faultline.units.Plural;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// What was typed and what followed, with the time since it began.
final class Timeline extends OrderedList {

    private record Entry(SimTime at, ListItem item) {}

    Timeline(Outcome outcome) {
        addClassName("timeline");
        SimTime began = outcome.done().getFirst().at();
        List<Entry> typed = outcome.done().stream()
                .map(line -> new Entry(line.at(), item(began, line.at(), new Code(line.text()))))
                .toList();
        List<Entry> seen = outcome.moments().stream()
                .map(moment -> new Entry(
                        moment.at(),
                        item(
                                began,
                                moment.at(),
                                new Span(EventWords.of(moment.event())),
                                Pieces.span("away", away(moment.away())))))
                .toList();
        Stream.concat(typed.stream(), seen.stream())
                .sorted(Comparator.comparing(Entry::at))
                .forEach(entry -> add(entry.item()));
    }

    private static ListItem item(SimTime began, SimTime at, com.vaadin.flow.component.Component... words) {
        var item = new ListItem(Pieces.span("num", BrokenWords.clock(Duration.ofNanos(at.microsSince(began) * 1_000))));
        item.add(words);
        return item;
    }

    private static String away(int count) {
        return count == 0 ? "all VMs online" : Plural.of(count, "VM down", "VMs down");
    }
}
