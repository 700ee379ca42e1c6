package io.faultline.environment.analysis;

import static io.faultline.advisor.ScenarioField.BETWEEN_SITES;
import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.HOST_CORES;
import static io.faultline.advisor.ScenarioField.HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.ONE_CLUSTER;
import static io.faultline.advisor.ScenarioField.PEAK_CPU_CORES;
import static io.faultline.advisor.ScenarioField.VCPUS;
import static io.faultline.advisor.ScenarioField.VM_MEMORY;
import static io.faultline.advisor.ScenarioField.WINDOWS;
import static io.faultline.advisor.ScenarioField.WITNESS;
import static io.faultline.advisor.ScenarioField.WITNESS_KIND;
import static io.faultline.advisor.ScenarioField.WRITES;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.LinkSizing;
import io.faultline.advisor.Need;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.facts.CpuCapacity;
import io.faultline.advisor.facts.MemoryCapacity;
import io.faultline.assessment.CurrentAssessment;
import io.faultline.assessment.check.Phrases;
import io.faultline.design.GroupFigure;
import io.faultline.design.InfrastructureDesign;
import io.faultline.design.VmGroup;
import io.faultline.environment.Environment;
import io.faultline.environment.EnvironmentHost;
import io.faultline.fabric.WindowsVersion;
import io.faultline.quorum.QuorumPlan;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Words the sizing figures of the current state. A figure that would rest on an assumed value is unknown.
public final class SizingFigures {

    /// Microsoft's core-based licensing of Windows Server 2016 and later.
    private static final int LICENSES_PER_PROCESSOR = 8;

    private static final int LICENSES_PER_SERVER = 16;
    private static final int LICENSES_PER_PACK = 2;

    private final Environment environment;
    private final InfrastructureDesign design;
    private final Holdings have;
    private final ProductLimits limits;

    private SizingFigures(Environment environment, ProductLimits limits) {
        this.environment = environment;
        this.limits = limits;
        design = environment.current();
        have = design.values().stated();
    }

    public static List<SizingFigure> of(Environment environment, ProductLimits limits) {
        var figures = new SizingFigures(environment, limits);
        List<SizingFigure> all = new ArrayList<>(List.of(figures.quorum(), figures.headroom()));
        all.addAll(new PoolFigures(environment, limits).calculate());
        all.addAll(List.of(figures.bandwidth(), figures.processors(), figures.licenses()));
        return List.copyOf(all);
    }

    static List<ScenarioField<?>> missing(Holdings have, ScenarioField<?>... needed) {
        return Stream.of(needed).filter(field -> !have.has(field)).collect(Collectors.toCollection(ArrayList::new));
    }

    /// @param more sentences that follow; may be empty
    static SizingFigure unknown(String topic, List<ScenarioField<?>> missing, String more) {
        String labels = missing.stream().map(ScenarioField::label).collect(Collectors.joining("; "));
        return new SizingFigure(topic, Optional.empty(), ("Missing: " + labels + ". " + more).strip(), false);
    }

