package io.faultline.report;

import io.faultline.advisor.Need;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.design.DesignHost;
import io.faultline.design.HostStorage;
import io.faultline.design.InfrastructureDesign;
import io.faultline.design.ReplicaTarget;
import io.faultline.design.StorageDemand;
import io.faultline.design.StorageLayout;
import io.faultline.design.Topology;
import io.faultline.design.VmGroup;
import io.faultline.report.ReportBlock.Diagram;
import io.faultline.report.ReportBlock.DiagramLayer;
import io.faultline.report.ReportBlock.DiagramSite;
import io.faultline.result.verdict.Phrases;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Describes a design as sites with their VMs, hosts and storage, so that every format can draw it.
final class DiagramBuilder {

    private static final String ASSUMED = " (assumed)";

    private final InfrastructureDesign design;
    private final Topology topology;

    private DiagramBuilder(InfrastructureDesign design) {
        this.design = design;
        this.topology = design.topology();
    }

    static Diagram build(InfrastructureDesign design) {
        return new DiagramBuilder(design).build();
    }

    private Diagram build() {
        List<DiagramSite> sites = new ArrayList<>();
        String cluster = topology.stretched()
                ? "One cluster across both sites"
                : topology.clustered() ? "Failover cluster" : "Standalone";
        sites.add(new DiagramSite(
                "Primary site",
                "",
                List.of(
                        vms(_ -> true, topology.stretched() ? "Can run at either site" : primaryDetail()),
                        hosts(true, cluster, ScenarioField.HOSTS),
                        storage())));
        if (topology.secondaryHosts() > 0) {
            sites.add(new DiagramSite(
                    "Second site",
                    link(VmGroup::usesSecondSite, ScenarioField.BETWEEN_SITES),
                    List.of(
                            recoveredVms(),
                            hosts(false, topology.stretched() ? cluster : "", ScenarioField.SECOND_SITE_HOSTS),
                            topology.stretched()
                                    ? storage()
                                    : new DiagramLayer("Storage for the copies", hostStorage(false), 0))));
        }
        if (design.replicatesTo(ReplicaTarget.AZURE_REGION)) {
            Predicate<VmGroup> inAzure = group -> group.replicaTarget() == ReplicaTarget.AZURE_REGION;
            sites.add(new DiagramSite(
                    "Azure",
                    link(inAzure, ScenarioField.TO_AZURE),
                    List.of(vms(inAzure, "Created at failover"), new DiagramLayer("Replicated disks", "", 0))));
        }
        if (design.technologies().contains(Technology.BACKUP)) {
            sites.add(new DiagramSite(
                    "Off-site",
                    "Backup",
                    List.of(vms(
                            group -> group.technologies().containsValue(Technology.BACKUP), "Restored from backup"))));
        }
        String witness = design.witness()
                .map(_ -> design.values()
                                .resolved()
                                .display(ScenarioField.WITNESS_KIND)
                                .orElse("")
                        + (design.values().isStated(ScenarioField.WITNESS_KIND) ? "" : ASSUMED))
                .orElse("");
        return new Diagram(List.copyOf(sites), witness);
    }

    private DiagramLayer recoveredVms() {
        String detail = "Recovered here after a site failure";
        List<String> instances = design.groups().stream()
                .filter(VmGroup::hasOnlySecondInstance)
                .map(VmGroup::name)
                .toList();
        if (instances.isEmpty()) {
            return vms(VmGroup::usesSecondSite, detail);
        }
        Predicate<VmGroup> recovered = group -> group.usesSecondSite() && !group.hasOnlySecondInstance();
        return design.groups().stream().anyMatch(recovered)
                ? vms(recovered, detail + ", plus a second instance of " + Phrases.shortList(instances))
                : new DiagramLayer("VMs", "Second application instances", 0);
    }

    private String primaryDetail() {
        return design.replicatesTo(ReplicaTarget.LOCAL_HOST) ? "With replicas on other hosts at this site" : "";
    }

    private DiagramLayer vms(Predicate<VmGroup> selected, String detail) {
        List<VmGroup> groups = design.groups().stream().filter(selected).toList();
        boolean counted = (design.groups().stream().allMatch(selected.or(VmGroup::countStated))
                        && !groups.isEmpty()
                        && design.values().count(ScenarioField.VM_COUNT)
                                == design.vms().size())
                || (!groups.isEmpty() && groups.stream().allMatch(VmGroup::countStated));
        return new DiagramLayer(
                counted ? Plural.of(groups.stream().mapToLong(VmGroup::vmCount).sum(), "VM") : "VMs", detail, 0);
    }

    private DiagramLayer hosts(boolean primary, String arrangement, ScenarioField<Integer> count) {
        LongSummaryStatistics memory = design.hosts().stream()
                .filter(host -> host.primarySite() == primary)
                .mapToLong(DesignHost::memoryBytes)
                .summaryStatistics();
        boolean stated =
                design.values().isStated(primary ? ScenarioField.HOST_MEMORY : ScenarioField.SECOND_SITE_HOST_MEMORY);
        String size = Units.size(memory.getMin())
                + (memory.getMin() == memory.getMax() ? "" : " to " + Units.size(memory.getMax()))
                + " of memory" + (memory.getCount() > 1 ? " each" : "") + (stated ? "" : ASSUMED);
        return new DiagramLayer(
                Plural.of(memory.getCount(), "host") + (design.values().isStated(count) ? "" : ASSUMED),
                arrangement.isEmpty() ? size : arrangement + ", " + size,
                (int) memory.getCount());
    }

    private DiagramLayer storage() {
        StorageLayout.Kind kind = design.storage().kind();
        return new DiagramLayer(
                kind.title() + (design.assumesArray() ? ASSUMED : ""),
                topology.campus()
                        ? "One pool across both sites"
                        : kind == StorageLayout.Kind.LOCAL_DISKS ? hostStorage(true) : volumes(),
                0);
    }

    private String volumes() {
        long bytes = design.isCurrent() ? 0 : new StorageDemand(design).sharedBytes();
        return bytes == 0
                ? ""
                : Units.size(bytes) + " in " + Plural.of(design.volumes().size(), "volume");
    }

    /// Gives the data and not the capacity, which is often unknown for owned hosts.
    private String hostStorage(boolean primary) {
        long most = design.isCurrent() || (!primary && design.technologies().contains(Technology.STORAGE_REPLICA))
                ? 0
                : design.hostStorage().stream()
                        .filter(host ->
                                host.known() && design.hosts().get(host.host()).primarySite() == primary)
                        .mapToLong(HostStorage::requiredBytes)
                        .max()
                        .orElse(0);
        return most == 0 ? "" : "Up to " + HostStorage.formatRequired(most) + " of data per host";
    }

    private String link(Predicate<VmGroup> selected, ScenarioField<Long> bandwidth) {
        String technologies = design.groups().stream()
                .filter(selected)
                .flatMap(group -> group.technologies().entrySet().stream())
                .filter(entry -> entry.getKey() == Need.SITE_DISASTER || entry.getKey() == Need.PLANNED_SITE_MOVE)
                .map(entry -> entry.getValue().displayName())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        return (technologies.isEmpty() ? "WAN link" : technologies)
                + design.values()
                        .find(bandwidth)
                        .map(speed ->
                                ", " + Units.bitRate(speed) + (design.values().isStated(bandwidth) ? "" : ASSUMED))
                        .orElse("");
    }
}
