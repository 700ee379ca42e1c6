package io.faultline.planning.result;

import io.faultline.advisor.Need;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.result.verdict.ReasonKind;
import io.faultline.planning.result.verdict.VerdictState;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Says how a design answers the requirements with what the organization has.
public record DecidingReason(InfrastructureDesign design) {

    /// Returns a clause that explains a general reason. A policy, a custom rule, a reservation and the user's own
    /// choice need none.
    public static Optional<String> of(DesignResult result) {
        return result.choice()
                .map(ArchitectureChoice::reason)
                .filter(reason -> result.finalState() != VerdictState.NOT_MET
                        && !reason.shortText().isEmpty())
                .filter(reason -> reason.kind() == ReasonKind.PREFERENCE || reason.kind() == ReasonKind.RANKING)
                .flatMap(_ -> new DecidingReason(result.design()).clause());
    }

    /// Returns a clause; empty if the design is too varied for one.
    private Optional<String> clause() {
        if (design.groups().stream().map(VmGroup::technologies).distinct().count() != 1) {
            return Optional.empty();
        }
        Map<Need, Technology> used = design.groups().getFirst().technologies();
        return Stream.of(
                        Need.SITE_DISASTER,
                        Need.PLANNED_SITE_MOVE,
                        Need.UNPLANNED_HOST_FAILURE,
                        Need.NO_EXTERNAL_SAN,
                        Need.PLANNED_HOST_MAINTENANCE,
                        Need.STORAGE_MOVE_WITHOUT_DOWNTIME)
                .filter(used::containsKey)
                .findFirst()
                .flatMap(need -> Optional.ofNullable(used.get(need)).map(technology -> switch (need) {
                    case SITE_DISASTER -> siteFailure(technology);
                    case UNPLANNED_HOST_FAILURE -> hostFailure(technology);
                    case PLANNED_SITE_MOVE -> "";
                    default -> withoutFailure(technology);
                }))
                .filter(text -> !text.isEmpty());
    }

    private String siteFailure(Technology technology) {
        return switch (technology) {
            case HYPER_V_REPLICA -> "built-in replication recovers VMs at the second site";
            case AZURE_SITE_RECOVERY -> "VMs recover in Azure, so no second site is needed";
            case STORAGE_REPLICA -> "every write is copied to the second site";
            case STRETCHED_CLUSTER -> "one cluster spans both sites, so VMs restart at the other";
            case BACKUP -> "your targets leave time for a restore from backup";
            default -> "";
        };
    }

    private String hostFailure(Technology technology) {
        if (technology == Technology.HYPER_V_REPLICA) {
            return "your targets allow a manual failover to a replica";
        }
        if (technology != Technology.FAILOVER_CLUSTERING) {
            return "";
        }
        if (design.storage().kind() == StorageLayout.Kind.POOL) {
            return (design.scenario().have().sharedStorage() == Told.NO ? "no SAN, so " : "")
                    + "the hosts pool their drives and restart each other's VMs";
        }
        boolean owned = design.values().given().sharedStorage() == Told.YES;
        String array = owned && design.layout().esxi() ? "storage array" : "SAN";
        return "uses " + (owned ? "your " : "a ")
                + (design.storage().kind() == StorageLayout.Kind.SAN ? array : "file server")
                + " and restarts VMs on the remaining hosts";
    }

    private String withoutFailure(Technology technology) {
        return switch (technology) {
            case STORAGE_SPACES_DIRECT -> "the hosts pool their own drives, so no SAN is needed";
            case STORAGE_LIVE_MIGRATION -> "moves the disks while the VMs keep running";
            case LIVE_MIGRATION, SHARED_NOTHING_LIVE_MIGRATION ->
                design.storage().kind() == StorageLayout.Kind.LOCAL_DISKS
                        ? "shared-nothing live migration moves running VMs with their disks, without a cluster"
                        : "live migration empties a host while the disks stay on shared storage";
            default -> "";
        };
    }
}
