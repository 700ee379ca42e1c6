package io.faultline.planning.result;

import io.faultline.advisor.Need;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.RecoveryEstimate;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.VerdictState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Names the main weakness of a design. It decides no verdict.
public record DesignDrawbacks(DesignResult assessed) {

    /// Returns whether all hosts depend on one SAN or file server.
    public boolean hasOneArray() {
        InfrastructureDesign design = assessed.design();
        StorageLayout.Kind kind = design.storage().kind();
        return (kind == StorageLayout.Kind.SAN || kind == StorageLayout.Kind.FILE_SHARE)
                && !(design.topology().stretched() && design.values().isYes(ScenarioField.COPIED_DISKS));
    }

    String mainDrawback() {
        if (assessed.design().technologies().isEmpty()) {
            return "";
        }
        // An architecture that the rules reject is still compared if it is the cheapest or recovers best.
        Optional<Check> rejection = assessed.choice()
                .map(ArchitectureChoice::reason)
                .filter(reason -> reason.result() == CheckOutcome.FAILED);
        if (rejection.isPresent()) {
            return "Not recommended. " + rejection.orElseThrow().summary();
        }
        return switch (assessed.architecture().type()) {
            case STRETCH_CLUSTER -> manualFailover().orElse("Complex; needs a low-latency link.");
            case CAMPUS_CLUSTER -> "One disaster can reach both rooms.";
            case SITE_RECOVERY -> "Manual failover; monthly charges.";
            case STORAGE_REPLICA -> "Manual failover of whole volumes.";
            case APPLICATION_REPLICATION -> "Each application needs its own second instance.";
            case CLUSTER_WITH_REPLICA, REPLICA_PAIR -> manualFailover().orElse("Failover to a replica is manual.");
            case STANDALONE -> "No automatic failover.";
            case SHARED_STORAGE_CLUSTER, S2D_CLUSTER -> localClusterDrawback();
        };
    }

    private String localClusterDrawback() {
        if (assessed.design().technologies().contains(Technology.BACKUP)) {
            return "A site failure needs a restore from backup.";
        }
        if (hasOneArray()) {
            return "All VMs depend on one " + arrayName() + ".";
        }
        return assessed.design().storage().kind() == StorageLayout.Kind.POOL
                ? "Each host restart needs a storage resync."
                : "All VMs depend on one site.";
    }

    private Optional<String> manualFailover() {
        return assessed.requirements().stream()
                .filter(verdict -> verdict.need() != Need.PLANNED_SITE_MOVE)
                .sorted(Comparator.comparing(RequirementVerdict::need))
                .flatMap(verdict -> verdict.expected().stream()
                        .flatMap(expected -> expected.phases().stream())
                        .filter(part -> part.phase() == RecoveryEstimate.Phase.FAILOVER_DECISION)
                        .map(_ -> (verdict.need() == Need.SITE_DISASTER ? "Site" : "Host") + " failover is manual."))
                .findFirst();
    }

    /// Returns the groups that have no copy on other storage to fail over to.
    List<VmGroup> withoutReplica() {
        return assessed.design().groups().stream()
                .filter(group -> assessed.requirements().stream()
                        .filter(verdict -> verdict.group() == group.index() && verdict.state() != VerdictState.NOT_MET)
                        .noneMatch(this::keepsReplica))
                .toList();
    }

    private boolean keepsReplica(RequirementVerdict verdict) {
        return switch (verdict.technology().orElse(Technology.BACKUP)) {
            case HYPER_V_REPLICA, AZURE_SITE_RECOVERY, STORAGE_REPLICA -> true;
            case APPLICATION_AVAILABILITY -> verdict.need() == Need.SITE_DISASTER;
            default -> assessed.design().topology().stretched() && !hasOneArray();
        };
    }

    String arrayName() {
        return assessed.design().storage().kind() == StorageLayout.Kind.SAN ? "SAN" : "file server";
    }
}
