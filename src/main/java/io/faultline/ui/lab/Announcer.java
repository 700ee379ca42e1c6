package io.faultline.ui.lab;

import com.vaadin.flow.component.html.Div;
import io.faultline.fabric.event.ClusterEvent;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.HostEvent;
import io.faultline.fabric.event.LifecycleEvent;
import io.faultline.fabric.event.MigrationEvent;
import io.faultline.fabric.event.PoolEvent;
import io.faultline.fabric.event.ReplicationEvent;
import io.faultline.fabric.event.RoleEvent;
import io.faultline.fabric.event.UpdatingEvent;
import io.faultline.fabric.event.VmEvent;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.DriveCondition;
import io.faultline.ui.fabric.text.EventWords;
import io.faultline.ui.lab.pane.Decision;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.Pane;
import io.faultline.ui.verdict.CheckState;
import io.faultline.ui.verdict.TaskWords;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.view.Aid;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/// Says changes of state, what was decided, and that the clock stands, to those who do not see the screen: politely,
/// a few sentences a second, and each of them.
final class Announcer extends Div implements Pane {
    /// What comes faster than it can be said waits; of a flood the end counts. Only the latest state of the
    /// clock is said, because an earlier one is no longer true.
    private static final String SPEAK = """
            this.waiting = (this.waiting ?? []).concat(JSON.parse($0));
            if ($1) this.clock = $1;
            if (this.speaks) return;
            this.speaks = true;
            const speak = () => {
              const flood = this.waiting.length - 16;
              if (flood > 0) this.waiting.splice(0, flood, flood + ' changes are left out');
              const now = this.waiting.splice(0, 4).concat(this.clock || []);
                this.clock = '';
              this.speaks = now.length > 0;
              if (!this.speaks) return;
              this.textContent = now.map(one => /[.?!]$/.test(one) ? one : one + '.').join(' ');
              setTimeout(speak, 1000);
            };
            speak();""";

    private final Attempt attempt;
    private final StoppedClock clock = new StoppedClock();
    private List<Decision> decided = List.of();
    private long heard = -1;

    Announcer(Attempt attempt) {
        this.attempt = attempt;
        addClassName("sr");
        getElement().setAttribute("aria-live", "polite");
        getElement().setAttribute("role", "log");
    }

    @Override
    public void showConsole(Glance later) {
        show(later);
    }

    @Override
    public void show(Glance glance) {
        List<String> said = news(glance);
        Optional<String> pace = attempt.lab().filter(lab -> !lab.hasFabric()).isEmpty()
                ? clock.news(glance.view()).filter(_ -> !attempt.view().isSubmitted())
                : Optional.empty();
        if (!said.isEmpty() || pace.isPresent()) {
            getElement().executeJs(SPEAK, JsonMapper.shared().writeValueAsString(said), pace.orElse(""));
        }
    }

    /// What has come since the last glance, in words.
    List<String> news(Glance glance) {
        List<String> said = new ArrayList<>();
        boolean first = heard < 0;
        boolean knows = attempt.view().allows(Aid.MAP);
        for (var recorded : glance.view().newEvents()) {
            if (!first && knows && recorded.seq() > heard) {
                words(recorded.event(), glance.view().state()).ifPresent(said::add);
            }
        }
        List<Decision> now = Decision.of(attempt.view());
        if (!first) {
            now.stream().filter(one -> !decided.contains(one)).map(this::words).forEach(said::add);
        }

        decided = now;
        heard = glance.events().isEmpty()
                ? Math.max(0, heard)
                : glance.events().getLast().seq();
        return said;
    }

    private String words(Decision decision) {
        var view = attempt.view();
        String title = TaskWords.resultTitle(
                view.lab(), decision.check(), id -> view.check(id).hasPassed());
        return CheckState.of(decision.state()).word() + ": " + TaskWords.plain(title);
    }

    private static boolean isNews(ReplicationEvent event) {
        return switch (event) {
            case ReplicationEvent.InitialReplicationCompleted e -> true;
            case ReplicationEvent.ReplicationSendFailed e -> e.tries() == 1;
            case ReplicationEvent.ReplicationFailed e -> true;
            case ReplicationEvent.ResynchronizationRequired e -> true;
            case ReplicationEvent.ResynchronizationCompleted e -> true;
            case ReplicationEvent.FailoverPrepared e -> true;

            case ReplicationEvent.ReplicationReversed e -> true;
            case ReplicationEvent.TestFailoverStarted e -> true;
            case ReplicationEvent.TwoPrimariesRun e -> true;
            default -> false;
        };
    }

    private static String lostDrives(PoolEvent.DrivesLost event, FabricState state) {
        boolean failed = state.storage().drives().stream()
                .filter(drive -> event.drives().contains(drive.id()))
                .allMatch(drive -> drive.condition() == DriveCondition.DEAD);
        if (!failed) {
            return event.host() + " has drives that lost communication";
        }
        return event.drives().size() == 1
                ? "A drive in the storage pool has failed"
                : "Drives in the storage pool have failed";
    }

