package io.faultline.ui.lab.inspector;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.OrderedList;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.fabric.event.ClusterEvent;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.Recorded;
import io.faultline.ui.fabric.text.Causes;
import io.faultline.ui.fabric.text.DisplayNames;
import io.faultline.ui.fabric.text.PlacementWords;
import io.faultline.ui.fabric.view.Thing;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.CommandCode;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.OneStop;
import io.faultline.ui.lab.pane.Pane;
import io.faultline.ui.lab.pane.ResultNotes;
import io.faultline.ui.lab.pane.SimulationNote;
import io.faultline.ui.lab.words.Moments;
import io.faultline.ui.lab.words.Things;
import io.faultline.workbench.model.HiddenSetup;
import io.faultline.workbench.view.Aid;
import java.time.LocalTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The Why panel: the latest events with their causes, for everything or for the selected object, or the chain of one
/// event back to its root cause.
public final class WhyTab extends Div implements Pane {
    static final String HIDDEN = "Hidden until you have answered the open questions.";

    private static final int MOST_SIMILAR = 16;

    private final Bench bench;
    private final Predicate<Glance> explains;
    private final LocalTime startsAt;
    private final Div head = new Div();
    private final OrderedList list = new OrderedList();
    private final Map<EntryKey, ListItem> shown = new HashMap<>();

    private OptionalLong asked = OptionalLong.empty();
    private @Nullable Glance last;
    private @Nullable Told told;

    /// What is on the screen; the same again needs no work.
    private record Told(long newest, OptionalLong asked, Optional<Thing> thing) {}

    /// Identifies an entry that has not changed.
    private record EntryKey(long newest, int size) {
        static EntryKey of(WhyEntry entry) {
            return new EntryKey(entry.event().seq(), entry.events().size());
        }
    }

    public WhyTab(Bench bench, LocalTime startsAt, Predicate<Glance> explains) {
        this.explains = explains;
        this.bench = bench;
        this.startsAt = startsAt;
        addClassName("why-tab");
        head.addClassName("why-head");
        list.addClassName("why");
        OneStop.on(list);
        add(head, list);
    }

    /// Shows the chain of one event.
    public void ask(long seq) {
        turnTo(OptionalLong.of(seq));
    }

    /// The button that had the focus is replaced, so the focus moves to the first one of the new content.
    private void turnWithFocus(OptionalLong event) {
        turnTo(event);
        getElement().executeJs("this.querySelector('button')?.focus({preventScroll: true})");
    }

    private void turnTo(OptionalLong event) {
        asked = event;
        if (last != null) {
            show(last);
        }
        getElement().executeJs("if (this.parentElement) this.parentElement.scrollTop = 0");
    }

    @Override
    public void show(Glance glance) {
        last = glance;
        if (!explains.test(glance)) {
            told = null;
            clear();
            head.setText(HIDDEN);
            return;
        }
        long newest = glance.events().isEmpty() ? 0 : glance.events().getLast().seq();
        Told now = new Told(newest, asked, bench.selected());
        Told before = glance.view().full() ? null : told;
        told = now;
        boolean sameSubject = before != null && before.asked.equals(asked) && before.thing.equals(now.thing);
        if (sameSubject
                && (now.equals(before) || (asked.isPresent() && shown.isEmpty() && list.getComponentCount() > 0))) {
            return; // newer events do not change a chain
        }
        if (!sameSubject) {
            clear();
        }
        head.removeAll();
        var causes = new Causes(
                glance.events(), glance.given(), DisplayNames.of(glance.view().state()));
        Optional<Recorded<Event>> event = asked.isPresent() ? causes.event(asked.getAsLong()) : Optional.empty();
        long setupEnd = glance.view().hiddenSetup().map(HiddenSetup::lastEvent).orElse(Long.MIN_VALUE);
        if (event.isPresent()) {
            clear();
            chain(causes, event.get());
        } else if (asked.isPresent() && asked.getAsLong() <= setupEnd) {
            head.add(new Span("This happened before the lab started, so its cause is not shown."), backButton());
        } else {
            latest(glance.view().state(), causes, WhyChoice.of(glance.events(), causes, bench.selected()));
        }
    }

    private void clear() {
        list.removeAll();
        shown.clear();
    }

    private NativeButton backButton() {
        NativeButton back = new NativeButton("Show all events", _ -> turnWithFocus(OptionalLong.empty()));
        back.addClassNames("btn", "small", "quiet");
        return back;
    }

