package io.faultline.planning.environment;

import io.faultline.advisor.Need;
import io.faultline.advisor.Processor;
import io.faultline.advisor.ProcessorName;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Told;
import io.faultline.planning.design.DesignVm;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.inventory.InventoryCluster;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.inventory.InventoryVolume;
import io.faultline.planning.result.current.MigrationMatrix;
import io.faultline.planning.result.current.PlacedVm;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.VerdictState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// One cluster, or the standalone hosts, of an inventory as it is simulated.
///
/// @param cluster     its settings; the name is unique and valid in a blueprint, and empty without a cluster
/// @param hosts       the cluster's own, which are the first hosts of `current`
/// @param otherClustersBytes what the VMs of other clusters have provisioned, by the name of the volume
/// @param current     the environment as it is, including the VMs that are out of scope
/// @param placedVms   the VMs of `current`, each with its row in the inventory
/// @param secondSite  the title of the imported cluster that is the second site; may be empty
/// @param recovery    the environment of that cluster
/// @param scenario    the given scenario with the inventory's figures, one workload per tier that has VMs, and the
///                    actual hosts and VMs that are in scope
/// @param questions   values that the inventory lacks, whether or not the scenario answers them
/// @param assumptions sentences about values that neither of them states
/// @param warnings    sentences about values that contradict each other or cannot be simulated as they are
public record Environment(
        InventorySource source,
        InventoryCluster cluster,
        List<EnvironmentHost> hosts,
        List<InventoryVolume> volumes,
        Map<String, Long> otherClustersBytes,
        InfrastructureDesign current,
        List<PlacedVm> placedVms,
        List<OmittedVm> omitted,
        String secondSite,
        Optional<Environment> recovery,
        Scenario scenario,
        List<ScenarioField<?>> questions,
        List<String> assumptions,
        List<String> warnings) {

    /// An entry of the inventory that proposed designs do not run.
    ///
    /// @param reason a short phrase, such as `Template`
    public record OmittedVm(String name, String reason, InventoryVm source) {
        public static final String OUT_OF_SCOPE = "Out of scope";
    }

    /// Returns the VMs of the current state, in the order of the inventory.
    public List<DesignVm> vms() {
        return current.vms();
    }

    /// Returns the hosts by processor generation.
    public MigrationMatrix migrationMatrix() {
        long stated =
                scenario.have().processors().or(List.of()).stream().distinct().count();
        Map<Optional<Processor>, List<String>> groups = new LinkedHashMap<>();
        for (EnvironmentHost host : hosts) {
            List<String> names =
                    groups.computeIfAbsent(host.processor().map(ProcessorName::processor), _ -> new ArrayList<>());
            // Several processors from the scenario are dealt out to the hosts in turn, which is only an assumption.
            if (stated <= 1
                    || host.processor().isEmpty()
                    || ProcessorName.parse(host.source().processor()).isPresent()) {
                names.add(host.name());
            }
        }
        return new MigrationMatrix(groups.entrySet().stream()
                .map(entry -> new MigrationMatrix.ProcessorGroup(entry.getKey(), List.copyOf(entry.getValue())))
                .toList());
    }

    /// Returns whether a verdict on the current state assumes that nothing is replicated. Only the collector can show
    /// that.
    public boolean assumesNoReplication(RequirementVerdict today) {
        return today.need() == Need.SITE_DISASTER
                && today.finalState() == VerdictState.NOT_MET
                && today.technology().isEmpty()
                && !source.isComplete()
                && placedVms.stream().allMatch(vm -> vm.source().replication() == null)
                && scenario.have().secondSite() != Told.NO
                && scenario.have().told(ScenarioField.COPIED_DISKS) == Told.UNKNOWN;
    }

    public boolean isClustered() {
        return !cluster.name().isEmpty();
    }

    public String title() {
        return isClustered() ? cluster.name() : InventoryClusters.STANDALONE;
    }

    /// Returns the sentence that every result about a VMware inventory must carry.
    public Optional<String> platformNotice() {
        return source.isVmware()
                ? Optional.of("This is a VMware inventory. The results describe the same hardware and VMs under "
                        + "Hyper-V, not the behavior of vSphere.")
                : Optional.empty();
    }

    /// Returns the warning that figures on today's capacity must carry if the inventory omits hosts.
    public Optional<String> capacityNotice() {
        return CurrentStateRemarks.missingHosts(placedVms, hosts.size());
    }

    @Override
    public String toString() {
        return "environment of " + hosts.size() + " hosts and " + vms().size() + " VMs";
    }
}
