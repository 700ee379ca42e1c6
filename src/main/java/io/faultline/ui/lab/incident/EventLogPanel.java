package io.faultline.ui.lab.incident;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Header;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.NativeTableBody;
import com.vaadin.flow.component.html.NativeTableRow;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.dom.Element;
import io.faultline.console.Shell;
import io.faultline.eventlog.LogEntry;
import io.faultline.eventlog.Message;
import io.faultline.fabric.HostId;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.state.FabricState;
import io.faultline.ui.fabric.text.Amounts;
import io.faultline.ui.lab.inspector.OneStop;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.HostLogs;
import io.faultline.ui.lab.pane.LogFilter;
import io.faultline.ui.lab.pane.Pane;
import io.faultline.workbench.Attempt;
import java.time.LocalTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.HtmlUtils;

/// Lists the event logs of the reachable hosts, newest first. As in Event Viewer, only the selected event shows
/// its message.
public final class EventLogPanel extends Section implements Pane {
    private static final int PAGE_SIZE = 50;

    private final LocalTime startsAt;
    private final HostLogs logs;
    private final LogFilter filter = new LogFilter(() -> showAtMost(PAGE_SIZE));
    private final NativeTableBody body;
    private final Map<LogEntry, Element> rows = new HashMap<>();
    private final Paragraph note = new Paragraph();
    private final NativeButton older = new NativeButton("Show older events");
    private final Section details = new Section();
    private int limit = PAGE_SIZE;
    private @Nullable Glance latest;
    private @Nullable Element selected;

    public EventLogPanel(Attempt attempt) {
        startsAt = attempt.startsAt();
        logs = new HostLogs(attempt.stretches());
        addClassName("incident-log");
        getElement().setAttribute("aria-label", "Event log");
        var table = new NativeTable();
        NativeTableRow header = table.getHead().addRow();
        List.of("Level", "Date and Time", "Host", "Source", "Event ID")
                .forEach(column -> header.addHeaderCell().setText(column));
        body = table.getBody();
        OneStop.on(body);
        body.addAttachListener(
                _ -> body.getElement().executeJs("this.addEventListener('focusin', event => event.target.click())"));
        older.addClassNames("btn", "small");
        older.addClickListener(_ -> showAtMost(limit + PAGE_SIZE));
        var list = new Div(note, table, older);
        list.addClassName("events");
        details.addClassName("details");
        details.getElement()
                .setAttribute("aria-label", "Event details")
                .setAttribute("aria-live", "polite")
                .setAttribute("tabindex", "0");
        clearSelection();
        add(new Header(new H2("Event log"), filter), list, details);
    }

    private void showAtMost(int count) {
        limit = count;
        if (latest != null) {
            show(latest);
        }
    }

    @Override
    public void show(Glance glance) {
        latest = glance;
        FabricState state = glance.view().state();
        List<HostId> hosts = state.hosts().stream()
                .map(Host::id)
                .filter(host -> !state.isAzure(host))
                .toList();
        filter.offer(hosts);
        List<LogEntry> matches = logs.of(glance).reversed().stream()
                .flatMap(entry -> entry.hosts().stream()
                        .filter(host -> state.host(host).isRunning())
                        .map(host -> new LogEntry(
                                entry.cause(), entry.at(), entry.message(), entry.text(), List.of(host), entry.data())))
                .filter(filter::takes)
                .distinct()
                .limit(limit + 1L)
                .toList();
        older.setVisible(matches.size() > limit);
        showRows(matches.subList(0, Math.min(limit, matches.size())));
        List<String> unreachable = hosts.stream()
                .filter(host -> !state.host(host).isRunning())
                .map(HostId::name)
                .toList();
        note.setText((matches.isEmpty() ? "No events found. " : "")
                + (unreachable.isEmpty() ? "" : "The logs of " + Amounts.names(unreachable) + " cannot be read."));
    }

    /// Keeps the rows that stay, and with them the focus and the scroll position.
    private void showRows(List<LogEntry> entries) {
        Set<LogEntry> removed = new HashSet<>(rows.keySet());
        entries.forEach(removed::remove);
        removed.forEach(entry -> Objects.requireNonNull(rows.remove(entry)).removeFromParent());
        for (int index = 0; index < entries.size(); index++) {
            Element row = rows.computeIfAbsent(entries.get(index), this::row);
            if (row.getParent() == null) {
                body.getElement().insertChild(index, row);
            }
        }
        if (selected != null && selected.getParent() == null) {
            clearSelection();
        }
    }

    private Element row(LogEntry entry) {
        Message message = entry.message();
        String glyph = switch (message.level()) {
            case CRITICAL, ERROR -> "down";
            case WARNING -> "isolated";
            case INFORMATION -> "open";
        };
        var row = new Element("tr");
        // One string for each row needs far less heap than a component for each cell.
        row.setProperty(
                "innerHTML",
                String.format(
                        Locale.ROOT,
                        """
                        <td><button type="button" aria-label="%2$s, event %6$d on %4$s">\
                        <fl-glyph name="%1$s"></fl-glyph>%2$s</button></td>\
                        <td class="num">%3$s</td><td>%4$s</td><td>%5$s</td><td class="num">%6$d</td>""",
                        glyph,
                        message.level(),
                        Shell.formatDate(startsAt, entry.at()),
                        HtmlUtils.htmlEscape(entry.hosts().getFirst().name()),
                        HtmlUtils.htmlEscape(message.source()),
                        message.id()));
        row.addEventListener("click", _ -> select(row, entry));
        return row;
    }

    private void select(Element row, LogEntry entry) {
        clearSelection();
        selected = row.setAttribute("aria-current", "true");
        Message message = entry.message();
        var origin = new Paragraph("Log: " + message.log());
        origin.addClassNames("xs", "faint");
        details.removeAll();
        details.add(new H3("Event " + message.id() + ", " + message.source()), new Paragraph(entry.text()), origin);
    }

    private void clearSelection() {
        if (selected != null) {
            selected.removeAttribute("aria-current");
            selected = null;
        }
        var prompt = new Paragraph("Select an event to read its message.");
        prompt.addClassName("faint");
        details.removeAll();
        details.add(prompt);
    }
}
