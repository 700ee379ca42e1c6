package io.faultline.planning.simulation;

import static io.faultline.advisor.ScenarioField.AZURE;
import static io.faultline.advisor.ScenarioField.BACKUP_INTERVAL;
import static io.faultline.advisor.ScenarioField.BALANCED_VOTES;
import static io.faultline.advisor.ScenarioField.BETWEEN_SITES;
import static io.faultline.advisor.ScenarioField.BUY;
import static io.faultline.advisor.ScenarioField.CACHE_DRIVES;
import static io.faultline.advisor.ScenarioField.CACHE_DRIVE_SIZE;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVES;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVE_SIZE;
import static io.faultline.advisor.ScenarioField.CAPACITY_MEDIA;
import static io.faultline.advisor.ScenarioField.COPIED_DISKS;
import static io.faultline.advisor.ScenarioField.DECISION;
import static io.faultline.advisor.ScenarioField.GUEST_CLUSTERS;
import static io.faultline.advisor.ScenarioField.LARGEST_DISK;
import static io.faultline.advisor.ScenarioField.LOCAL_DRIVES;
import static io.faultline.advisor.ScenarioField.MACHINES_APART;
import static io.faultline.advisor.ScenarioField.MIRROR_PERCENT;
import static io.faultline.advisor.ScenarioField.NEW_HOSTS;
import static io.faultline.advisor.ScenarioField.ONE_CLUSTER;
import static io.faultline.advisor.ScenarioField.PERFORMANCE_OPTION;
import static io.faultline.advisor.ScenarioField.PROCESSORS;
import static io.faultline.advisor.ScenarioField.RECOVERY_POINTS;
import static io.faultline.advisor.ScenarioField.REFS;
import static io.faultline.advisor.ScenarioField.REPLICATION_FREQUENCY;
import static io.faultline.advisor.ScenarioField.RESILIENCY;
import static io.faultline.advisor.ScenarioField.RESILIENCY_PERIOD;
import static io.faultline.advisor.ScenarioField.RESTORE_HOSTS;
import static io.faultline.advisor.ScenarioField.RESTORE_TIME;
import static io.faultline.advisor.ScenarioField.ROUND_TRIP;
import static io.faultline.advisor.ScenarioField.SECOND_SITE;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_CAPACITY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_WINDOWS;
import static io.faultline.advisor.ScenarioField.SECOND_VOLUME;
import static io.faultline.advisor.ScenarioField.SHARED_STORAGE;
import static io.faultline.advisor.ScenarioField.SHARED_VOLUMES;
import static io.faultline.advisor.ScenarioField.SPARE_MEMORY_FOR_ONE_HOST;
import static io.faultline.advisor.ScenarioField.STRETCHED;
import static io.faultline.advisor.ScenarioField.TO_AZURE;
import static io.faultline.advisor.ScenarioField.USABLE_CAPACITY;
import static io.faultline.advisor.ScenarioField.WINDOWS;
import static io.faultline.advisor.ScenarioField.WITNESS;
import static io.faultline.advisor.ScenarioField.WITNESS_APART;
import static io.faultline.advisor.ScenarioField.WITNESS_KIND;

import io.faultline.advisor.Processor;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Workload;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.design.DesignValues;
import io.faultline.planning.design.DesignVm;
import io.faultline.planning.design.DesignVolume;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.ReplicaTarget;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.design.Topology;
import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Says which given values of a design the simulation does not cover, and why. Every other one is in the blueprint.
public final class OmittedValues {

    /// A given value that is not in the blueprint.
    ///
    /// @param key of the scenario field
    public record Omission(String key, String label, String value, String reason) {}

    private final InfrastructureDesign design;
    private final DesignValues values;
    private final Map<ScenarioField<?>, String> reasons = new HashMap<>();

    private OmittedValues(InfrastructureDesign design) {
        this.design = design;
        values = design.values();
    }

    /// Returns the given values that do not reach the blueprint, in the order of the form.
    public static List<Omission> of(InfrastructureDesign design) {
        OmittedValues found = new OmittedValues(design);
        found.collect();
        List<Omission> omissions = new ArrayList<>();
        for (ScenarioField<?> field : ScenarioField.all()) {
            String reason = found.reasons.get(field);
            Optional<String> value = design.values().given().display(field);
            if (reason != null
                    && value.isPresent()
                    && !design.values().implied().contains(field)) {
                omissions.add(new Omission(field.key(), field.label(), value.get(), reason));
            }
        }
        if (!design.scenario().workloads().isEmpty()) {
            List<Workload> groups = design.scenario().workloads();
            long typed = groups.stream()
                    .filter(group -> group.kind() != Workload.Kind.OTHER)
                    .count();
            omissions.add(new Omission(
                    "workloads",
                    typed == 0 ? "VM groups" : "Workload types and application-level replication",
                    typed == 0
                            ? groups.size() + ", without a workload type"
                            : "set for " + Plural.of(typed, "VM group"),
                    "Applications are not simulated; only their VM count, memory and write rate are."));
        }
        return omissions;
    }

