package io.faultline.planning.result.diagram;

import io.faultline.advisor.Need;
import io.faultline.advisor.Technology;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.ReplicaTarget;
import io.faultline.planning.design.Topology;
import io.faultline.planning.result.DesignDrawbacks;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.RequirementSummary;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.VerdictState;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/// What the selected failure does to one design. Only a requirement has figures, so no target is missed without one.
///
/// @param text describes the effect where there are no figures
/// @param requirement the result whose RPO and RTO are drawn; empty if there are no figures
/// @param failedOver whether VMs run at the second site or in Azure afterwards
public record FailureEffect(Status status, String text, Optional<RequirementSummary> requirement, boolean failedOver) {

    /// How the effect is to be read.
    public enum Status {
        TOLERATED,
        NOT_COVERED,
        UNKNOWN,
        NOT_MET
    }

    public static FailureEffect of(DesignResult result, FailedPart part) {
        InfrastructureDesign design = result.design();
        if (!part.existsIn(result)) {
            return tolerated(
                    "Not affected: this design has no " + (part == FailedPart.WITNESS ? "witness." : "WAN link."));
        }
        Optional<RequirementSummary> target = part.need().flatMap(result::requirement);
        if (target.isPresent()) {
            return of(target.get(), target.get().verdicts().stream().anyMatch(verdict -> leavesSite(verdict, design)));
        }
        Topology topology = design.topology();
        String restart = "VMs restart only if quorum, memory and storage remain.";
        return switch (part) {
            case NONE -> plannedWork(result);
            case HOST -> topology.clustered() ? notCovered(restart) : disksLost(result, "VMs on this host stop");
            case STORAGE -> storage(result);
            case WITNESS -> tolerated("VMs keep running. Restore the witness before a host fails.");
            case WAN_LINK ->
                topology.stretched()
                        ? notCovered("VMs stop at a site that loses quorum.")
                        : tolerated("VMs keep running. Replication falls behind until the link returns.");
            case SITE -> notCovered(topology.stretched() ? restart : "All VMs at this site stop.");
        };
    }

    private static FailureEffect of(RequirementSummary required, boolean failedOver) {
        Status status = switch (required.state()) {
            case MET, MET_IF -> Status.TOLERATED;
            case UNKNOWN -> Status.UNKNOWN;
            case NOT_MET -> Status.NOT_MET;
        };
        return new FailureEffect(
                status,
                required.title() + ": " + required.figure(),
                Optional.of(required).filter(_ -> required.rpo().isPresent()),
                failedOver);
    }

    private static boolean leavesSite(RequirementVerdict verdict, InfrastructureDesign design) {
        Technology technology = verdict.technology().orElse(Technology.BACKUP);
        boolean remote = verdict.need() == Need.SITE_DISASTER
                || technology == Technology.AZURE_SITE_RECOVERY
                || (technology == Technology.HYPER_V_REPLICA
                        && design.groups().get(verdict.group()).replicaTarget() == ReplicaTarget.SECONDARY_SITE);
        return remote && technology != Technology.BACKUP && verdict.state() != VerdictState.NOT_MET;
    }

    private static FailureEffect plannedWork(DesignResult result) {
        return Stream.of(Need.PLANNED_HOST_MAINTENANCE, Need.STORAGE_MOVE_WITHOUT_DOWNTIME, Need.PLANNED_SITE_MOVE)
                .flatMap(need -> result.requirement(need).stream())
                .max(Comparator.comparing(RequirementSummary::state))
                .map(required -> of(required, false))
                .map(effect -> new FailureEffect(effect.status, effect.text, Optional.empty(), false))
                .orElse(tolerated("Normal operation"));
    }

    private static FailureEffect storage(DesignResult result) {
        return switch (result.design().storage().kind()) {
            case POOL ->
                result.requirement(Need.NO_EXTERNAL_SAN)
                        .filter(required -> !required.problem().isEmpty())
                        .map(required -> of(required, false))
                        .orElse(tolerated("VMs keep running. The pool tolerates a failed drive."));
            case LOCAL_DISKS -> disksLost(result, "VMs on these disks stop");
            case SAN, FILE_SHARE ->
                disksLost(
                        result, new DesignDrawbacks(result).hasOneArray() ? "All VMs stop" : "VMs on this array stop");
        };
    }

    private static FailureEffect disksLost(DesignResult result, String outage) {
        InfrastructureDesign design = result.design();
        int exposed = new DesignDrawbacks(result).withoutReplica().size();
        if (exposed == design.groups().size()) {
            return notCovered(outage + " until repair or restore.");
        }
        boolean remote = result.requirements().stream().anyMatch(verdict -> leavesSite(verdict, design));
        return exposed == 0
                ? new FailureEffect(
                        Status.TOLERATED,
                        outage + " until they are failed over to their replicas.",
                        Optional.empty(),
                        remote)
                : new FailureEffect(
                        Status.NOT_COVERED,
                        "Partly covered. " + outage + "; only replicated VMs can fail over.",
                        Optional.empty(),
                        remote);
    }

    private static FailureEffect tolerated(String text) {
        return new FailureEffect(Status.TOLERATED, text, Optional.empty(), false);
    }

    private static FailureEffect notCovered(String text) {
        return new FailureEffect(Status.NOT_COVERED, "Not covered. " + text, Optional.empty(), false);
    }
}
