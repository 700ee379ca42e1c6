package io.faultline.planning.result;

import io.faultline.advisor.Need;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Times;
import io.faultline.advisor.facts.InitialReplication;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.RecoveryEstimate;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.units.Plural;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Names the components of which a design has only one, and the recoveries that wait for a person. It describes the
/// design and decides no verdict.
record DesignRisks(DesignResult assessed) {

    List<String> sentences() {
        InfrastructureDesign design = assessed.design();
        List<String> risks = new ArrayList<>();
        if (design.technologies().isEmpty()) {
            return risks;
        }
        if (hasOneArray()) {
            risks.add((design.storage().kind() == StorageLayout.Kind.SAN ? "Single SAN" : "Single file server")
                    + (design.assumesArray() ? " (assumed)" : "")
                    + ": the design counts on one storage system for " + vms(design.groups())
                    + ". If it fails, they stop on every host."
                    + (new DesignDrawbacks(assessed).withoutReplica().size()
                                    < design.groups().size()
                            ? " Replicated VMs can be failed over."
                            : ""));
        }
        if (design.topology().clustered()
                && design.values().find(ScenarioField.CLUSTER_NETWORKS).equals(Optional.of(1))) {
            risks.add(
                    "Single heartbeat network: if it fails, the nodes lose contact although no host has failed. Add a second cluster network.");
        }
        if (design.topology().clustered() && design.witness().isEmpty()) {
            risks.add((design.values().isStated(ScenarioField.WITNESS)
                            ? "No quorum witness"
                            : "No quorum witness (assumed)")
                    + ": quorum rests on the votes of the nodes alone.");
        }

        List<VmGroup> atOneSite = without(Need.SITE_DISASTER);
        if (!atOneSite.isEmpty() && !design.topology().stretched()) {
            risks.add((atOneSite.size() < design.groups().size()
                            ? "Partial disaster recovery: a site failure stops "
                            : "Single site: its failure stops ")
                    + vms(atOneSite) + ", with no recovery planned.");
        }
        List<VmGroup> onOneHost = without(Need.UNPLANNED_HOST_FAILURE);
        if (!onOneHost.isEmpty() && !design.topology().clustered()) {
            risks.add("No failover cluster: the design plans no restart after a host failure for " + vms(onOneHost)
                    + ".");
        }
        if (design.topology().secondaryHosts() == 1) {
            risks.add("Single host at the second site"
                    + (design.values().isStated(ScenarioField.SECOND_SITE_HOSTS) ? "" : " (assumed)")
                    + ": after a site failure, every recovered VM depends on it.");
        }

        longInitialReplications().forEach(risks::add);
        return risks;
    }

    /// A copy that exceeds its time window has a rule's warning instead.
    private Stream<String> longInitialReplications() {
        return assessed.facts().stream()
                .filter(InitialReplication.class::isInstance)
                .map(InitialReplication.class::cast)
                .filter(copy -> !copy.seeded()
                        && copy.copySeconds() >= Duration.ofDays(1).toSeconds()
                        && copy.copySeconds() <= copy.windowSeconds())
                .map(copy -> "Initial replication takes " + (copy.complete() ? "up to " : "at least ")
                        + Times.words(copy.copySeconds()) + " on the " + copy.name()
                        + ". A VM cannot fail over until its copy has finished.");
    }

    Stream<String> manualRecoveries() {
        return Stream.of(Need.UNPLANNED_HOST_FAILURE, Need.SITE_DISASTER)
                .flatMap(need -> manualFailover(need).stream());
    }

    /// Returns whether a sentence already states what this simulated failure shows.
    boolean explains(FailureResult result) {
        return !assessed.design().technologies().isEmpty()
                && switch (result.failure().kind()) {
                    case HOST -> false;
                    case STORAGE -> hasOneArray();
                    case SITE ->
                        result.missedTargets() == 0
                                && !without(Need.SITE_DISASTER).isEmpty()
                                && !assessed.design().topology().stretched();
                };
    }

    private boolean hasOneArray() {
        return new DesignDrawbacks(assessed).hasOneArray();
    }

    private Optional<String> manualFailover(Need need) {
        return assessed.requirements().stream()
                .filter(verdict -> verdict.need() == need)
                .flatMap(verdict -> verdict.expected().stream())
                .flatMap(expected -> expected.phases().stream())
                .filter(part -> part.phase() == RecoveryEstimate.Phase.FAILOVER_DECISION)
                .findFirst()
                .map(part -> "Manual recovery from a "
                        + ScenarioTerms.title(need).toLowerCase(Locale.ROOT)
                        + ": the results count on an operator who starts it within " + Times.words(part.length())
                        + (part.assumed() ? " (assumed)" : "") + ", at any hour.");
    }

    private List<VmGroup> without(Need need) {
        return assessed.design().groups().stream()
                .filter(group -> !group.technologies().containsKey(need))
                .toList();
    }

    private String vms(List<VmGroup> groups) {
        if (groups.size() < assessed.design().groups().size()) {
            return Phrases.list(groups.stream()
                    .map(group -> group.name().isEmpty() ? "the other VMs" : group.name())
                    .toList());
        }
        long count = groups.stream().mapToLong(VmGroup::vmCount).sum();
        return count > 1 && groups.stream().allMatch(VmGroup::countStated)
                ? "all " + Plural.of(count, "VM")
                : "all VMs";
    }
}