    private void collect() {
        ScenarioField<?>[] all = ScenarioField.all().toArray(ScenarioField<?>[]::new);
        SimulationCoverage.whyTooLarge(design).ifPresent(reason -> omit(true, reason, all));
        for (ScenarioField<?> field : all) {
            omit(
                    values.isProposed(field),
                    "A required change replaces it with "
                            + values.stated().display(field).orElse("") + ".",
                    field);
        }
        reasons.putAll(design.conflicts());
        hostsAndVms();
        cluster();
        storage();
        secondSite();
        recovery();
    }

    /// The first reason for a field counts.
    private void omit(boolean condition, String reason, ScenarioField<?>... fields) {
        if (condition) {
            Stream.of(fields).forEach(field -> reasons.putIfAbsent(field, reason));
        }
    }

    private void hostsAndVms() {
        ScenarioField.all()
                .forEach(field ->
                        omit(field.isCalculatedOnly(), "This value is checked by calculation, not simulated.", field));
        String onlyProposals = "This value only limits which designs are proposed.";
        omit(true, onlyProposals, BUY);
        omit(!design.scenario().keepsHostFree(), onlyProposals, ScenarioField.STANDBY_HOST);
        omit(
                design.hosts().stream().noneMatch(DesignHost::isNew),
                "Replacement hosts are checked for CPU compatibility by calculation.",
                NEW_HOSTS);
        omit(
                true,
                "The simulation uses the given or assumed memory sizes instead.",
                SPARE_MEMORY_FOR_ONE_HOST,
                SECOND_SITE_CAPACITY);
        omit(
                values.isYes(MACHINES_APART) && !values.read().has(MACHINES_APART),
                "The scenario does not say which VMs must be kept apart.",
                MACHINES_APART);
        omit(
                values.isYes(GUEST_CLUSTERS),
                "The scenario does not say which VMs form the guest cluster.",
                GUEST_CLUSTERS);
        List<Processor> processors = values.stated().processors().or(List.of());
        omit(processors.size() > design.hosts().size(), "There are more processor types than hosts.", PROCESSORS);
        omit(
                !design.hosts().stream().map(DesignHost::processor).toList().containsAll(processors),
                "New hosts have another processor.",
                PROCESSORS);
        omit(
                values.stated()
                        .get(NEW_HOSTS)
                        .filter(name -> name.processor().generation().isEmpty())
                        .isPresent(),
                "A processor of unknown generation is simulated as a recent model from the same vendor.",
                NEW_HOSTS);
        omit(
                processors.isEmpty()
                        || processors.stream()
                                .anyMatch(processor -> processor.generation().isEmpty()),
                "A processor of unknown generation is simulated as a recent model from the same vendor.",
                PROCESSORS);
        omit(
                !design.get(WINDOWS).hasMigrationPerformance(),
                "Windows Server 2012 has no live migration performance options.",
                PERFORMANCE_OPTION);
        long largestDisk =
                design.vms().stream().mapToLong(DesignVm::diskBytes).max().orElse(0);
        omit(
                values.stated().get(LARGEST_DISK).orElse(largestDisk) != largestDisk,
                "Each VM is simulated with one disk, which is "
                        + (design.hasActualVms() ? "as large as all its disks." : "its share of the total size."),
                LARGEST_DISK);
    }

    private void cluster() {
        Topology topology = design.topology();
        String noCluster = "The design has no failover cluster.";
        omit(
                !topology.clustered(),
                noCluster,
                WITNESS,
                WITNESS_KIND,
                WITNESS_APART,
                RESILIENCY_PERIOD,
                SHARED_VOLUMES,
                REFS);
        omit(!topology.clustered() && values.isYes(ONE_CLUSTER), noCluster, ONE_CLUSTER);
        omit(
                topology.clustered() && values.isNo(ONE_CLUSTER),
                "The scenario also says that the hosts are a stretch cluster.",
                ONE_CLUSTER);
        omit(design.witness().isEmpty(), "The design has no witness.", WITNESS_KIND, WITNESS_APART);
        omit(
                design.witness()
                        .filter(kind -> !SimulationCoverage.isSimulatedWitness(kind, design))
                        .isPresent(),
                "A cloud witness needs Windows Server 2016 or later.",
                WITNESS,
                WITNESS_KIND,
                WITNESS_APART);
        omit(
                !design.get(WINDOWS).hasComputeResiliency(),
                "The setting needs Windows Server 2016 or later.",
                RESILIENCY_PERIOD);
        omit(design.resiliencyPeriod().toNanosPart() > 0, "The setting accepts only whole seconds.", RESILIENCY_PERIOD);
        omit(
                SimulationCoverage.usesStandIn(design),
                "This storage is simulated as one redundant array; its file system is not simulated.",
                REFS);
        omit(
                !SimulationCoverage.isSimulatedFileSystem(design),
                "Cluster Shared Volumes on Windows Server 2012 are always NTFS.",
                REFS);
        omit(!topology.stretched(), "The design has no stretch cluster.", BALANCED_VOTES);
        omit(!topology.stretched() && values.isYes(STRETCHED), "The design has no stretch cluster.", STRETCHED);
    }

