package io.faultline.planning.assessment.current;

import io.faultline.advisor.Scenario;
import io.faultline.advisor.Told;
import io.faultline.planning.assessment.check.DesignRuleRunner;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.result.compliance.PolicyCompliance;
import io.faultline.planning.result.current.PlacedVm;
import java.util.List;
import java.util.Optional;

/// What is known about one cluster as it is, from an inventory or from a scenario's figures, and its compliance.
public final class CurrentCluster {
    final EnvironmentFacts facts;
    final DesignRuleRunner rules;
    private final PolicyCompliance compliance;

    private CurrentCluster(EnvironmentFacts facts, DesignRuleRunner rules) {
        this.facts = facts;
        this.rules = rules;
        compliance = CurrentCompliance.of(facts, rules);
    }

    /// Describes an imported cluster.
    ///
    /// @param volumeBytes the total size of its shared volumes
    public static CurrentCluster of(Environment environment, Optional<Long> volumeBytes, DesignRuleRunner rules) {
        return new CurrentCluster(
                new EnvironmentFacts(environment.current(), Optional.of(environment), volumeBytes, rules.limits()),
                rules);
    }

    /// Describes a typed environment, without growth or planned hosts.
    public static CurrentCluster of(Scenario scenario, DesignRuleRunner rules) {
        return new CurrentCluster(EnvironmentFacts.of(scenario, rules.limits()), rules);
    }

    public InfrastructureDesign design() {
        return facts.design;
    }

    public PolicyCompliance compliance() {
        return compliance;
    }

    /// Returns the VMs of the inventory; none for a typed environment.
    public List<PlacedVm> vms() {
        return facts.vms;
    }

    /// Returns whether the inventory has no running VM.
    public boolean isIdle() {
        return facts.imported.isPresent() && facts.vms.isEmpty();
    }

    /// Returns the number of hosts; 0 if it is unknown.
    public int hostCount() {
        return facts.hosts.size();
    }

    public boolean isVmware() {
        return facts.isVmware();
    }

    public Told clustered() {
        return facts.clustered();
    }

    public boolean isLayoutKnown() {
        return facts.isLayoutKnown();
    }

    /// Returns whether the kind of storage is known. Hosts without a SAN may still have a pool.
    public boolean isStorageKnown() {
        return !facts.storage().isEmpty() && facts.sharedDisks() != Told.UNKNOWN;
    }

    public boolean isReplicationKnown() {
        return facts.isReplicationKnown();
    }

    public List<String> vmsWithoutReplica() {
        return facts.withoutReplica();
    }
}
