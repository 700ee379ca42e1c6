package io.faultline.planning.assessment.current;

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

import io.faultline.advisor.Demand;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.LinkSizing;
import io.faultline.advisor.Need;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Times;
import io.faultline.advisor.Told;
import io.faultline.advisor.facts.CpuCapacity;
import io.faultline.advisor.facts.LinkLoad;
import io.faultline.advisor.facts.MemoryCapacity;
import io.faultline.advisor.facts.QuorumVotes;
import io.faultline.planning.assessment.check.DesignRuleRunner;
import io.faultline.planning.assessment.purchase.CoreLicenses;
import io.faultline.planning.design.Architecture;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.EnvironmentHost;
import io.faultline.planning.result.current.SizingFigure;
import io.faultline.planning.result.current.SizingFigure.Kind;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Words the sizing figures of the current state. The numbers are the facts that the design rules read, and only a
/// rule makes a figure weak. A figure that would rest on an assumed value is unknown.
public final class SizingFigures {

    private static final String UNRELATED_LOAD =
            " The hosts' CPU usage describes only today, because the VMs name other hosts. The design's CPU load is not checked until you enter the peak.";

    private final Environment environment;
    private final InfrastructureDesign design;
    private final Holdings have;
    private final DesignRuleRunner rules;
    private final JudgedFacts judged;

    private SizingFigures(Environment environment, DesignRuleRunner rules) {
        this.environment = environment;
        this.rules = rules;
        design = environment.current();
        have = design.values().stated();
        judged = JudgedFacts.withOneHostDown(rules, design);
    }

    public static List<SizingFigure> of(Environment environment, DesignRuleRunner rules) {
        var figures = new SizingFigures(environment, rules);
        List<SizingFigure> all = new ArrayList<>(List.of(figures.quorum(), figures.headroom()));
        all.addAll(new PoolFigures(environment, rules).calculate());
        all.addAll(List.of(figures.bandwidth(), figures.processors(), figures.licenses()));
        return List.copyOf(all);
    }

    static List<ScenarioField<?>> missing(Holdings have, ScenarioField<?>... needed) {
        return Stream.of(needed).filter(field -> !have.has(field)).collect(Collectors.toCollection(ArrayList::new));
    }

    /// @param more sentences that follow; may be empty
    static SizingFigure unknown(Kind topic, List<ScenarioField<?>> missing, String more) {
        String labels = missing.stream().map(ScenarioField::label).collect(Collectors.joining("; "));
        return new SizingFigure(topic, Optional.empty(), ("Missing: " + labels + ". " + more).strip(), false);
    }

    private SizingFigure quorum() {
        Kind topic = Kind.QUORUM;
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
        QuorumVotes votes = judged.find(QuorumVotes.class).orElseThrow();
        int nodes = votes.voters();
        if (!have.has(WITNESS) && !have.has(WITNESS_KIND)) {
            QuorumVotes with = votesIf(true);
            QuorumVotes without = votesIf(false);
            if (nodes > 1 && votes(with).equals(votes(without))) {
                return judged.figure(
                        topic,
                        votes,
                        votes(with),
                        Plural.grouped(nodes, "voting node")
                                + ". It is unknown whether there is a witness. Quorum survives "
                                + Plural.grouped(with.successiveFailures(), "sequential node failure")
                                + " with one, and "
                                + without.successiveFailures() + " without.");
            }
            return unknown(
                    topic, List.of(WITNESS), "With a witness: " + votes(with) + ". Without: " + votes(without) + ".");
        }

        return judged.figure(
                topic,
                votes,
                votes(votes),
                votes.members() + (have.has(WINDOWS) ? "" : " (Windows Server 2012 R2 or later)") + ". "
                        + (votes.simultaneousFailures() == 0
                                ? "The failure of one node can stop the cluster."
                                : "Quorum is kept if " + votes.tolerance() + ".")
                        + (votes.witness().isEmpty() ? " A witness is recommended." : ""));
    }

    private QuorumVotes votesIf(boolean witness) {
        return JudgedFacts.of(rules, design.scenario().withHoldings(have.with(WITNESS, witness)), design.architecture())
                .find(QuorumVotes.class)
                .orElseThrow();
    }

    private static String votes(QuorumVotes votes) {
        return votes.requiredVotes() + " of " + Plural.grouped(votes.totalVotes(), "vote") + " required"
                + (votes.totalVotes() < votes.voters() ? " (one node has no vote)" : "");
    }

    private SizingFigure headroom() {
        Kind topic = Kind.MEMORY;
        List<ScenarioField<?>> missing = missing(have, HOSTS, VM_MEMORY);
        if (!environment.hosts().stream().allMatch(EnvironmentHost::memoryKnown)) {
            missing.add(HOST_MEMORY);
        }
        if (!missing.isEmpty()) {
            return unknown(topic, missing, "");
        }
        MemoryCapacity memory = judged.find(MemoryCapacity.class).orElseThrow();
        long spare = memory.availableBytes() - memory.requiredBytes();
        return judged.figure(
                topic,
                memory,
                Units.memory(Math.abs(spare)) + (spare < 0 ? " short" : " spare"),
                "With the largest host down, " + Units.memory(memory.availableBytes()) + " of memory remains for "
                        + Units.memory(memory.requiredBytes()) + " of VMs. Each host keeps "
                        + Units.memory(memory.reserveBytes()) + " for itself.");
    }