    /// Describes a change. What a learner must look up in a view, such as the failed drive or the data loss, is left
    /// out, because labs ask for it.
    private static Optional<String> words(Event event, FabricState state) {
        return switch (event) {
            case HostEvent.HostPowerLost e -> Optional.of(e.host() + " lost power");
            case HostEvent.HostHung e -> Optional.of(e.host() + " stopped responding");
            case HostEvent.HostShutDown e -> Optional.of(e.host() + " has shut down");
            case HostEvent.HostStarted e -> Optional.of(e.host() + " is up");
            case ClusterEvent.NodeIsolated e -> Optional.of(e.node() + " is Isolated");
            case ClusterEvent.NodeDown e -> Optional.of(e.node() + " is Down");
            case ClusterEvent.NodeUp e -> Optional.of(e.node() + " joined the cluster");
            case ClusterEvent.NodePaused e -> Optional.of(e.node() + " is Paused");
            case ClusterEvent.NodeResumed e -> Optional.of(e.node() + " was resumed");
            case ClusterEvent.NodeDrained e -> Optional.of(e.node() + " is drained");
            case ClusterEvent.NodeDrainFailed e -> Optional.of(e.node() + " could not be drained");
            case ClusterEvent.QuorumLost e -> Optional.of(e.cluster() + " lost quorum");
            case ClusterEvent.ClusterFormed e -> Optional.of(e.cluster() + " regained quorum");
            case ClusterEvent.CsvCoordinatorMoved e ->
                Optional.of(e.to() + " is now the coordinator node for "
                        + e.volume().name());
            case ClusterEvent.RolePlacementFailed e -> Optional.of("No node can host " + e.vm().title());
            case RoleEvent.GuestCrashed e -> Optional.of("The guest OS of " + e.vm().title() + " crashed");
            case RoleEvent.ResourceFailed e -> Optional.of(e.vm().title() + " failed on " + e.host());
            case RoleEvent.RoleGivenUp e -> Optional.of(e.vm().title() + " remains in the Failed state");
            case ReplicationEvent.ReplicaFailoverStarted e ->
                Optional.of(e.vm().title() + " failed over to its replica");
            case ReplicationEvent e when isNews(e) -> Optional.of(EventWords.of(e));
            case UpdatingEvent.NodeUpdateStarted e -> Optional.of(e.node() + " is being updated");
            case UpdatingEvent.NodeUpdateFailed e -> Optional.of(e.node() + " could not be updated");
            case UpdatingEvent.UpdateRunEnded e -> Optional.of("The updating run ended");
            case LifecycleEvent.NodeAdded e -> Optional.of(e.node() + " was added to the cluster");
            case LifecycleEvent.NodeEvicted e -> Optional.of(e.node() + " was evicted from the cluster");
            case LifecycleEvent.ClusterCreated e -> Optional.of(e.cluster() + " was created");
            case LifecycleEvent.ClusterRemoved e -> Optional.of(e.cluster() + " was destroyed");
            case VmEvent.VmStarted e -> Optional.of(e.vm().title() + " is starting on " + e.host());
            case VmEvent.VmHeartbeatOk e -> Optional.of(e.vm().title() + " is online on " + e.host());
            case VmEvent.VmStopped e -> Optional.of(e.vm().title() + " has shut down");
            case VmEvent.VmPaused e -> Optional.of(e.vm().title() + " is Paused");
            case VmEvent.VmPausedCritical e -> Optional.of(e.vm().title() + " is Paused-Critical");
            case VmEvent.VmResumed e -> Optional.of(e.vm().title() + " resumed on " + e.host());
            case VmEvent.VmTurnedOff e -> Optional.of(e.vm().title() + " is off");
            case VmEvent.VmSaved e -> Optional.of(e.vm().title() + " is saved");
            case VmEvent.VmRestored e -> Optional.of(e.vm().title() + " resumed on " + e.host());
            case MigrationEvent.LiveMigrationStarted e ->
                Optional.of(e.vm().title() + " is live migrating to " + e.to());
            case MigrationEvent.SharedNothingMigrationStarted e ->
                Optional.of(e.vm().title() + " is live migrating to " + e.to());
            case MigrationEvent.ColdMigrationCompleted e -> Optional.of(e.vm().title() + " moved to " + e.to());
            case MigrationEvent.ColdMigrationFailed e ->
                Optional.of(e.vm().title() + " failed to move and remains on " + e.from());
            case MigrationEvent.LiveMigrationCompleted e -> Optional.of(e.vm().title() + " is running on " + e.to());
            case MigrationEvent.LiveMigrationFailed e ->
                Optional.of(e.vm().title() + " failed to move and remains on " + e.from());
            case MigrationEvent.QuickMigrationCompleted e -> Optional.of(e.vm().title() + " is running on " + e.to());
            case PoolEvent.DrivesLost e -> Optional.of(lostDrives(e, state));
            case PoolEvent.DrivesReturned e -> Optional.of("Drives in " + e.host() + " are reconnected");
            case PoolEvent.PoolQuorumLost e -> Optional.of(e.pool() + " is read-only");
            case PoolEvent.PoolQuorumReturned e -> Optional.of(e.pool() + " regained pool quorum");
            case PoolEvent.VirtualDiskCreated e -> Optional.of(e.disk() + " was created");
            case PoolEvent.VirtualDiskDegraded e -> Optional.of(e.disk() + " is degraded");
            case PoolEvent.VirtualDiskHealthy e -> Optional.of(e.disk() + " is healthy");
            case PoolEvent.VirtualDiskDetached e -> Optional.of(e.disk() + " is detached");
            case PoolEvent.VirtualDiskAttached e -> Optional.of(e.disk() + " is attached again");
            default -> Optional.empty();
        };
    }
}
