package io.faultline.planning.runbook.rehearse;

import io.faultline.advisor.Times;
import io.faultline.fabric.SiteId;
import io.faultline.fabric.VmId;
import io.faultline.fabric.network.Site;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import io.faultline.planning.simulation.Services;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Describes how many VMs a rehearsal has recovered, where, how soon and with what data loss. A VM and its replica
/// count as one. The VMs that count are those that the rehearsal or the automated run interrupted, or else all.
final class RecoveryFigures {

    /// What happened to one VM in a run.
    ///
    /// @param outage the longest; empty if the VM does not respond in the end
    /// @param site where an interrupted VM responds again
    record VmOutcome(VmId vm, boolean interrupted, Optional<Duration> outage, Duration lost, Optional<SiteId> site) {

        static List<VmOutcome> of(Services services, FabricState end) {
            Map<String, SiteId> sites = new HashMap<>();
            end.hosts().stream().forEach(host -> sites.put(host.id().name(), host.site()));
            Map<VmId, String> hosts = new HashMap<>();
            services.interruptions(SimTime.ZERO, end).forEach(one -> hosts.put(one.vm(), one.host()));
            return services.all().stream()
                    .map(one -> new VmOutcome(
                            one.vm(),
                            hosts.containsKey(one.vm()),
                            one.outage(),
                            one.lost(),
                            Optional.ofNullable(hosts.get(one.vm())).map(sites::get)))
                    .toList();
        }
    }

    private record Limits(Optional<Duration> rto, Optional<Duration> rpo) {
        static final Limits NONE = new Limits(Optional.empty(), Optional.empty());
    }

    private final FabricState start;
    private final Set<VmId> neverRecovered;
    private final Optional<SiteId> destination;
    private final List<VmOutcome> counted;
    private final int unaffected;
    private final Map<Limits, List<RecoveryTarget>> targets = new LinkedHashMap<>();

    RecoveryFigures(FabricState start, List<VmOutcome> automated, List<VmOutcome> own, List<RecoveryTarget> all) {
        this.start = start;
        Set<VmId> expected = ids(automated.stream().filter(VmOutcome::interrupted));
        neverRecovered = ids(automated.stream().filter(one -> one.outage().isEmpty()));
        destination = findDestination(start, automated);
        List<VmOutcome> affected = own.stream()
                .filter(one -> one.interrupted() || expected.contains(one.vm()))
                .toList();
        counted = affected.isEmpty() ? own : affected;
        unaffected = own.size() - counted.size();
        all.stream()
                .filter(target -> !select(List.of(target)).isEmpty())
                .forEach(target -> targets.computeIfAbsent(
                                new Limits(target.rto(), target.rpo()), _ -> new ArrayList<>())
                        .add(target));
    }

    /// Returns a monitor for the VMs that respond in a state, without the copies of a test failover.
    static Services watch(FabricState start) {
        return new Services(start, vm -> !start.replicas().isTestVm(vm));
    }

    private static Set<VmId> ids(Stream<VmOutcome> outcomes) {
        return outcomes.map(VmOutcome::vm).collect(Collectors.toSet());
    }

    /// Returns the site to which the automated run moved all VMs that it recovered; empty if they stayed.
    private static Optional<SiteId> findDestination(FabricState start, List<VmOutcome> automated) {
        List<VmOutcome> recovered =
                automated.stream().filter(one -> one.site().isPresent()).toList();
        return recovered.stream()
                .findFirst()
                .flatMap(VmOutcome::site)
                .filter(site -> recovered.stream()
                        .allMatch(one -> one.site().equals(Optional.of(site))
                                && !start.host(start.vm(one.vm()).owner())
                                        .site()
                                        .equals(site)));
    }

    private List<VmOutcome> select(Collection<RecoveryTarget> selected) {
        Set<String> names =
                selected.stream().flatMap(target -> target.vms().stream()).collect(Collectors.toSet());
        return counted.stream().filter(one -> names.contains(one.vm().title())).toList();
    }

    private boolean isRunning(VmOutcome one) {
        return one.outage().isPresent() && (destination.isEmpty() || one.site().equals(destination));
    }

