package io.faultline.planning.result;

import io.faultline.advisor.Need;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Times;
import io.faultline.advisor.Told;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.InitialReplication;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.ReplicaTarget;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.result.UncoveredFailures.Exposure;
import io.faultline.planning.result.failure.FailureImpact.Location;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.failure.SingleFailure.Kind;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.units.Plural;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Names the components of which a design has only one, and what its replication leaves open. It describes the
/// design and decides no verdict.
public record DesignRisks(DesignResult assessed) {

    /// A component of which there is only one, or a failure without a recovery.
    public record Risk(String title, String explanation) {
        String text() {
            return title + ": " + explanation;
        }
    }

    /// Returns the single points of failure.
    public List<Risk> singlePoints() {
        InfrastructureDesign design = assessed.design();
        List<Risk> risks = new ArrayList<>();
        if (design.technologies().isEmpty()) {
            return risks;
        }
        var uncovered = new UncoveredFailures(assessed);
        if (dependsOnOneArray()) {
            boolean replicated = uncovered
                    .impact(Kind.STORAGE)
                    .map(impact -> impact.stopped().stream()
                            .anyMatch(vm -> vm.returns() && vm.location() != Location.RESTORED))
                    .orElseGet(
                            () -> new DesignDrawbacks(assessed).withoutReplica().size()
                                    < design.groups().size());
            risks.add(new Risk(
                    (design.storage().kind() == StorageLayout.Kind.SAN ? "Single SAN" : "Single file server")
                            + (design.assumesArray() ? " (assumed)" : ""),
                    "its failure stops " + vms(design.groups())
                            + (replicated ? "; replicated VMs can be failed over." : ".")));
        }
        if (design.topology().clustered()
                && design.values().find(ScenarioField.CLUSTER_NETWORKS).equals(Optional.of(1))) {
            risks.add(new Risk(
                    "Single heartbeat network",
                    "if it fails, the nodes lose contact although no host has failed. Add a second cluster network."));
        }
        if (design.topology().clustered() && design.witness().isEmpty()) {
            risks.add(new Risk(
                    "No quorum witness" + assumed(ScenarioField.WITNESS),
                    "quorum rests on the votes of the nodes alone."));
        }
        Optional<Exposure> atOneSite = lostWithSite();
        if (atOneSite.isPresent()) {
            boolean unused = design.values().given().secondSite() == Told.YES;
            boolean partial = atOneSite.get().vms() > 0
                    || atOneSite.get().groups().size() < design.groups().size();
            risks.add(new Risk(
                    partial
                            ? "Partial disaster recovery"
                            : unused ? "Nothing is replicated to the second site" : "Single site",
                    (partial || unused ? "a site failure" : "its failure") + " stops " + vms(atOneSite.get())
                            + ", with no recovery planned."));
        }
        if (!without(Need.UNPLANNED_HOST_FAILURE).isEmpty()
                && !design.topology().clustered()) {
            risks.add(new Risk(
                    "No failover cluster",
                    uncovered
                            .exposure(Kind.HOST)
                            .map(down -> "the design plans no restart after a host failure for " + vms(down) + ".")
                            .orElse("recovery from a host failure relies on replication or backup.")));
        }
        if (design.topology().secondaryHosts() == 1) {
            risks.add(new Risk(
                    "Single host at the second site" + assumed(ScenarioField.SECOND_SITE_HOSTS),
                    "after a site failure, every VM recovered there depends on it."));
        } else if (design.replicatesTo(ReplicaTarget.SECONDARY_SITE)
                && design.technologies().contains(Technology.HYPER_V_REPLICA)
                && design.layout().second().cluster().isEmpty()) {
            risks.add(new Risk("Standalone hosts at the second site", "no cluster or spare host is planned."));
        }
        return risks;
    }

    private String assumed(ScenarioField<?> field) {
        return assessed.design().values().isStated(field) ? "" : " (assumed)";
    }

    /// Describes the copies that take a day or more. One that exceeds its time window has a rule's warning instead.
    public Stream<String> longInitialReplications() {
        List<String> copies = assessed.facts().stream()
                .filter(InitialReplication.class::isInstance)
                .map(InitialReplication.class::cast)
                .filter(copy -> !copy.seeded()
                        && copy.copySeconds() >= Duration.ofDays(1).toSeconds()
                        && copy.copySeconds() <= copy.windowSeconds())
                .map(copy -> (copy.complete() ? "up to " : "at least ") + Times.roundedUp(copy.copySeconds())
                        + " on the " + copy.name())
                .distinct()
                .toList();
        return copies.isEmpty()
                ? Stream.empty()
                : Stream.of("Initial replication takes " + Phrases.list(copies) + "; VMs are unprotected until then.");
    }

    /// Returns the warnings of the rules, without the one on unprotected groups if a single point names those.
    Stream<Check> warnings() {
        return assessed.checks(CheckOutcome.WARNING).stream()
                .filter(check ->
                        !check.rule().equals("DCV-004") || lostWithSite().isEmpty());
    }

    /// Replication copies deletions and damage too.
    Optional<String> missingBackup() {
        boolean replicated = !new DesignDrawbacks(assessed)
                .withoutReplica()
                .equals(assessed.design().groups());
        return Optional.of("Replication is no backup: it copies deletions and ransomware too.")
                .filter(_ -> replicated);
    }

    /// Returns whether a sentence already states what this simulated failure shows.
    boolean explains(FailureResult result) {
        return !assessed.design().technologies().isEmpty()
                && switch (result.failure().kind()) {
                    case HOST -> false;
                    case STORAGE, WITNESS, WAN_LINK -> dependsOnOneArray();
                    case SITE -> result.missedTargets() == 0 && lostWithSite().isPresent();
                };
    }

    private boolean dependsOnOneArray() {
        return new DesignDrawbacks(assessed).hasOneArray()
                && new UncoveredFailures(assessed)
                        .impact(Kind.STORAGE)
                        .filter(impact -> impact.stopped().isEmpty())
                        .isEmpty();
    }

    /// Returns who stays down after a site failure, if the design leaves some group without a recovery.
    private Optional<Exposure> lostWithSite() {
        return without(Need.SITE_DISASTER).isEmpty()
                        || assessed.design().topology().stretched()
                ? Optional.empty()
                : new UncoveredFailures(assessed).exposure(Kind.SITE);
    }

    private List<VmGroup> without(Need need) {
        return assessed.design().groups().stream()
                .filter(group -> !group.technologies().containsKey(need))
                .toList();
    }

    private String vms(Exposure exposure) {
        return exposure.vms() > 0 ? new UncoveredFailures(assessed).count(exposure) : vms(exposure.groups());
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
