package io.faultline.ui.lab.inspector;

import com.vaadin.flow.component.HtmlContainer;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.eventlog.LogEntry;
import io.faultline.eventlog.Message;
import io.faultline.fabric.HostId;
import io.faultline.fabric.host.Host;
import io.faultline.ui.fabric.Glyph;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.HostLogs;
import io.faultline.ui.lab.pane.LogFilter;
import io.faultline.ui.lab.pane.SeenPane;
import io.faultline.ui.lab.words.Levels;
import io.faultline.ui.lab.words.Moments;
import io.faultline.workbench.Attempt;
import java.time.LocalTime;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/// Event Viewer in the width of the inspector: the logs of the hosts, the newest first. A click asks why.
public final class LogPane extends SeenPane {
    private final LocalTime startsAt;
    private final HostLogs logs;
    private final LongConsumer why;
    private final LogFilter filter = new LogFilter(() -> last().ifPresent(this::draw));
    private final NativeButton opener = new NativeButton("Filter", click -> open(!filter.isVisible()));
    private final Paragraph none = new Paragraph();
    private final NewestFirst<LogEntry> list = new NewestFirst<>(this::item);

    /// @param why asked when an entry is chosen
    public LogPane(Attempt attempt, LongConsumer why) {
        this.startsAt = attempt.startsAt();
        this.logs = new HostLogs(attempt.stretches());
        this.why = why;
        opener.addClassNames("btn", "small");
        open(false);
        none.addClassName("faint");
        add(filter, none, list);
    }

    /// Shows and hides the filter, which is large beside a list that is not.
    public NativeButton opener() {
        return opener;
    }

    private void open(boolean is) {
        filter.setVisible(is);
        opener.getElement().setAttribute("aria-expanded", Boolean.toString(is));
    }

    @Override
    protected void draw(Glance glance) {
        filter.offer(glance.view().state().hosts().stream().map(Host::id).toList());
        List<LogEntry> all = logs.of(glance);
        list.show(all.reversed().stream()
                .filter(filter::takes)
                .limit(NewestFirst.MOST)
                .toList());
        none.setVisible(list.getComponentCount() == 0);
        none.setText(all.isEmpty() ? "No events have been logged yet." : "No events match the filter.");
    }

    @Override
    protected void goOn(Glance later) {}

    private ListItem item(LogEntry entry) {
        Message message = entry.message();
        Span level = new Span(
                new Glyph(Levels.mark(message.level())),
                new Span(message.level().toString()));
        level.addClassNames("st", Levels.tone(message.level()));
        Span time = new Span(Moments.timeOfDay(entry.at(), startsAt));
        time.addClassNames("num", "faint");
        Span id = new Span("Event " + message.id());
        id.addClassNames("num", "event-id");
        Div head = new Div(level, time, id);
        head.addClassName("event-head");
        HtmlContainer text = new Div(entry.text());
        if (!entry.isBackground()) {
            text = new NativeButton(entry.text(), click -> why.accept(entry.cause()));
            text.setTitle("Show the cause");
        }
        text.addClassName(text instanceof NativeButton ? "why-what" : "event-text");
        Span where = new Span(entry.hosts().stream().map(HostId::name).collect(Collectors.joining(", ")) + " · "
                + message.log().title());
        where.addClassNames("xs", "faint");
        return new ListItem(head, text, where);
    }
}
