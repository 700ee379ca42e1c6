package io.faultline.planning.search;

import io.faultline.advisor.ActualEnvironment.ActualVm;
import io.faultline.advisor.ActualEnvironment.ClusterStorage;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.TargetHardware;
import io.faultline.planning.design.HostMemoryReserve;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.InputBounds;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.result.verdict.DesignCondition;
import io.faultline.planning.result.verdict.DesignCondition.Kind;
import io.faultline.units.Units;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Says where the VMs of reused ESXi hosts run while those hosts are rebuilt.
final class ConversionHosts {

    /// The hosts that are rebuilt first must form a cluster.
    private static final int FEWEST_FIRST_HOSTS = 2;

    private ConversionHosts() {}

    static Stream<DesignCondition> conditions(InfrastructureDesign design) {
        boolean reused = !design.scenario().target().is(TargetHardware.Strategy.REPLACE);
        long own = reused
                ? design.scenario().actual().vms().stream()
                        .mapToLong(ActualVm::memoryBytes)
                        .sum()
                : 0;
        long residents = design.hosts().stream()
                .mapToLong(host -> design.layout().host(host.name()).residentBytes())
                .sum();
        Optional<DesignCondition> inStages = own == 0 ? Optional.empty() : inStages(design, own);
        long displaced = residents + (inStages.isPresent() ? 0 : own);
        return Stream.concat(inStages.stream(), displaced == 0 ? Stream.empty() : Stream.of(temporaryHosts(displaced)));
    }

    /// VMs on shared datastores can gather on some of the hosts. A pool needs all of its hosts at once.
    private static Optional<DesignCondition> inStages(InfrastructureDesign design, long bytes) {
        Holdings today = design.values().given();
        long hosts = InputBounds.of(today, ScenarioField.HOSTS).least();
        long usable = InputBounds.of(today, ScenarioField.HOST_MEMORY).least()
                - HostMemoryReserve.bytes(today, false, design.limits());
        if (usable <= 0
                || design.scenario().actual().clusterStorage() != ClusterStorage.SHARED
                || design.topology().storage() == StorageLayout.Kind.POOL) {
            return Optional.empty();
        }
        long holding = Math.ceilDiv(bytes, usable);
        return hosts - holding < FEWEST_FIRST_HOSTS
                ? Optional.empty()
                : Optional.of(
                        condition(
                                Kind.REMARK,
                                "Convert a few hosts at a time.",
                                "Convert a few hosts at a time: the " + Units.memory(bytes) + " of VMs fit on "
                                        + holding + " of the " + hosts
                                        + " ESXi hosts, without a spare. Rebuild the others first, and add each further host when its VMs are converted."));
    }

    private static DesignCondition temporaryHosts(long bytes) {
        return condition(
                Kind.INTERIM,
                "Provide temporary ESXi hosts for the conversion.",
                "Provide temporary ESXi hosts for " + Units.memory(bytes) + " of VM memory, with storage that "
                        + "the rebuild does not erase. The reused hosts are rebuilt before the VMs are "
                        + "converted. The purchases do not include temporary hosts, so borrow or rent them.");
    }

    private static DesignCondition condition(Kind kind, String text, String detail) {
        return new DesignCondition(kind, text, detail, "", List.of());
    }
}