    private SizingFigure processors() {
        Kind topic = Kind.PROCESSORS;
        List<ScenarioField<?>> missing = missing(have, HOSTS, HOST_CORES, VCPUS);
        if (!missing.isEmpty()) {
            return unknown(topic, missing, "");
        }
        CpuCapacity cpu = judged.find(CpuCapacity.class).orElseThrow();
        if (cpu.cores() == 0) {
            return new SizingFigure(topic, Optional.of("No other host"), "No cores remain with the host down.", false);
        }
        boolean measured = have.has(PEAK_CPU_CORES);
        SizingFigure figure = judged.figure(
                topic,
                cpu,
                String.format(Locale.ROOT, "%.1f vCPUs per core", cpu.vcpusPerCore())
                        + (measured ? ", " + Math.round(cpu.loadPercent()) + "% load" : ""),
                "With the largest host down, " + Plural.grouped(cpu.vcpus(), "vCPU") + " share "
                        + Plural.grouped(cpu.cores(), "core") + "."
                        + (measured ? "" : " The CPU load is unknown and not assessed."));
        return measured && !environment.scenario().have().has(PEAK_CPU_CORES)
                ? new SizingFigure(topic, figure.value(), figure.text() + UNRELATED_LOAD, figure.rule(), figure.weak())
                : figure;
    }

    private SizingFigure bandwidth() {
        Kind topic = Kind.BANDWIDTH;
        List<VmGroup> protectedTiers = design.groups().stream()
                .filter(group -> group.demands().stream().anyMatch(demand -> demand.need() == Need.SITE_DISASTER))
                .toList();
        boolean allVms = protectedTiers.isEmpty()
                || protectedTiers.size() == design.groups().size();

        JudgedFacts replicated = replicated(allVms);
        Optional<LinkLoad> load = replicated.find(LinkLoad.class);
        return load.filter(link -> link.complete() || link.neededBitsPerSecond() > 0)
                .map(link -> replicated.figure(
                        topic,
                        link,
                        bandwidth(link),
                        (allVms ? "All VMs write " : "The tiers that must survive a site failure write ") + writes(link)
                                + ". " + bandwidthBasis(link, replicated.design())))
                .orElseGet(() -> unknown(topic, List.of(WRITES), ""));
    }

    /// Judges replication to a second site: of the volumes if they are replicated today, and otherwise of the VMs.
    private JudgedFacts replicated(boolean allVms) {
        Scenario scenario = environment.scenario();
        Technology technology = Stream.of(Technology.STRETCHED_CLUSTER, Technology.STORAGE_REPLICA)
                .filter(design.technologies()::contains)
                .findFirst()
                .orElse(Technology.HYPER_V_REPLICA);
        if (allVms) {
            scenario = scenario.withDemands(Map.of(
                            Need.SITE_DISASTER,
                            Demand.of(Need.SITE_DISASTER, Told.YES).stricter(scenario.demand(Need.SITE_DISASTER))))
                    .withWorkloads(scenario.workloads().stream()
                            .map(workload -> workload.isExemptFrom(Need.SITE_DISASTER)
                                    ? workload.withDemands(Map.of())
                                    : workload)
                            .toList());
        }
        return JudgedFacts.of(
                rules,
                scenario,
                new Architecture(
                        Map.of(Need.SITE_DISASTER, technology),
                        design.architecture().pooled()));
    }

    private static String bandwidth(LinkLoad link) {
        return LinkSizing.format(
                link.neededBitsPerSecond() > 0 ? link.neededBitsPerSecond() : link.requiredBitsPerSecond());
    }

    private static String writes(LinkLoad link) {
        String peak = Units.byteRate(link.writeBytesPerSecond());
        return link.sustainedBitsPerSecond() == 0
                ? peak
                : Units.byteRate(link.sustainedBitsPerSecond() / Byte.SIZE) + " on average"
                        + (link.complete() ? " and " + peak + " at peak" : "");
    }

    private String bandwidthBasis(LinkLoad link, InfrastructureDesign replicated) {
        return (link.neededBitsPerSecond() > link.leastBitsPerSecond()
                        ? "The figure keeps the backlog of a peak within the RPO with replication every "
                                + Times.words(replicated.get(ScenarioField.REPLICATION_FREQUENCY))
                                + ", and counts no compression."
                        : link.requiredBitsPerSecond() == link.minimumBitsPerSecond()
                                ? "The figure is the minimum for this replication."
                                : "The figure adds " + rules.limits().get(ProductLimit.LINK_HEADROOM_PERCENT)
                                        + "% headroom" + (link.leastBitsPerSecond() > 0 ? " to the average" : "")
                                        + " and counts no compression.")
                + have.get(BETWEEN_SITES)
                        .map(bits -> " The link between the sites has " + LinkSizing.format(bits) + ".")
                        .orElse("");
    }

    private SizingFigure licenses() {
        Kind topic = Kind.LICENSES;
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
                        + "later need at least 8 core licenses per processor and "
                        + "16 per server. Datacenter edition then covers any number of Windows "
                        + "Server VMs; Standard covers two per host."
                        + (withoutSockets > 0
                                ? " Missing: the number of processors of " + Plural.grouped(withoutSockets, "host")
                                        + "."
                                : ""),
                false);
    }

    private static long licensedCores(EnvironmentHost host) {
        return CoreLicenses.forHost(
                Optional.ofNullable(host.source().sockets()), host.cores().orElse(0));
    }
}
