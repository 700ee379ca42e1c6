package io.faultline.planning.result;

import io.faultline.advisor.Need;
import io.faultline.advisor.Technology;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.ReplicaTarget;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.result.hardware.PoolBreakdown;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Names a design, and states the recommendation in one sentence.
public final class DesignTitle {

    private DesignTitle() {}

    public static String of(InfrastructureDesign design) {
        List<String> parts = parts(design);
        if (parts.isEmpty()) {
            return design.scenario().together().wanted().isEmpty()
                            && PoolBreakdown.of(design).isPresent()
                    ? "Drive capacity"
                    : "No suitable design";
        }
        String title = Phrases.list(parts);
        return Character.toUpperCase(title.charAt(0)) + title.substring(1);
    }

    private static List<String> parts(InfrastructureDesign design) {
        Set<Technology> used = design.technologies();
        List<String> parts = new ArrayList<>();
        boolean pooled = design.topology().storage() == StorageLayout.Kind.POOL;
        String storage = pooled ? " on Storage Spaces Direct" : "";
        if (used.contains(Technology.CAMPUS_CLUSTER)) {
            parts.add("a campus cluster" + storage);
        } else if (used.contains(Technology.STRETCHED_CLUSTER)
                || (design.topology().stretched() && usesBothSites(design))) {
            parts.add("Failover Clustering (stretch cluster)" + storage);
        } else if (used.contains(Technology.FAILOVER_CLUSTERING)) {
            parts.add("Failover Clustering" + storage);
        } else if (pooled) {
            parts.add("Storage Spaces Direct");
        }
        Stream.of(Technology.LIVE_MIGRATION, Technology.STORAGE_LIVE_MIGRATION)
                .filter(used::contains)
                .forEach(one -> parts.add(one.title()));
        if (used.contains(Technology.HYPER_V_REPLICA)) {
            parts.add("Hyper-V Replica "
                    + (design.replicatesTo(ReplicaTarget.SECONDARY_SITE) ? "to the second site" : "between hosts"));
        }
        Stream.of(Technology.AZURE_SITE_RECOVERY, Technology.STORAGE_REPLICA)
                .filter(used::contains)
                .forEach(one -> parts.add(one.title()));
        if (used.contains(Technology.APPLICATION_AVAILABILITY)) {
            parts.add("application-level replication");
        }
        if (used.contains(Technology.BACKUP)) {
            parts.add("off-site backup");
        }
        return parts;
    }

    /// Returns whether a requirement is met by the cluster, whose nodes are at both sites.
    private static boolean usesBothSites(InfrastructureDesign design) {
        return design.technologies().contains(Technology.FAILOVER_CLUSTERING)
                || design.groups().stream()
                        .anyMatch(
                                group -> group.technologies().get(Need.PLANNED_SITE_MOVE) == Technology.LIVE_MIGRATION);
    }

    static String recommendation(DesignResult assessed) {
        int all = assessed.byNeed().size();
        List<String> parts = parts(assessed.design());
        if (parts.isEmpty() && assessed.state() == VerdictState.UNKNOWN) {
            return assessed.questions().getFirst().text();
        }
        if (parts.isEmpty() || all == 0) {
            return all == 0
                    ? "The scenario has no requirements."
                    : "No design meets the " + (all == 1 ? "requirement." : "requirements.");
        }
        String use = "Use " + Phrases.list(parts)
                + assessed.configuration()
                        .map(hosts -> " (" + hosts.summary() + ")")
                        .orElse("");
        String changes =
                assessed.changes().isEmpty() ? "" : Plural.of(assessed.changes().size(), "required change");
        String every = all == 1 ? "the requirement" : all == 2 ? "both requirements" : "all " + all + " requirements";
        long unmet = assessed.failed().size();
        int questions = assessed.questions().size();
        return switch (unmet > 0 ? VerdictState.NOT_MET : assessed.state()) {
            case MET -> use + ", which meets " + every + ".";
            case MET_IF ->
                use + ", which meets " + every + (changes.isEmpty() ? "" : " after " + changes) + limits(assessed)
                        + ".";
            case UNKNOWN ->
                use + (changes.isEmpty() ? "" : " with " + changes) + ", subject to "
                        + Plural.of(questions, "open question") + ".";
            case NOT_MET ->
                assessed.count(VerdictState.NOT_MET) == assessed.requirements().size()
                        ? assessed.title() + " does not meet " + (all == 1 ? "the requirement." : "the requirements.")
                        : use + (changes.isEmpty() ? "" : " with " + changes) + ", but " + unmet + " of " + all
                                + " requirements " + (unmet == 1 ? "is" : "are") + " not met.";
        };
    }

    private static String limits(DesignResult assessed) {
        List<String> clauses = assessed.limits().stream().map(Check::condition).toList();
        return clauses.isEmpty() ? "" : " as long as " + Phrases.list(clauses);
    }
}
