package io.faultline.ui.lab.inspector;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import io.faultline.eventlog.LogEntry;
import io.faultline.fabric.host.Host;
import io.faultline.ui.fabric.text.Causes;
import io.faultline.ui.lab.pane.EventLogView;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.HostLogs;
import io.faultline.ui.lab.pane.LogFilter;
import io.faultline.ui.lab.pane.Pane;
import io.faultline.ui.lab.pane.ResultNotes;
import io.faultline.ui.lab.pane.Segments;
import io.faultline.ui.lab.pane.SimulationNote;
import io.faultline.ui.lab.words.Moments;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.view.Aid;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The Events panel: the Windows event logs of the hosts or, on request, the simulation log. Each event leads to its
/// explanation.
public final class EventTab extends Div implements Pane {
    private final Attempt attempt;
    private final LongConsumer why;
    private final Predicate<Glance> explains;
    private final HostLogs logs;
    private final EventLogView view;
    private final NativeButton filterButton = new NativeButton("Filter", _ -> toggleFilter());
    private final Div toolbar = new Div();
    private @Nullable LogFilter filter;
    private @Nullable HappeningsPane simulationLog;
    private @Nullable Glance last;
    private boolean explained;

    /// Creates the panel.
    ///
    /// @param why      opens the explanation of the event with a sequence number
    /// @param explains whether causes may be shown
    public EventTab(Attempt attempt, LongConsumer why, Predicate<Glance> explains) {
        this.attempt = attempt;
        this.why = why;
        this.explains = explains;
        logs = new HostLogs(attempt.stretches());
        view = new EventLogView("Time", at -> Moments.timeOfDay(at, attempt.startsAt()), this::explanationOf);
        addClassName("event-tab");

        filterButton.addClassNames("btn", "small", "quiet");
        filterButton.getElement().setAttribute("aria-expanded", "false");
        toolbar.addClassName("event-choice");
        toolbar.add(
                new Segments<Boolean>("Log", this::selectLog)
                        .with(true, "Event logs")
                        .with(false, "Simulation log"),
                filterButton);
        add(toolbar, view);
    }

    private void selectLog(boolean windows) {
        if (simulationLog == null) {
            simulationLog = new HappeningsPane(attempt, why, explains);
            toolbar.add(simulationLog.options());
            add(simulationLog);
        }
        simulationLog.setVisible(!windows);
        simulationLog.options().setVisible(!windows);
        view.setVisible(windows);
        filterButton.setVisible(windows);
        if (filter != null) {
            filter.setVisible(windows);
        }
        redraw();
    }

    /// Closing the filter removes it, so that no hidden filter withholds events.
    private void toggleFilter() {
        if (filter == null) {
            filter = new LogFilter(() -> {
                view.reset();
                redraw();
            });
            addComponentAtIndex(1, filter);
        } else {
            remove(filter);
            filter = null;
        }
        filterButton.getElement().setAttribute("aria-expanded", Boolean.toString(filter != null));
        redraw();
    }

    private void redraw() {
        if (last != null) {
            show(last);
        }
    }

    @Override
    public void show(Glance glance) {
        last = glance;
        if (simulationLog != null && simulationLog.isVisible()) {
            simulationLog.show(glance);
            return;
        }
        LogFilter active = filter;
        if (active != null) {
            active.offer(glance.view().state().hosts().stream().map(Host::id).toList());
        }
        view.show(() -> logs.of(glance).reversed().stream().filter(entry -> active == null || active.takes(entry)));
        if (explained != explains.test(glance)) {
            explained = !explained;
            view.refreshDetails();
        }
        view.selectNewestError();
        String none = active == null ? "No events have been logged yet." : "No events match the filter.";
        view.setNote(view.isEmpty() ? none : "");
    }

    private List<Component> explanationOf(LogEntry entry) {
        if (entry.isBackground() || !explained || last == null) {
            return List.of();
        }
        var button = new NativeButton("Why did this happen?", _ -> why.accept(entry.cause()));
        button.addClassNames("btn", "small");
        var actions = new Div(button);
        actions.addClassName("event-actions");
        if (attempt.view().allows(Aid.EXPLANATIONS)) {
            new Causes(last.events(), last.given())
                    .event(entry.cause())
                    .flatMap(cause -> SimulationNote.of(ResultNotes.of(cause.event())))
                    .ifPresent(actions::add);
        }
        return List.of(actions);
    }
}
