package io.faultline.planning.result.diagram;

import io.faultline.planning.design.DesignVm;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.diagram.DesignDiagram.Role;
import io.faultline.planning.result.failure.FailureImpact;
import io.faultline.planning.result.failure.FailureImpact.Location;
import io.faultline.planning.result.failure.FailureImpact.Quorum;
import io.faultline.planning.result.failure.FailureImpact.StoppedVm;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The state in which a [DesignDiagram] is drawn: what has failed, where VMs run afterwards, and who has quorum.
///
/// @param failed     [FailedPart#NONE] also if the design has no such part
/// @param failedSite the site of the failed host, storage or site
/// @param vms        by site; empty while the result of the failure is not known
/// @param quorum     empty without a failure or its result
public record DiagramState(FailedPart failed, Role failedSite, Map<Role, Vms> vms, Optional<Quorum> quorum) {

    /// What the VMs of a site do.
    public enum Vms {
        /// At least one VM runs there.
        RUNNING,
        /// VMs ran there before the failure, and none does now.
        STOPPED,
        /// It ran no VM before and runs none now, or that is not known yet.
        IDLE
    }

    public static DiagramState of(DesignResult result, FailedPart part) {
        InfrastructureDesign design = result.design();
        if (part == FailedPart.NONE || !part.existsIn(result)) {
            Map<Role, Vms> normal = design.topology().stretched()
                    ? Map.of(Role.PRIMARY, Vms.RUNNING, Role.SECOND, Vms.RUNNING)
                    : Map.of(Role.PRIMARY, Vms.RUNNING);
            return new DiagramState(FailedPart.NONE, Role.PRIMARY, normal, Optional.empty());
        }
        return part.kind()
                .flatMap(result::impact)
                .filter(impact -> impact.basis() != FailureImpact.Basis.UNAVAILABLE)
                .map(impact -> new DiagramState(
                        part, failedSite(design, impact), vms(design, impact), Optional.of(impact.quorum())))
                .orElse(new DiagramState(part, Role.PRIMARY, Map.of(), Optional.empty()));
    }

    public Vms at(Role site) {
        return vms.getOrDefault(site, Vms.IDLE);
    }

    /// Returns whether only this site of a stretch cluster has quorum.
    public boolean keepsQuorum(Role site) {
        return (site == Role.PRIMARY && quorum.equals(Optional.of(Quorum.PRIMARY_SITE)))
                || (site == Role.SECOND && quorum.equals(Optional.of(Quorum.SECOND_SITE)));
    }

    public boolean isQuorumLost() {
        return quorum.equals(Optional.of(Quorum.LOST));
    }

    /// The worst host of a stretch cluster can be at either site.
    private static Role failedSite(InfrastructureDesign design, FailureImpact impact) {
        boolean second = design.hosts().stream()
                .anyMatch(host -> !host.primarySite()
                        && host.name().equals(impact.failure().component()));
        return second ? Role.SECOND : Role.PRIMARY;
    }

    private static Map<Role, Vms> vms(InfrastructureDesign design, FailureImpact impact) {
        Set<String> stopped = impact.stopped().stream().map(StoppedVm::name).collect(Collectors.toSet());
        Map<Role, Vms> sites = new EnumMap<>(Role.class);
        for (DesignVm vm : design.vms()) {
            Role home = design.hosts().get(vm.host()).primarySite() ? Role.PRIMARY : Role.SECOND;
            if (vm.running() && !stopped.contains(vm.name())) {
                sites.put(home, Vms.RUNNING);
            } else {
                sites.putIfAbsent(home, Vms.STOPPED);
            }
        }
        impact.stopped().forEach(vm -> site(vm.location()).ifPresent(site -> sites.put(site, Vms.RUNNING)));
        return Map.copyOf(sites);
    }

    private static Optional<Role> site(Location location) {
        return switch (location) {
            case PRIMARY_SITE -> Optional.of(Role.PRIMARY);
            case SECOND_SITE -> Optional.of(Role.SECOND);
            case AZURE -> Optional.of(Role.AZURE);
            case RESTORED, NOWHERE -> Optional.empty();
        };
    }
}
