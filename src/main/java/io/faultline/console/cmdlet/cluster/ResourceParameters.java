package io.faultline.console.cmdlet.cluster;

import io.faultline.connectivity.Addresses;
import io.faultline.connectivity.Computer;
import io.faultline.connectivity.NetworkRole;
import io.faultline.fabric.Witness;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.cluster.CoreResource;
import io.faultline.fabric.host.Directory;
import io.faultline.fabric.network.Network;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.CsvNames;
import io.faultline.fabric.vm.Vm;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// What Get-ClusterParameter shows of a resource: what follows from the fabric, and what is always so.
final class ResourceParameters {
    private static final int SAVE = 1;

    private ResourceParameters() {}

    static Map<String, Object> of(FabricState state, Cluster cluster, ClusterResource resource) {
        Map<String, Object> all = new LinkedHashMap<>();
        Vm vm = resource.vm();
        Witness witness = cluster.quorum().witness();
        if (vm != null) {
            all.put("VmID", id(vm));
            if (resource.type().equals(ClusterResource.MACHINE)) {
                all.put("OfflineAction", SAVE);
                all.put("ShutdownAction", 0);
                all.put("CheckHeartbeat", 1);
            } else {
                String mount = CsvNames.mountPoint(
                        state.volumes(), state.volume(vm.spec().volume()));
                all.put("VmStoreRootPath", mount + "\\" + vm.id());
            }
        } else if (resource.type().equals(ClusterResource.DISK)) {
            all.put("DiskRunChkDsk", 0);
            all.put("DiskRecoveryAction", 0);
        } else if (resource.core() == CoreResource.WITNESS && witness != null) {
            all.putAll(witness(witness));
        } else if (resource.type().equals("Network Name")) {
            String name = resource.core() == CoreResource.NAME ? cluster.id().name() : resource.name();
            all.put("Name", name.toUpperCase(Locale.ROOT));
            all.put("DnsName", name);
            all.put("DnsSuffix", Directory.DOMAIN);
            all.put("HostRecordTTL", 1_200);
            all.put("RegisterAllProvidersIP", 0);
            all.put("PublishPTRRecords", 0);
        } else if (resource.type().equals("IP Address")) {
            client(state).ifPresent(network -> {
                all.put("Network", network.clusterName());
                if (resource.core() == CoreResource.ADDRESS) {
                    all.put("Address", Addresses.of(state, new Computer.ClusterName(cluster.id())));
                }
                all.put("SubnetMask", ClusterRows.mask(network.subnet()));
            });
            all.put("EnableDhcp", 1);
            all.put("ProbePort", 0);
        }
        return all;
    }

    private static Map<String, Object> witness(Witness witness) {
        return switch (witness.kind()) {
            case DISK -> Map.of();
            case FILE_SHARE -> Map.of("SharePath", witness.name());
            case CLOUD -> Map.of("AccountName", witness.name());
        };
    }

    /// The first network that clients use.
    private static Optional<Network> client(FabricState state) {
        return state.networks().stream()
                .filter(network -> NetworkRole.hasGateway(state, network))
                .findFirst();
    }

    /// Real ones are random; these count.
    private static String id(Vm vm) {
        return String.format(
                Locale.ROOT, "%08x-0000-4000-9000-000000000000", vm.id().index() + 1);
    }
}