    private SizingFigure quorum() {
        String topic = "Quorum";
        List<ScenarioField<?>> missing = missing(have, HOSTS);
        if (environment.questions().contains(ONE_CLUSTER)) {
            missing.addAll(missing(have, ONE_CLUSTER));
        }
        if (!missing.isEmpty()) {
            return unknown(topic, missing, "");
        }
        if (!environment.isClustered()) {
            return new SizingFigure(
                    topic, Optional.of("No cluster"), "Standalone hosts do not restart each other's VMs.", false);
        }
        QuorumPlan plan = design.quorum().orElseThrow();
        int nodes = plan.nodes();
        WindowsVersion windows = design.get(WINDOWS);
        if (!have.has(WITNESS) && !have.has(WITNESS_KIND)) {
            QuorumPlan with = QuorumPlan.of(nodes, true, windows);
            QuorumPlan without = QuorumPlan.of(nodes, false, windows);
            if (nodes > 1 && votes(with).equals(votes(without))) {
                return new SizingFigure(
                        topic,
                        Optional.of(votes(with)),
                        Plural.grouped(nodes, "voting node")
                                + ". It is unknown whether there is a witness. Quorum survives "
                                + Plural.grouped(with.lostInTurn(), "sequential node failure") + " with one, and "
                                + without.lostInTurn() + " without.",
                        false);
            }
            return unknown(
                    topic, List.of(WITNESS), "With a witness: " + votes(with) + ". Without: " + votes(without) + ".");
        }

        return new SizingFigure(
                topic,
                Optional.of(votes(plan)),
                Plural.grouped(nodes, "voting node") + (plan.witness() ? " and a witness" : " and no witness")
                        + (have.has(WINDOWS) ? "" : ", on Windows Server 2012 R2 or later") + ". "
                        + (plan.lostAtOnce() == 0
                                ? "The failure of one node can stop the cluster."
                                : "Quorum survives the loss of any " + Plural.grouped(plan.lostAtOnce(), "node")
                                        + " at once."),
                plan.lostAtOnce() == 0 || (!plan.witness() && nodes % 2 == 0));
    }

    private static String votes(QuorumPlan plan) {
        return plan.needed() + " of " + Plural.grouped(plan.total(), "vote") + " required";
    }

    private SizingFigure headroom() {
        String topic = "N+1 headroom";
        List<ScenarioField<?>> missing = missing(have, HOSTS, VM_MEMORY);
        if (!environment.hosts().stream().allMatch(EnvironmentHost::memoryKnown)) {
            missing.add(HOST_MEMORY);
        }
        if (!missing.isEmpty()) {
            return unknown(topic, missing, "");
        }
        MemoryCapacity memory = CurrentAssessment.memoryWithOneHostDown(design, limits);
        long spare = memory.availableBytes() - memory.requiredBytes();
        return new SizingFigure(
                topic,
                Optional.of(Units.size(Math.abs(spare)) + (spare < 0 ? " short" : " spare")),
                "With the largest host down, " + Units.size(memory.availableBytes()) + " of memory remains for "
                        + Units.size(memory.requiredBytes()) + " of VMs. Each host keeps "
                        + Units.size(memory.reserveBytes()) + " for itself."
                        + (spare >= 0 && memory.unplacedVms() > 0
                                ? " Even so, no remaining host can start " + Plural.grouped(memory.unplacedVms(), "VM")
                                        + "."
                                : ""),
                spare < 0 || memory.unplacedVms() > 0);
    }

    private SizingFigure processors() {
        String topic = "N+1 processors";
        List<ScenarioField<?>> missing = missing(have, HOSTS, HOST_CORES, VCPUS);
        if (!missing.isEmpty()) {
            return unknown(topic, missing, "");
        }
        CpuCapacity cpu = CurrentAssessment.cpuWithOneHostDown(design, limits);
        if (cpu.cores() == 0) {
            return new SizingFigure(topic, Optional.of("No other host"), "No cores remain with the host down.", false);
        }
        boolean measured = have.has(PEAK_CPU_CORES);
        double ratio = design.scenario()
                .policy()
                .vcpusPerCore()
                .orElse(limits.get(ProductLimit.VCPUS_PER_CORE).doubleValue());
        return new SizingFigure(
                topic,
                Optional.of(String.format(Locale.ROOT, "%.1f vCPUs per core", cpu.vcpusPerCore())
                        + (measured ? ", " + Math.round(cpu.loadPercent()) + "% load" : "")),
                "With the largest host down, " + Plural.grouped(cpu.vcpus(), "vCPU") + " share "
                        + Plural.grouped(cpu.cores(), "core") + "."
                        + (measured ? "" : " The CPU load is unknown and not assessed."),
                cpu.vcpusPerCore() > ratio || cpu.loadPercent() > limits.get(ProductLimit.CPU_LOAD_PERCENT));
    }