    private void chain(Causes causes, Recorded<Event> event) {
        head.add(new Span("From this event back to its root cause"), backButton());
        List<Recorded<Event>> chain = causes.explanation(event);
        for (Recorded<Event> entry : chain) {
            Causes.Step step = causes.step(entry);
            var what = new Span(step.what());
            what.addClassName("why-what");
            var content = new Div(what, because(step));
            if (bench.allows(Aid.EXPLANATIONS)) {
                SimulationNote.of(ResultNotes.of(entry.event())).ifPresent(content::add);
            }
            addNodes(content, entry.event());
            list.add(item(entry, content, entry.equals(chain.getLast()) ? "root" : "chain"));
        }
    }

    /// Entries that have not changed stay, so that whoever is reading keeps their place.
    private void latest(FabricState state, Causes causes, List<WhyEntry> entries) {
        bench.selected().ifPresent(thing -> head.add(new Span("Events for " + Things.title(state, thing))));
        if (entries.isEmpty()) {
            head.add(new Span(
                    bench.selected().isPresent()
                            ? "No events yet."
                            : "No events yet. Run a command or inject a fault."));
        }
        Set<EntryKey> outdated = new HashSet<>(shown.keySet());
        entries.forEach(entry -> outdated.remove(EntryKey.of(entry)));
        outdated.forEach(key -> list.remove(Objects.requireNonNull(shown.remove(key))));
        for (int index = 0; index < entries.size(); index++) {
            WhyEntry entry = entries.get(index);
            ListItem item = shown.computeIfAbsent(EntryKey.of(entry), _ -> item(causes, entry));
            if (item.getParent().isEmpty()) {
                list.addComponentAtIndex(index, item);
            }
        }
    }

    private ListItem item(Causes causes, WhyEntry entry) {
        var content = new Div();
        String tone = "";
        for (Recorded<Event> headline : entry.headlines()) {
            content.add(button(causes.step(headline)));
            tone = tone.isEmpty() ? WhyChoice.tone(headline.event()) : tone;
        }
        content.add(because(causes.step(entry.event())));
        List<Recorded<Event>> similar = entry.similar();
        if (!similar.isEmpty()) {
            content.add(similar(causes, similar));
        }
        if (entry.event().event() instanceof ClusterEvent.RolePlacementFailed failed) {
            addNodes(content, failed);
        }
        return item(entry.event(), content, tone);
    }

    private ListItem item(Recorded<Event> event, Div content, String tone) {
        Span time = new Span(Moments.timeOfDay(event.at(), startsAt));
        time.addClassNames("why-time", "num");
        ListItem item = new ListItem(time, content);
        if (!tone.isEmpty()) {
            item.addClassName(tone);
        }
        return item;
    }

    private NativeButton button(Causes.Step step) {
        var button = new NativeButton(
                step.what(), _ -> turnWithFocus(OptionalLong.of(step.entry().seq())));
        button.addClassName("why-what");
        button.setTitle("Show the chain of causes");
        return button;
    }

    private static Paragraph because(Causes.Step step) {
        Paragraph because = new Paragraph(step.because());
        step.line().ifPresent(line -> {
            because.add(" ");
            because.add(new CommandCode(line));
        });
        return because;
    }

    private static void addNodes(Div content, Event event) {
        List<String> nodes = PlacementWords.of(event);
        if (!nodes.isEmpty()) {
            UnorderedList items = new UnorderedList();
            items.addClassName("why-nodes");
            nodes.forEach(node -> items.add(new ListItem(node)));
            content.add(items);
        }
    }

    /// The list is created when it is first opened.
    private Component similar(Causes causes, List<Recorded<Event>> events) {
        List<Causes.Step> steps =
                events.stream().limit(MOST_SIMILAR).map(causes::step).toList();
        int omitted = events.size() - steps.size();
        String since = Moments.timeOfDay(events.getLast().at(), startsAt);
        UnorderedList items = new UnorderedList();
        items.addClassName("why-nodes");
        NativeDetails details = new NativeDetails(events.size() + " more with this cause", items);
        details.addClassName("why-similar");
        details.addToggleListener(_ -> {
            if (items.getComponentCount() == 0) {
                steps.forEach(step -> items.add(
                        new ListItem(new Span(Moments.timeOfDay(step.entry().at(), startsAt) + " "), button(step))));
                if (omitted > 0) {
                    items.add(new ListItem(omitted + " more since " + since));
                }
            }
        });
        return details;
    }
}
