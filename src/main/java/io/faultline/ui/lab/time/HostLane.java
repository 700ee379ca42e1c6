package io.faultline.ui.lab.time;

import io.faultline.fabric.NodeState;
import io.faultline.fabric.event.ClusterEvent;
import io.faultline.fabric.event.HostEvent;
import io.faultline.fabric.host.DownReason;
import io.faultline.fabric.host.Host;
import io.faultline.ui.fabric.view.SegmentView.Look;

/// A host over time: what is true where it is dark, what the cluster believes where it still decides.
final class HostLane {
    final Lane lane = Lane.from(0, Look.UP, null);
    private boolean member;
    private boolean paused;
    private boolean draining;
    private boolean isolated;
    private boolean quarantined;
    private boolean down;
    private boolean onPurpose;
    private Power power = Power.ON;

    private enum Power {
        ON,
        SILENT,
        LEAVING,
        OFF,
        BOOTING
    }

    HostLane(boolean member) {
        this.member = member;
    }

    /// Returns the lane of a host whose history is not shown.
    static HostLane startingAs(Host host) {
        var node = host.node();
        var first = new HostLane(node != null);
        NodeState state = node == null ? NodeState.UP : node.state();
        first.paused = state == NodeState.PAUSED;
        first.isolated = state == NodeState.ISOLATED;
        first.quarantined = state == NodeState.QUARANTINED;
        first.down = state == NodeState.DOWN || state == NodeState.JOINING;
        first.power = switch (host.power()) {
            case RUNNING -> Power.ON;
            case STARTING -> Power.BOOTING;
            case SHUTTING_DOWN -> Power.LEAVING;
            case OFF -> Power.OFF;
            case HUNG, CRASHED, NO_POWER -> Power.SILENT;
        };
        if (first.power != Power.ON || state != NodeState.UP) {
            first.tell(0);
        }
        return first;
    }

    void hear(long at, HostEvent event) {
        switch (event) {
            case HostEvent.HostPowerLost e -> power = Power.SILENT;
            case HostEvent.HostHung e -> power = Power.SILENT;
            case HostEvent.HostCrashed e -> power = Power.SILENT;
            case HostEvent.HostShutdownBegan e -> power = Power.LEAVING;
            case HostEvent.HostShutDown e -> power = Power.OFF;
            case HostEvent.HostStarting e -> power = Power.BOOTING;
            case HostEvent.HostStarted e -> power = Power.ON;
            case HostEvent.HostUpdated e -> {}
            case HostEvent.HostUpdateFailed e -> {}
            case HostEvent.HostUpdatesSpoiled e -> {}
            case HostEvent.HostInstallBegan e -> {}
            case HostEvent.HostInstalled e -> {}
        }
        tell(at);
    }

    void hear(long at, ClusterEvent event) {
        switch (event) {
            case ClusterEvent.NodeIsolated e -> isolated = true;
            case ClusterEvent.NodeQuarantined e -> {
                isolated = false;
                quarantined = true;
            }
            case ClusterEvent.NodeDown e -> {
                isolated = false;
                down = true;
                quarantined = false;
                onPurpose = e.reason() == DownReason.SHUT_DOWN || e.reason() == DownReason.SERVICE_STOPPED;
            }
            case ClusterEvent.NodeUp e -> up();
            case ClusterEvent.ClusterFormed e -> up();
            case ClusterEvent.ClusterStopped e -> {
                down = true;
                onPurpose = true;
                isolated = false;
            }
            case ClusterEvent.QuorumLost e -> {
                down = true;
                onPurpose = false;
                isolated = false;
            }
            case ClusterEvent.NodePaused e -> paused = true;
            case ClusterEvent.NodeDrainStarted e -> draining = true;
            case ClusterEvent.NodeDrained e -> draining = false;
            case ClusterEvent.NodeDrainFailed e -> draining = false;
            case ClusterEvent.NodeResumed e -> {
                paused = false;
                draining = false;
            }
            default -> {}
        }
        tell(at);
    }

    boolean isIsolated() {
        return isolated;
    }

    /// It has become a node, or is none any more.
    void belongs(long at, boolean node) {
        member = node;
        paused = false;
        draining = false;
        up();
        tell(at);
    }

    private void up() {
        isolated = false;
        quarantined = false;
        down = false;
    }

    private void tell(long at) {
        switch (power) {
            case BOOTING -> lane.becomes(at, Look.BOOT, isolated ? "starting, Isolated" : "starting");
            case OFF -> lane.becomes(at, Look.OFF, "Off");
            case LEAVING -> lane.becomes(at, Look.PAUSED, "shutting down");
            case SILENT -> {
                if (isolated || quarantined) {
                    lane.becomes(at, quarantined ? Look.QUARANTINED : Look.ISOLATED, out());
                } else if (down || !member) {
                    lane.becomes(at, Look.DOWN, member ? "Down" : "not responding");
                } else {
                    lane.becomes(at, Look.SILENT, null);
                }
            }
            case ON -> {
                if (isolated || quarantined) {
                    lane.becomes(at, quarantined ? Look.QUARANTINED : Look.ISOLATED, out());
                } else if (down) {
                    lane.becomes(at, onPurpose ? Look.OFF : Look.DOWN, onPurpose ? "service stopped" : "not a member");
                } else if (paused || draining) {
                    lane.becomes(at, Look.PAUSED, draining ? "draining" : "Paused");
                } else {
                    lane.becomes(at, Look.UP, null);
                }
            }
        }
    }

    private String out() {
        return quarantined ? "Quarantined" : "Isolated";
    }
}