    private SizingFigure bandwidth() {
        String topic = "Replication bandwidth";
        List<VmGroup> protectedTiers = design.groups().stream()
                .filter(group -> group.demands().stream().anyMatch(demand -> demand.need() == Need.SITE_DISASTER))
                .toList();
        boolean allVms = protectedTiers.isEmpty()
                || protectedTiers.size() == design.groups().size();
        GroupFigure.Total peak = design.writes(group -> allVms || protectedTiers.contains(group));
        if (!peak.complete()) {
            return allVms ? unknown(topic, List.of(WRITES), "") : bandwidthAtMost(topic, protectedTiers);
        }
        long writes = peak.amount();
        long required = LinkSizing.requiredBitsPerSecond(writes, limits);
        Optional<Long> link = have.get(BETWEEN_SITES);
        return new SizingFigure(
                topic,
                Optional.of(LinkSizing.format(required)),
                (allVms ? "All VMs write " : "The tiers that must survive a site failure write ")
                        + Units.byteRate(writes) + ". " + bandwidthBasis(),
                link.filter(bits -> bits < required).isPresent());
    }

    /// The total of all VMs bounds what the tiers without a rate of their own write.
    private SizingFigure bandwidthAtMost(String topic, List<VmGroup> protectedTiers) {
        String tiers = Phrases.list(protectedTiers.stream()
                .filter(tier -> tier.writes().basis() != GroupFigure.Basis.STATED)
                .map(VmGroup::name)
                .toList());
        if (!have.has(WRITES)) {
            return unknown(topic, List.of(WRITES), "The peak write rate of " + tiers + " would be enough.");
        }
        long writes = have.get(WRITES).orElse(0L);
        return new SizingFigure(
                topic,
                Optional.of("At most " + LinkSizing.format(LinkSizing.requiredBitsPerSecond(writes, limits))),
                "All VMs write " + Units.byteRate(writes) + ", but only some must survive a site failure. "
                        + bandwidthBasis() + " The peak write rate of " + tiers + " would narrow the figure.",
                false);
    }

    private String bandwidthBasis() {
        return "The figure adds " + limits.get(ProductLimit.LINK_HEADROOM_PERCENT)
                + "% headroom and counts no compression."
                + have.get(BETWEEN_SITES)
                        .map(bits -> " The link between the sites has " + LinkSizing.format(bits) + ".")
                        .orElse("");
    }

    private SizingFigure licenses() {
        String topic = "Cores to license";
        List<EnvironmentHost> hosts = environment.hosts();
        List<ScenarioField<?>> missing = missing(have, HOSTS);
        if (hosts.stream().anyMatch(host -> host.cores().isEmpty())) {
            missing.add(HOST_CORES);
        }
        if (!missing.isEmpty()) {
            return unknown(topic, missing, "");
        }
        long withoutSockets =
                hosts.stream().filter(host -> host.source().sockets() == null).count();
        long licensed = hosts.stream().mapToLong(SizingFigures::licensedCores).sum();
        long physical = hosts.stream().mapToLong(host -> host.cores().orElse(0)).sum();
        return new SizingFigure(
                topic,
                Optional.of((withoutSockets > 0 ? "At least " : "") + Plural.grouped(licensed, "core")),
                Plural.grouped(physical, "physical core") + " in " + Plural.grouped(hosts.size(), "host")
                        + ". Windows Server 2016 and "
                        + "later need at least " + LICENSES_PER_PROCESSOR + " core licenses per processor and "
                        + LICENSES_PER_SERVER + " per server. Datacenter edition then covers any number of Windows "
                        + "Server VMs; Standard covers two per host."
                        + (withoutSockets > 0
                                ? " Missing: the number of processors of " + Plural.grouped(withoutSockets, "host")
                                        + "."
                                : ""),
                false);
    }

    private static long licensedCores(EnvironmentHost host) {
        long sockets = Objects.requireNonNullElse(host.source().sockets(), 1);
        long cores = Math.max(host.cores().orElse(0), Math.max(sockets * LICENSES_PER_PROCESSOR, LICENSES_PER_SERVER));
        return Math.ceilDiv(cores, LICENSES_PER_PACK) * LICENSES_PER_PACK;
    }
}