    private void storage() {
        StorageLayout.Kind kind = design.storage().kind();
        Optional<String> noPool = SimulationCoverage.whyNoPool(design);
        noPool.ifPresent(reason -> omit(
                true,
                reason,
                CAPACITY_DRIVES,
                CAPACITY_DRIVE_SIZE,
                CAPACITY_MEDIA,
                CACHE_DRIVES,
                CACHE_DRIVE_SIZE,
                RESILIENCY));
        omit(noPool.isPresent() || !values.get(RESILIENCY).isTiered(), "No mirror tier is simulated.", MIRROR_PERCENT);
        omit(values.find(CACHE_DRIVES).orElse(0) == 0, "The pool has no cache drives.", CACHE_DRIVE_SIZE);
        boolean onHostDrives = kind == StorageLayout.Kind.LOCAL_DISKS || noPool.isEmpty();
        String actual = kind == StorageLayout.Kind.POOL && noPool.isPresent()
                ? noPool.get()
                : "The design stores the VMs on other storage: " + kind.title() + ".";
        omit(values.isYes(SHARED_STORAGE) == onHostDrives, actual, SHARED_STORAGE);
        omit(values.isYes(LOCAL_DRIVES) != onHostDrives, actual, LOCAL_DRIVES);
        omit(kind == StorageLayout.Kind.LOCAL_DISKS, "The design has no shared volumes.", USABLE_CAPACITY);
        omit(
                design.volumes().stream().mapToLong(DesignVolume::sizeBytes).sum()
                        != design.storage().totalBytes(),
                "The volumes have their existing sizes, or round sizes with room for growth.",
                USABLE_CAPACITY);
        omit(
                !design.technologies().contains(Technology.STORAGE_LIVE_MIGRATION),
                "The design has no storage migration.",
                SECOND_VOLUME);
        omit(
                values.isYes(COPIED_DISKS),
                "Storage Replica and SAN replication are calculated, not simulated.",
                COPIED_DISKS);
    }

    private void secondSite() {
        String unused = "The design does not use the second site.";
        boolean oneSite = design.topology().secondaryHosts() == 0;
        omit(oneSite, unused, SECOND_SITE_HOSTS, SECOND_SITE_HOST_MEMORY, SECOND_SITE_WINDOWS, ROUND_TRIP);
        omit(oneSite && values.isYes(SECOND_SITE), unused, SECOND_SITE);
        omit(
                !oneSite && values.isNo(SECOND_SITE),
                "The scenario also says that the hosts are a stretch cluster.",
                SECOND_SITE);
        boolean azure = design.replicatesTo(ReplicaTarget.AZURE_REGION);
        omit(oneSite && (!azure || values.isStated(TO_AZURE)), unused, BETWEEN_SITES);
        omit(!azure, "The design does not replicate to Azure.", TO_AZURE);
        omit(!azure && values.isYes(AZURE), "The design does not replicate to Azure.", AZURE);
        omit(
                values.find(ROUND_TRIP)
                        .filter(roundTrip -> !SimulationCoverage.isSimulatedLatency(roundTrip))
                        .isPresent(),
                "The simulator accepts only whole milliseconds, up to 2 s.",
                ROUND_TRIP);
        omit(
                design.topology().stretched() && design.get(SECOND_SITE_WINDOWS) != design.get(WINDOWS),
                "All nodes of the cluster are simulated with the Windows Server version of the primary site.",
                SECOND_SITE_WINDOWS);
    }

    private void recovery() {
        omit(
                !design.replicatesVms(),
                "The design uses neither Hyper-V Replica nor Azure Site Recovery.",
                REPLICATION_FREQUENCY,
                RECOVERY_POINTS,
                DECISION);
        omit(
                !design.technologies().contains(Technology.HYPER_V_REPLICA),
                "This value is simulated only with Hyper-V Replica.",
                ScenarioField.FAILOVER_TIME);
        omit(
                design.replication().loads().values().stream()
                        .noneMatch(load -> load.hasBacklog()
                                || load.isMeasured()
                                || !load.traffic().peakKnown()),
                "This value is checked by calculation, not simulated.",
                ScenarioField.AVERAGE_WRITES);
        omit(
                design.replication().isMeasured(),
                "The RPO is calculated by replaying the measured writes. The VMs are simulated at their average.",
                ScenarioField.WRITES);
        omit(
                values.isStated(ScenarioField.WRITES)
                        && design.replication().loads().values().stream()
                                .anyMatch(load -> !load.traffic().peakKnown()),
                "The replicated VMs' part of the peak is not known, so their average is simulated.",
                ScenarioField.WRITES,
                ScenarioField.PEAK_DURATION);
        omit(
                !WritePeak.occursIn(design),
                "No write peak exceeds a replication link that carries the average.",
                ScenarioField.PEAK_DURATION);
        omit(true, "Backup is calculated, not simulated.", BACKUP_INTERVAL, RESTORE_TIME, RESTORE_HOSTS);
    }
}
