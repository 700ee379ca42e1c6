package io.faultline.ui.lab.map;

import io.faultline.fabric.state.FabricState;
import io.faultline.ui.lab.menus.ObjectMenu;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.PaneTabs;
import io.faultline.ui.lab.pane.SeenPane;
import io.faultline.ui.lab.words.EnvironmentSize;
import io.faultline.ui.lab.words.ReplicaWords;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.view.Aid;
import java.time.LocalTime;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// The picture's twin in tables, in the manner of Failover Cluster Manager's tree: it shows all that the picture
/// shows, and does all that the picture does, by keyboard too.
public final class ListTwin extends SeenPane {
    private static final String ROLES = "Roles";
    private static final String DRIVES = "Physical Disks";
    private static final String REPLICATION = "Replication";

    private final Bench bench;
    private final Attempt attempt;
    private final LongConsumer why;

    private @Nullable PaneTabs pages;
    private VmFilter filter = VmFilter.NONE;

    /// @param why asked when an event is chosen
    public ListTwin(Bench bench, Attempt attempt, LongConsumer why) {

        this.bench = bench;
        this.attempt = attempt;
        this.why = why;

        addClassName("list-twin");
    }

    /// Shows the Roles table with the VMs that match.
    void filterRoles(VmFilter next) {
        filter = next;
        pages().reveal(ROLES);
    }

    /// Made when somebody first looks: tables weigh much, and most never open them.
    private PaneTabs pages() {
        PaneTabs made = pages;
        if (made == null) {
            made = tables();
            pages = made;
            add(made);
        }
        return made;
    }

    private PaneTabs tables() {
        LocalTime startsAt = attempt.startsAt();
        PaneTabs pages = new PaneTabs("Failover Cluster Manager");
        boolean large = last().filter(
                        glance -> EnvironmentSize.isLarge(glance.view().state()))
                .isPresent();
        pages.tab(
                ROLES,
                large
                        ? page(
                                ROLES,
                                "No VMs match the filter.",
                                ListRows.largeRoleColumns(),
                                glance -> ListRows.largeRoles(glance, filter, bench.expectedReturns(glance)))
                        : page(ROLES, "No roles.", ListRows.roleColumns(), glance -> ListRows.roles(glance, filter)));
        pages.lazyTab("Nodes", () -> page("Nodes", "No hosts.", ListRows.nodeColumns(large), ListRows::nodes));
        pages.lazyTab("Storage", () -> page("Storage", "No disks.", ListRows.diskColumns(large), ListRows::disks));
        pages.lazyTab(DRIVES, () -> page(DRIVES, "No physical disks.", DriveRows.columns(), DriveRows::of));
        pages.offer(DRIVES, false);
        pages.lazyTab(
                REPLICATION,
                () -> page(
                        REPLICATION,
                        "No VMs are replicated.",
                        ReplicaRows.columns(),
                        glance -> ReplicaRows.of(glance, startsAt)));
        pages.offer(REPLICATION, false);
        pages.lazyTab(
                "Networks",
                () -> new ListPage(bench, "Networks", "No networks.", ListRows.networkColumns(), ListRows::networks));
        pages.lazyTab("Cluster Events", () -> new LogPage(bench, attempt, why));
        return pages;
    }

    private ListPage page(String name, String none, List<ListColumn> columns, Function<Glance, List<ListRow>> rows) {
        ListPage page = new ListPage(bench, name, none, columns, rows.andThen(all -> disclosed(columns, all)));
        return page.withActions(new ObjectMenu(bench));
    }

    @Override
    protected void goOn(Glance later) {
        pages().pass(later);
    }

    @Override
    protected void draw(Glance glance) {
        FabricState state = glance.view().state();
        pages().offer(DRIVES, !state.storage().drives().isEmpty());
        pages().offer(REPLICATION, ReplicaWords.isOffered(state));
        pages().show(glance);
    }

    /// The Information column is the simulator's explanation, so it is empty while the map is withheld.
    private List<ListRow> disclosed(List<ListColumn> columns, List<ListRow> rows) {
        int column = columns.stream().map(ListColumn::name).toList().indexOf("Information");
        return bench.allows(Aid.MAP) || column < 0
                ? rows
                : rows.stream().map(row -> row.withEmptyCell(column)).toList();
    }
}