    /// Returns sentences, the headline first; none if no VM ran at the start.
    List<String> describe() {
        if (counted.isEmpty()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        Limits shared = targets.size() == 1 ? targets.keySet().iterator().next() : Limits.NONE;
        lines.add(running(counted, shared));
        dataLoss(counted, shared).ifPresent(lines::add);
        if (targets.size() > 1) {
            targets.forEach((limits, same) -> lines.add(workloads(same) + ": " + running(select(same), limits)
                    + dataLoss(select(same), limits).map(text -> " " + text).orElse("")));
        }
        Map<Boolean, List<VmOutcome>> missing = counted.stream()
                .filter(one -> !isRunning(one))
                .collect(Collectors.partitioningBy(one -> neverRecovered.contains(one.vm())));
        names("Not running" + location(), missing.getOrDefault(false, List.of()))
                .ifPresent(lines::add);
        names("Not recovered by this procedure", missing.getOrDefault(true, List.of()))
                .ifPresent(lines::add);
        if (unaffected > 0) {
            lines.add(Plural.grouped(unaffected, "other VM") + " kept running.");
        }
        return List.copyOf(lines);
    }

    /// Returns a sentence for each RTO and RPO that a recovered VM has missed.
    List<String> missedTargets() {
        List<String> lines = new ArrayList<>();
        targets.forEach((limits, same) -> {
            limits.rto()
                    .flatMap(rto -> missed("RTO", rto, same, one -> one.outage().orElseThrow()))
                    .ifPresent(lines::add);
            limits.rpo()
                    .flatMap(rpo -> missed("RPO", rpo, same, VmOutcome::lost))
                    .ifPresent(lines::add);
        });
        return lines;
    }

    private Optional<String> missed(
            String name, Duration limit, List<RecoveryTarget> same, Function<VmOutcome, Duration> figure) {
        return names(
                "Missed the " + name + " of " + Times.words(limit),
                recovered(select(same))
                        .filter(one -> figure.apply(one).compareTo(limit) > 0)
                        .toList());
    }

    private Stream<VmOutcome> recovered(List<VmOutcome> vms) {
        return vms.stream().filter(one -> one.interrupted() && isRunning(one));
    }

    private String running(List<VmOutcome> vms, Limits limits) {
        String count = Units.count(vms.stream().filter(this::isRunning).count()) + " of " + Units.count(vms.size())
                + " running" + location();
        if (destination.isEmpty() && vms.stream().noneMatch(VmOutcome::interrupted)) {
            return count + "; no VM was interrupted.";
        }
        return count
                + recovered(vms)
                        .flatMap(one -> one.outage().stream())
                        .max(Comparator.naturalOrder())
                        .map(time -> " after " + format(time))
                        .orElse("")
                + target(limits.rto());
    }

    /// Says nothing while all VMs are still down, because their data loss is not known yet.
    private Optional<String> dataLoss(List<VmOutcome> vms, Limits limits) {
        if (destination.isPresent()
                && recovered(vms).anyMatch(one -> start.replicas().of(one.vm()).isEmpty())) {
            return Optional.of("Data loss is not measured, because storage replication is not simulated.");
        }
        return vms.stream()
                .filter(this::isRunning)
                .map(VmOutcome::lost)
                .max(Comparator.naturalOrder())
                .map(lost -> (lost.isZero() ? "No data lost" : "Data lost in this run: " + format(lost) + " of changes")
                        + target(limits.rpo()));
    }

    private String location() {
        return destination
                .map(id -> {
                    Site site = start.sites().get(id.index());
                    return site.azure()
                            ? " in Azure"
                            : id.index() == 0 ? " at the primary site" : " at the second site";
                })
                .orElse("");
    }

    private static String workloads(List<RecoveryTarget> same) {
        return ExpectedEffect.summarize(same.stream()
                .map(target -> target.workload().isEmpty() ? "Other VMs" : target.workload())
                .distinct()
                .toList());
    }

    private static Optional<String> names(String label, List<VmOutcome> vms) {
        List<String> names = vms.stream().map(one -> one.vm().title()).toList();
        return names.isEmpty() ? Optional.empty() : Optional.of(label + ": " + ExpectedEffect.summarize(names) + ".");
    }

    private static String target(Optional<Duration> limit) {
        return limit.map(time -> "; target " + Times.words(time)).orElse("") + ".";
    }

    /// Rounds up, as the results of the automated run do.
    private static String format(Duration time) {
        return Times.words(Math.ceilDiv(time.toMillis(), 1_000));
    }
}
