package io.faultline.ui.course.results;

import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.course.results.DamageCount;
import io.faultline.course.results.DamageKind;
import io.faultline.lab.health.HealthFact;
import io.faultline.ui.course.grades.CheckNames;
import io.faultline.units.Plural;
import java.util.List;
import java.util.stream.Collectors;

/// The kinds of damage with their frequency.
final class DamageList extends UnorderedList {

    DamageList(List<DamageCount> damage) {
        addClassName("damage-list");
        for (DamageCount count : damage) {
            var number = new Span(Plural.of(count.submissions(), "submission"));
            number.addClassName("dim");
            add(new ListItem(new Span(name(count.kind())), number));
        }
    }

    static String name(DamageKind kind) {
        return switch (kind) {
            case DamageKind.Finding(String id) ->
                HealthFact.find(id).map(DamageList::name).orElse("The result of a task was not left intact");
            case DamageKind.Constraint(List<String> rules) ->
                rules.isEmpty()
                        ? "Constraint violated"
                        : rules.stream()
                                .map(rule -> "“" + CheckNames.plain(rule) + "”")
                                .collect(Collectors.joining(" or ", "Constraint violated: ", ""));
        };
    }

    private static String name(HealthFact fact) {
        return switch (fact) {
            case VM_DATA -> "VM or virtual disk deleted";
            case VM_DISKS -> "Virtual disk detached, shrunk or reverted";
            case VM_STORAGE -> "VM on less resilient storage";
            case VM_CHECKPOINTS -> "Checkpoint left behind";
            case VM_ONLINE -> "VM left offline";
            case VM_RESOURCES -> "VM with less memory or fewer processors";
            case VM_NETWORK -> "VM network disconnected or misconfigured";
            case VM_CLUSTERED -> "VM not highly available";
            case VM_RESTART -> "VM does not restart automatically";
            case VM_PRIORITY -> "VM priority lowered";
            case VM_OWNERS -> "VM limited to one possible owner";
            case VM_ANTI_AFFINITY -> "Anti-affinity lost";
            case VM_MEDIA -> "Local ISO file left attached";
            case VM_SINGLE_COPY -> "VM and its replica both running";
            case VM_LIVE_MIGRATION -> "VM cannot live migrate";
            case VM_FAILOVER -> "VM cannot fail over";
            case REPLICATION -> "Replication removed, paused or failed over";
            case REPLICATION_HEALTH -> "Replication stopped";
            case REPLICATION_SETTINGS -> "Replication settings weakened";
            case REPLICATION_ENCRYPTION -> "Replication no longer encrypted";
            case REPLICA_START -> "Replica cannot start";
            case TEST_FAILOVER -> "Test failover left running";
            case HOST_ONLINE -> "Host or Cluster service left down";
            case HOST_FEATURES -> "Host role, feature or logon right removed";
            case HOST_MIGRATION -> "Live migration disabled or blocked on a host";
            case HOST_NETWORK -> "Host adapter or virtual switch lost";
            case HOST_STORAGE -> "Storage path lost";
            case HOST_FIREWALL -> "Unneeded firewall rules enabled";
            case NODE_MEMBER -> "Node evicted";
            case NODE_ACTIVE -> "Node left paused";
            case NODE_VOTE -> "Node vote removed";
            case STORAGE_MAINTENANCE -> "Node left in storage maintenance mode";
            case REPLICA_SERVER -> "Replica server disabled or misconfigured";
            case CERTIFICATE -> "Certificate not valid";
            case CLUSTER_ONLINE -> "Cluster stopped or destroyed";
            case CLUSTER_SETTINGS -> "Unsafe cluster settings";
            case CLUSTER_NETWORK -> "Cluster network lost or partitioned";
            case HEARTBEAT -> "Heartbeat thresholds too short or too long";
            case WITNESS -> "Witness missing or offline";
            case QUORUM -> "Quorum survives fewer failures";
            case FAILOVER_CAPACITY -> "Not enough memory for a node failure";
            case NETWORK -> "Network down or degraded";
            case SITE_LINK -> "WAN link down or degraded";
            case VOLUME -> "Volume deleted, offline, full or redirected";
            case VOLUME_RESILIENCY -> "Volume left degraded";
            case DRIVE -> "Drive failed, retired or removed";
        };
    }
}
