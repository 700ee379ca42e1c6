package io.faultline.ui.lab.wizards;

import io.faultline.fabric.HostId;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.state.FabricState;
import io.faultline.precondition.JoinPreconditions;
import io.faultline.ui.form.FieldOption;
import io.faultline.ui.form.FieldSpec;
import io.faultline.ui.form.FormFields;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/// The standalone hosts from which a cluster can be created.
public final class ClusterCandidates {
    private ClusterCandidates() {}

    public static List<HostId> of(FabricState state) {
        return state.hosts().stream()
                .filter(host -> host.node() == null && !state.isAzure(host.id()))
                .map(Host::id)
                .toList();
    }

    /// Returns the largest group of candidates that share a site and a version of Windows Server.
    private static List<HostId> largestGroup(FabricState state, Predicate<HostId> eligible) {
        List<Host> hosts = of(state).stream().filter(eligible).map(state::host).toList();
        return hosts.stream()
                .map(first -> hosts.stream()
                        .filter(host -> host.site().equals(first.site()) && host.windows() == first.windows())
                        .map(Host::id)
                        .limit(JoinPreconditions.NODES)
                        .toList())
                .max(Comparator.comparingInt(List::size))
                .orElse(List.of());
    }

    /// Creates the Servers field.
    ///
    /// @param obstacle returns why a host cannot be selected
    static FieldSpec<List<HostId>> field(FabricState state, Function<HostId, Optional<String>> obstacle) {
        List<FieldOption<HostId>> options = of(state).stream()
                .map(state::host)
                .map(host -> FieldOption.of(
                                host.id(), host.id().name(), host.site() + ", Windows Server " + host.windows())
                        .disabledBecause(obstacle.apply(host.id()).orElse("")))
                .toList();
        return FormFields.multiChoice("servers", "Servers", options)
                .withDefault(largestGroup(state, host -> obstacle.apply(host).isEmpty()))
                .required("Select at least one server.");
    }
}
