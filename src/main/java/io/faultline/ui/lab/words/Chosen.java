package io.faultline.ui.lab.words;

import io.faultline.fabric.ClusterId;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.replica.ReplicaBroker;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.Drive;
import io.faultline.fabric.storage.StoragePool;
import io.faultline.fabric.storage.Volume;
import io.faultline.ui.fabric.view.Thing;
import java.util.Optional;

/// Which cluster a person looks at: that of what is chosen on the map, else the first.
public final class Chosen {
    private Chosen() {}

    public static Optional<Cluster> cluster(FabricState state, Optional<Thing> thing) {
        return thing.flatMap(chosen -> id(state, chosen))
                .filter(state::has)
                .map(state::cluster)
                .or(() -> state.clusters().stream().findFirst());
    }

    /// The storage pool of that cluster, else the first.
    public static StoragePool pool(FabricState state, Optional<Thing> thing) {
        return cluster(state, thing)
                .flatMap(cluster -> state.storage().poolOf(cluster.id()))
                .orElseGet(() -> state.storage().pools().getFirst());
    }

    private static Optional<ClusterId> id(FabricState state, Thing thing) {
        return switch (thing.kind()) {
            case "host" -> Things.host(state, thing.name()).flatMap(Chosen::of);
            case "vm" -> Things.vm(state, thing.name()).flatMap(vm -> of(state.host(vm.owner())));
            case "volume" -> Things.volume(state, thing.name()).map(Volume::cluster);
            case "drive" -> Things.drive(state, thing.name()).map(Drive::host).flatMap(host -> of(state.host(host)));
            case "broker" -> Things.broker(state, thing.name()).map(ReplicaBroker::cluster);
            default -> Optional.empty();
        };
    }

    private static Optional<ClusterId> of(Host host) {
        return Optional.ofNullable(host.node()).map(node -> node.cluster());
    }
}
