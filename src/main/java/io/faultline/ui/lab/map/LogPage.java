package io.faultline.ui.lab.map;

import com.vaadin.flow.component.html.Div;
import io.faultline.fabric.host.Host;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.HostLogs;
import io.faultline.ui.lab.pane.LogFilter;
import io.faultline.ui.lab.pane.Pane;
import io.faultline.workbench.Attempt;
import java.time.LocalTime;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// The event logs of the hosts in a table, with what Event Viewer filters by above it.
final class LogPage extends Div implements Pane {
    private static final int MOST = 500;

    private final HostLogs logs;
    private final LocalTime startsAt;
    private final LogFilter filter = new LogFilter(this::again);
    private final ListPage table;
    private @Nullable Glance last;

    /// @param why asked when an entry is chosen
    LogPage(Bench bench, Attempt attempt, LongConsumer why) {
        this.logs = new HostLogs(attempt.stretches());
        this.startsAt = attempt.startsAt();
        this.table = new ListPage(bench, "Cluster Events", "No events match the filter.", LogRows.columns(), this::rows)
                .onRow(row -> {
                    if (LogRows.cause(row) > 0) {
                        why.accept(LogRows.cause(row));
                    }
                });
        addClassName("log-page");
        add(filter, table);
    }

    private List<ListRow> rows(Glance glance) {
        return LogRows.of(
                logs.of(glance).reversed().stream()
                        .filter(filter::takes)
                        .limit(MOST)
                        .toList(),
                startsAt);
    }

    private void again() {
        Glance glance = last;
        if (glance != null) {
            table.show(glance);
        }
    }

    @Override
    public void show(Glance glance) {
        last = glance;
        filter.offer(glance.view().state().hosts().stream().map(Host::id).toList());
        table.show(glance);
    }
}
