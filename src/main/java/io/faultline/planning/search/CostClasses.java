package io.faultline.planning.search;

import static io.faultline.advisor.ScenarioField.AZURE;
import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.PROCESSORS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE;
import static io.faultline.advisor.ScenarioField.SHARED_STORAGE;
import static io.faultline.advisor.ScenarioField.STRETCHED;
import static io.faultline.advisor.ScenarioField.WINDOWS;
import static io.faultline.advisor.ScenarioField.WITNESS;

import io.faultline.advisor.Cost;
import io.faultline.advisor.Piece;
import io.faultline.advisor.Technology;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.Origin;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.result.verdict.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Rates the cost of a design in classes from 1 to 5, since prices vary by country and year. The classes are chosen.
final class CostClasses {

    private CostClasses() {}

    static Cost of(InfrastructureDesign design, List<Change> changes) {
        List<Cost.Reason> reasons = new ArrayList<>();
        Set<Technology> used = design.technologies();
        if (design.topology().storage() == StorageLayout.Kind.POOL) {
            reasons.add(new Cost.Reason("licences", 3, "Datacenter edition for every core of every host."));
            reasons.add(new Cost.Reason("storage", 3, "Two to four copies of all data on local drives."));
        } else if (used.contains(Technology.FAILOVER_CLUSTERING) || used.contains(Technology.STRETCHED_CLUSTER)) {
            reasons.add(new Cost.Reason("storage", 2, "A SAN or file server that every host can access."));
        }
        boolean newlyStretched = design.values().origin(STRETCHED).equals(Optional.of(Origin.PROPOSED))
                && design.topology().stretched()
                && changes.stream()
                        .anyMatch(change -> change.values().has(STRETCHED)
                                && !change.piece().isFree());
        if (newlyStretched) {
            reasons.add(
                    design.topology().campus()
                            ? new Cost.Reason(
                                    "second site", 4, "Equal all-flash hosts in two rooms, connected by fiber.")
                            : new Cost.Reason(
                                    "second site", 5, "Hosts and storage at both sites, and a fast low-latency link."));
        }
        used.stream().flatMap(technology -> runningCost(technology).stream()).forEach(reasons::add);
        for (Change change : changes) {
            if (!change.piece().isFree() && !(newlyStretched && change.values().has(STRETCHED))) {
                reasons.add(new Cost.Reason(kind(change.piece()), change.piece().cost(), change.text() + "."));
            }
        }
        return new Cost(reasons);
    }

    private static Optional<Cost.Reason> runningCost(Technology technology) {
        return switch (technology) {
            case HYPER_V_REPLICA ->
                Optional.of(new Cost.Reason(
                        "storage", 1, "Storage for one replica of each VM; Hyper-V Replica has no license fee."));
            case AZURE_SITE_RECOVERY ->
                Optional.of(new Cost.Reason(
                        "Azure", 2, "A monthly fee per VM, storage, and compute while VMs run in Azure."));
            case STORAGE_REPLICA ->
                Optional.of(new Cost.Reason(
                        "storage", 3, "Equal data and log volumes at both sites; usually Datacenter edition."));
            case APPLICATION_AVAILABILITY ->
                Optional.of(
                        new Cost.Reason("licences", 3, "A second running instance of each replicated application."));
            case BACKUP -> Optional.of(new Cost.Reason("storage", 1, "Backup storage at another location."));
            case LIVE_MIGRATION,
                    FAILOVER_CLUSTERING,
                    STORAGE_SPACES_DIRECT,
                    STORAGE_LIVE_MIGRATION,
                    SHARED_NOTHING_LIVE_MIGRATION,
                    QUICK_MIGRATION,
                    COLD_MOVE,
                    STRETCHED_CLUSTER,
                    CAMPUS_CLUSTER -> Optional.empty();
        };
    }

    private static String kind(Piece piece) {
        return switch (piece) {
            case DATACENTER, WINDOWS -> "licences";
            case VOLUME, DRIVES, SHARED_STORAGE -> "storage";
            case LINE, NETWORK -> "network";
            case SECOND_SITE -> "second site";
            case AZURE -> "Azure";
            case SETTING, WITNESS, MEMORY, HOSTS, PROCESSORS, OTHER -> "hosts";
        };
    }
}
