package io.faultline.ui.lab.migration;

import com.vaadin.flow.component.html.Span;
import io.faultline.fabric.event.ClusterEvent;
import io.faultline.fabric.event.ClusterEvent.RoleFailedOver;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.HostEvent;
import io.faultline.fabric.event.MigrationEvent;
import io.faultline.fabric.event.NetworkEvent;
import io.faultline.fabric.event.RoleEvent;
import io.faultline.fabric.migration.Migration;
import io.faultline.fabric.migration.MigrationPhase;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.Recorded;
import io.faultline.ui.fabric.MigrationChart;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.fabric.view.StateView;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.FactList;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.NoteBlock;
import io.faultline.workbench.view.Aid;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The live migration under way, pass by pass, and its report when it is over. Of several the one of the selected VM,
/// else the latest; a report makes room for another thing that is selected.
public final class MigrationCard extends TransferCard<MigrationStory> {
    private final MigrationChart chart = new MigrationChart();
    private final Span route = new Span();
    private final CopyPicture disks = new CopyPicture();
    private final FactList facts = new FactList();
    private final ShareBar wire = new ShareBar();
    private final Span queue = new Span();
    private final Curve curve = new Curve();

    public MigrationCard(Bench bench) {
        super(bench, "migration", "Live migration");
        route.addClassNames("xs", "dim", "route");
        queue.addClassNames("xs", "dim");
        add(route, disks, chart, facts, wire, queue);
        if (bench.allows(Aid.EXPLANATIONS)) {
            add(NoteBlock.chip("migration.policy"));
        }
    }

    @Override
    Optional<MigrationStory> findLatest(Glance glance, Optional<String> vm) {
        return MigrationStory.last(glance.events(), vm);
    }

    @Override
    long idOf(MigrationStory story) {
        return story.id();
    }

    @Override
    @Nullable
    Recorded<Event> endOf(MigrationStory story) {
        return story.end();
    }

    /// The downtime of a VM without a network is its outage, not the blackout that the chart shows.
    @Override
    boolean isIncidental(Glance glance, MigrationStory story) {
        boolean cutOff = false;
        for (Recorded<Event> entry : glance.events()) {
            switch (entry.event()) {
                case NetworkEvent.VmNetworkLost e when e.vm().equals(story.vm()) -> cutOff = true;
                case NetworkEvent.VmNetworkRestored e when e.vm().equals(story.vm()) -> cutOff = false;
                case MigrationEvent.LiveMigrationStarted e
                when e.id() == story.id() -> {
                    return cutOff;
                }
                default -> {}
            }
        }
        return false;
    }

    /// A successful migration says nothing about a VM that has crashed or failed over since.
    @Override
    boolean isOutdated(Glance glance, MigrationStory story) {
        var end = story.end();
        return end != null
                && end.event() instanceof MigrationEvent.LiveMigrationCompleted
                && glance.events().reversed().stream()
                        .takeWhile(entry -> entry.seq() > end.seq())
                        .anyMatch(entry -> switch (entry.event()) {
                            case HostEvent.HostPowerLost e -> e.vms().contains(story.vm());
                            case HostEvent.HostCrashed e -> e.vms().contains(story.vm());
                            case HostEvent.HostHung e -> e.vms().contains(story.vm());
                            case ClusterEvent.QuorumLost e -> e.stopped().contains(story.vm());
                            case RoleEvent.GuestCrashed e -> e.vm().equals(story.vm());
                            case RoleFailedOver e -> e.vm().equals(story.vm());
                            default -> false;
                        });
    }

    @Override
    void render(Glance glance, MigrationStory story) {
        FabricState fabric = glance.view().state();
        Optional<Migration> move = fabric.migration(story.id());
        Optional<CopyView> copy = move.filter(m -> m.phase() == MigrationPhase.MIRRORING)
                .flatMap(m -> CopyView.of(glance.view(), m.vm()));
        showHeader(story.vm().title(), copy.isPresent() ? StateView.of(Mark.MOVING, "Copying disks") : state(story));
        updateText(route, story.from() + " to " + story.to() + way(story, fabric));
        updateText(queue, queue(fabric));
        disks.setVisible(copy.isPresent());
        copy.ifPresent(disks::show);
        chart.setVisible(copy.isEmpty());
        facts.show(copy.map(CopyView::facts).orElseGet(() -> MigrationReport.facts(story, fabric)));
        wire.show(move.flatMap(m -> Transfers.of(glance.view(), m)).map(flow -> LinkUse.of(glance.view(), flow)));
        chart.show(MigrationCharts.of(glance.view(), story, curve.of(glance.view(), story)));
    }

    /// In the report the way stands among the figures.
    private static String way(MigrationStory story, FabricState state) {
        return story.end() != null || story.wire() == null ? "" : ", " + story.way(state);
    }

    private static String queue(FabricState state) {
        long waiting = state.migrations().stream().filter(Migration::isQueued).count();
        return waiting == 0
                ? ""
                : waiting == 1 ? "1 more migration is queued." : waiting + " more migrations are queued.";
    }

    private static StateView state(MigrationStory story) {
        var end = story.end();
        if (end == null) {
            return story.blackout() == null
                    ? StateView.of(Mark.MOVING, "Live migrating")
                    : StateView.of(Mark.MOVING, "Blackout");
        }
        return switch (end.event()) {
            case MigrationEvent.LiveMigrationCompleted e -> StateView.of(Mark.DONE, "Live migrated");
            case MigrationEvent.LiveMigrationCancelled e -> StateView.of(Mark.PAUSED, "Migration canceled");
            default -> StateView.of(Mark.DOWN, "Migration failed");
        };
    }
}
