package io.faultline.ui.lab.words;

import io.faultline.connectivity.AddedResources;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.cluster.ResourceState;
import io.faultline.fabric.replica.ReplicaBroker;
import io.faultline.fabric.state.FabricState;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.fabric.view.StateView;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.stream.Stream;

/// The status and properties of a Hyper-V Replica Broker role.
public final class BrokerFacts {
    public static final String ROLE_TYPE = "Hyper-V Replica Broker";

    private BrokerFacts() {}

    /// Returns the broker role of each cluster. Hyper-V Replica does not know a stopped one, but it is still a role.
    public static Stream<ReplicaBroker> roles(FabricState state) {
        return state.clusters().stream()
                .flatMap(cluster -> state
                        .replicas()
                        .ground()
                        .broker(cluster.id())
                        .or(() -> cluster.rules()
                                .resources()
                                .broker()
                                .map(resource -> new ReplicaBroker(cluster.id(), resource.group(), false)))
                        .stream());
    }

    /// Returns whether the broker's resource is not started.
    public static boolean isStopped(FabricState state, ReplicaBroker broker) {
        return state.replicas().ground().broker(broker.cluster()).isEmpty();
    }

    public static StateView status(FabricState state, ReplicaBroker broker) {
        Cluster cluster = state.cluster(broker.cluster());
        if (!cluster.up()
                || cluster.rules()
                        .resources()
                        .broker()
                        .filter(resource -> resource.status() == ResourceState.OFFLINE)
                        .isPresent()) {
            return StateView.of(Mark.OFF, "Offline");
        }
        return broker.online() ? StateView.of(Mark.RUNNING, "Running") : StateView.of(Mark.DOWN, "Failed");
    }

    /// Returns the owner node as `Get-ClusterGroup` does.
    public static String owner(FabricState state, ReplicaBroker broker) {
        return Objects.toString(AddedResources.brokerOwner(state, state.cluster(broker.cluster())), "");
    }

    public static SequencedMap<String, String> of(FabricState state, ReplicaBroker broker) {
        SequencedMap<String, String> facts = new LinkedHashMap<>();
        facts.put("Type", ROLE_TYPE);
        facts.put("Cluster", broker.cluster().name());
        facts.put("Owner node", owner(state, broker));
        boolean enabled = state.cluster(broker.cluster()).nodes().stream()
                .anyMatch(node -> state.replicas().ground().server(node).enabled());
        facts.put("Replica server", enabled ? "Enabled" : "Not enabled");
        return facts;
    }
}
