package io.faultline.planning.assessment.compliance;

import io.faultline.advisor.ActualLayout.ActualVolume;
import io.faultline.advisor.Need;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.advisor.facts.CurrentStateFact.HostFailover;
import io.faultline.advisor.facts.CurrentStateFact.VolumeSpace;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.StorageDemand;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.design.Topology;
import io.faultline.planning.result.verdict.Change;
import io.faultline.spaces.Resiliency;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What is compared with a policy: a cluster as it is, or a proposed design.
///
/// @param existing whether nothing of it is proposed, so that its assumed figures are unknown
/// @param otherFacts those that `design` does not yield
/// @param layoutKnown whether it is known if the hosts are clustered, and on which storage
/// @param replicationKnown whether VMs without a known replica certainly have none
/// @param changes what a proposed design requires
public record ComplianceSubject(
        InfrastructureDesign design,
        boolean existing,
        List<DesignFact> otherFacts,
        boolean layoutKnown,
        boolean replicationKnown,
        List<Change> changes) {

    /// Describes a design as it is after its required changes.
    public static ComplianceSubject proposed(InfrastructureDesign design, List<Change> changes) {
        Topology topology = design.topology();
        boolean copied = design.groups().stream()
                .map(group -> group.technologies().get(Need.UNPLANNED_HOST_FAILURE))
                .allMatch(technology -> technology != null && technology != Technology.BACKUP);
        var failover = new HostFailover(
                design.hosts().size(),
                Told.of(topology.clustered()),
                Told.of(topology.storage() != StorageLayout.Kind.LOCAL_DISKS),
                copied || design.replicatesVms());
        List<DesignFact> facts = Stream.<DesignFact>concat(Stream.of(failover), volumeSpace(design).stream())
                .toList();
        return new ComplianceSubject(design, false, facts, true, true, changes);
    }

    /// Returns the resiliency types of an inventory's volumes if they differ, and otherwise none.
    List<Resiliency> mixedResiliency() {
        List<Resiliency> types = design.storage().listed().stream()
                .filter(ActualVolume::kept)
                .flatMap(volume -> volume.resiliency().stream())
                .distinct()
                .toList();
        return types.size() > 1 ? types : List.of();
    }

    /// Returns the space on a new array, or on the volumes of an inventory once they are extended.
    private static Optional<VolumeSpace> volumeSpace(InfrastructureDesign design) {
        var demand = new StorageDemand(design);
        boolean listed = design.layout().readings().sharedBytes() > 0;
        if (!design.storage().kind().isArray()
                || design.topology().stretched()
                || demand.sharedBytes() == 0
                || !(listed || demand.hasNewArray())) {
            return Optional.empty();
        }
        long added = design.volumes().stream()
                .mapToLong(volume -> Math.max(0, volume.sizeBytes() - volume.existingBytes()))
                .sum();
        long size = demand.hasNewArray() ? demand.sharedBytes() : demand.existingSharedBytes() + added;
        return Optional.of(VolumeSpace.of(
                "", size, design.values().stated().grown(design.storage().totalBytes())));
    }
}
