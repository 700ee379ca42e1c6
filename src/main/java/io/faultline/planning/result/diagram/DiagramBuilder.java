package io.faultline.planning.result.diagram;

import io.faultline.advisor.Need;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.planning.design.HostStorage;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.ReplicaTarget;
import io.faultline.planning.design.StorageDemand;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.design.Topology;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.diagram.DesignDiagram.Hosts;
import io.faultline.planning.result.diagram.DesignDiagram.Role;
import io.faultline.planning.result.diagram.DesignDiagram.Site;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.VmCoverage;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Describes a design as sites with their VMs, hosts and storage, so that every format can draw it.
final class DiagramBuilder {

    private static final String ASSUMED = " (assumed)";
    private static final String ONE_CLUSTER = "One cluster across both sites";
    private static final Set<Technology> VOLUME_REPLICATION =
            Set.of(Technology.STRETCHED_CLUSTER, Technology.CAMPUS_CLUSTER, Technology.STORAGE_REPLICA);

    private final DesignResult result;
    private final InfrastructureDesign design;
    private final Topology topology;

    DiagramBuilder(DesignResult result) {
        this.result = result;
        this.design = result.design();
        this.topology = design.topology();
    }

    DesignDiagram build() {
        List<Site> sites = new ArrayList<>(List.of(primarySite()));
        if (topology.secondaryHosts() > 0) {
            sites.add(secondSite());
        }
        if (design.replicatesTo(ReplicaTarget.AZURE_REGION)) {
            Predicate<VmGroup> inAzure = group -> group.replicaTarget() == ReplicaTarget.AZURE_REGION;
            sites.add(new Site(
                    Role.AZURE,
                    Role.AZURE.title(),
                    Optional.empty(),
                    "Async",
                    link(inAzure, ScenarioField.TO_AZURE),
                    List.of(
                            protectedVms(inAzure, "Created at failover"),
                            new DiagramLayer("Replicated disks", "", 0))));
        }
        if (design.technologies().contains(Technology.BACKUP)) {
            DiagramLayer restored =
                    vms(group -> group.technologies().containsValue(Technology.BACKUP), "Restored from backup");
            sites.add(new Site(
                    Role.BACKUP, Role.BACKUP.title(), Optional.empty(), "Backup", "Backup", List.of(restored)));
        }
        String witness = design.witness()
                .flatMap(_ -> design.values().resolved().display(ScenarioField.WITNESS_KIND))
                .map(kind -> kind + ifAssumed(ScenarioField.WITNESS_KIND))
                .orElse("");
        return new DesignDiagram(
                List.copyOf(sites), witness, topology.stretched(), design.replicatesTo(ReplicaTarget.LOCAL_HOST));
    }

    private Site primarySite() {
        String cluster = topology.stretched() ? ONE_CLUSTER : topology.clustered() ? "Failover cluster" : "Standalone";
        DiagramLayer hosts = hosts(true, cluster, ScenarioField.HOSTS);
        return new Site(
                Role.PRIMARY,
                design.layout().primary().name(),
                Optional.of(new Hosts(hosts.hosts(), hosts.label(), topology.storage())),
                "",
                "",
                List.of(
                        vms(_ -> true, topology.stretched() ? "Can run at either site" : primaryDetail()),
                        hosts,
                        storage()));
    }

    private Site secondSite() {
        boolean stretched = topology.stretched();
        DiagramLayer hosts = hosts(false, stretched ? ONE_CLUSTER : "", ScenarioField.SECOND_SITE_HOSTS);
        boolean sameStorage = stretched || design.technologies().contains(Technology.STORAGE_REPLICA);
        DiagramLayer storage =
                stretched ? storage() : new DiagramLayer("Storage for the copies", hostStorage(false), 0);
        return new Site(
                Role.SECOND,
                design.layout().second().name(),
                Optional.of(new Hosts(
                        hosts.hosts(),
                        hosts.label(),
                        sameStorage ? topology.storage() : StorageLayout.Kind.LOCAL_DISKS)),
                transport(),
                link(VmGroup::usesSecondSite, ScenarioField.BETWEEN_SITES),
                List.of(recoveredVms(), hosts, storage));
    }

    /// Names the replication to the second site. That of volumes is synchronous if it is expected to lose nothing.
    private String transport() {
        return result.requirements().stream()
                .filter(verdict -> verdict.need() == Need.SITE_DISASTER
                        && verdict.technology()
                                .filter(VOLUME_REPLICATION::contains)
                                .isPresent())
                .flatMap(verdict -> verdict.expected().stream())
                .map(expected -> expected.rpo().isZero() ? "Sync" : "Async")
                .findFirst()
                .orElse(design.replicatesTo(ReplicaTarget.SECONDARY_SITE) ? "Async" : "WAN");
    }

    private String ifAssumed(ScenarioField<?> field) {
        return design.values().isStated(field) ? "" : ASSUMED;
    }

    private DiagramLayer recoveredVms() {
        String detail = "Recovered here after a site failure";
        List<String> instances = design.groups().stream()
                .filter(VmGroup::hasOnlySecondInstance)
                .map(VmGroup::name)
                .toList();
        if (instances.isEmpty()) {
            return protectedVms(VmGroup::usesSecondSite, detail);
        }
        Predicate<VmGroup> recovered = group -> group.usesSecondSite() && !group.hasOnlySecondInstance();
        return design.groups().stream().anyMatch(recovered)
                ? protectedVms(recovered, detail + ", plus a second instance of " + Phrases.shortList(instances))
                : new DiagramLayer("VMs", "Second application instances", 0);
    }

    private String primaryDetail() {
        return design.replicatesTo(ReplicaTarget.LOCAL_HOST) ? "With replicas on other hosts at this site" : "";
    }

    /// Counts only the VMs that the verdicts on these groups cover.
    private DiagramLayer protectedVms(Predicate<VmGroup> selected, String detail) {
        VmCoverage coverage = VmCoverage.of(
                result.requirements().stream()
                        .filter(verdict -> selected.test(design.groups().get(verdict.group())))
                        .toList(),
                design.groups().stream()
                        .filter(selected)
                        .mapToInt(VmGroup::vmCount)
                        .sum());
        return coverage.unprotected().isEmpty()
                ? vms(selected, detail)
                : new DiagramLayer(Plural.of(coverage.coveredVms(), "VM"), detail, 0);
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
                // Hosts report slightly less than is installed. The bill rounds in the same way.
                .mapToLong(host -> Math.ceilDiv(host.memoryBytes(), 1L << 30) << 30)
                .summaryStatistics();

        String size = Phrases.size(memory.getMin())
                + (memory.getMin() == memory.getMax() ? "" : " to " + Phrases.size(memory.getMax()))
                + " of memory" + (memory.getCount() > 1 ? " each" : "")
                + ifAssumed(primary ? ScenarioField.HOST_MEMORY : ScenarioField.SECOND_SITE_HOST_MEMORY);
        return new DiagramLayer(
                Plural.of(memory.getCount(), "host") + ifAssumed(count),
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
        var demand = new StorageDemand(design);
        long bytes = design.isCurrent() ? 0 : demand.sharedBytes();
        return bytes == 0
                ? ""
                : Units.storage(bytes) + " in " + Plural.of(design.volumes().size(), "volume")
                        + (demand.extendsVolumes()
                                ? " (today " + Units.storage(demand.existingSharedBytes()) + ")"
                                : "");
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
        return most == 0 ? "" : "Up to " + Units.storage(most) + " of data per host";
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
                        .map(speed -> ", " + Units.bitRate(speed) + ifAssumed(bandwidth))
                        .orElse("");
    }
}
