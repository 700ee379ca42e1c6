package io.faultline.planning.whatif.recovery;

import static io.faultline.planning.whatif.recovery.RecoveryOptions.CHANGES;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.DATA;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.FAILOVER;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.FREQUENCY;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.HOST_RTO;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.HOST_VMS;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.LINK;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.PEAK;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.PEAK_DURATION;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.RPO;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.SITE_RTO;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.SITE_VMS;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.WINDOWS;

import io.faultline.advisor.Demand;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Times;
import io.faultline.advisor.facts.DowntimeEstimate;
import io.faultline.advisor.facts.InitialReplication;
import io.faultline.advisor.writes.WriteSeries;
import io.faultline.planning.design.ExistingReplicas;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.ReplicaTarget;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.design.replication.ReplicationTraffic;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.RecoveryEstimate;
import io.faultline.planning.result.verdict.RecoveryEstimate.Phase;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.whatif.WhatIfOption;
import io.faultline.planning.whatif.WhatIfValues;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Writes the values of a scenario or a design as they would be typed.
final class RecoveryValues {

    static final Set<Technology> PERIODIC = Set.of(Technology.HYPER_V_REPLICA, Technology.AZURE_SITE_RECOVERY);
    static final Set<Technology> CLUSTERED =
            Set.of(Technology.FAILOVER_CLUSTERING, Technology.CAMPUS_CLUSTER, Technology.STRETCHED_CLUSTER);
    private static final int MOST_VMS = 1_024;

    private WhatIfValues values = WhatIfValues.NONE;

    private RecoveryValues() {}

    /// Returns the values of the VMs that Hyper-V Replica and a failover cluster would protect.
    static WhatIfValues of(Scenario scenario) {
        Holdings have = scenario.together().have();
        var groups = ReplicatedGroups.of(scenario);
        var writer = new RecoveryValues();
        writer.putTimes(have);
        Optional<Long> link = have.get(ScenarioField.BETWEEN_SITES).or(() -> have.get(ScenarioField.TO_AZURE));
        groups.partialDesign()
                .ifPresentOrElse(
                        design -> writer.putLoad(
                                design, ReplicaTarget.SECONDARY_SITE, ReplicatedGroups.diskBytes(design), link),
                        () -> writer.putReplication(
                                have.get(ScenarioField.VM_STORAGE),
                                have.get(ScenarioField.AVERAGE_WRITES),
                                have.get(ScenarioField.WRITES),
                                link));
        writer.putTime(PEAK_DURATION, have.get(ScenarioField.PEAK_DURATION));
        writer.put(FREQUENCY, have.get(ScenarioField.REPLICATION_FREQUENCY), RecoveryValues::frequency);
        writer.putTime(RPO, groups.strictest(Need.SITE_DISASTER).rpo().optional());
        writer.putTime(SITE_RTO, groups.strictest(Need.SITE_DISASTER).rto().optional());
        writer.putTime(
                HOST_RTO, groups.strictest(Need.UNPLANNED_HOST_FAILURE).rto().optional());
        return writer.consistent();
    }

    /// Returns the values of the requirements that a failover cluster or periodic replication covers. Targets that
    /// another technology meets would be judged against the wrong one.
    static WhatIfValues of(DesignResult result) {
        var writer = new RecoveryValues();
        writer.putTimes(result.design().values().stated());
        strictest(
                        result,
                        Need.UNPLANNED_HOST_FAILURE,
                        CLUSTERED,
                        demand -> demand.rto().optional())
                .ifPresent(host -> {
                    writer.putTime(HOST_RTO, host.demand().rto().optional());
                    writer.put(HOST_VMS, queuedVms(result, host), String::valueOf);
                });
        strictest(result, Need.SITE_DISASTER, PERIODIC, demand -> demand.rto().optional())
                .ifPresent(site -> {
                    writer.putTime(SITE_RTO, site.demand().rto().optional());
                    writer.put(SITE_VMS, queuedVms(result, site), String::valueOf);
                    phase(site, Phase.AZURE_PROVISIONING)
                            .ifPresent(time -> writer.putTime(FAILOVER, Optional.of(time)));
                });
        strictestRpo(result).ifPresent(site -> writer.putReplication(result, site));
        return writer.consistent();
    }

    /// Returns the measured writes behind the values of a design.
    static Optional<WriteSeries> samples(DesignResult result) {
        InfrastructureDesign design = result.design();
        return strictestRpo(result)
                .flatMap(site -> design.replication()
                        .load(design.groups().get(site.group()).replicaTarget()))
                .flatMap(load -> load.traffic().samples());
    }

    private static Optional<RequirementVerdict> strictestRpo(DesignResult result) {
        return strictest(
                result, Need.SITE_DISASTER, PERIODIC, demand -> demand.rpo().optional());
    }

    private void putReplication(DesignResult result, RequirementVerdict site) {
        InfrastructureDesign design = result.design();
        Holdings have = design.values().stated();
        VmGroup group = design.groups().get(site.group());
        boolean azure = group.replicaTarget() == ReplicaTarget.AZURE_REGION;
        putLoad(
                design,
                group.replicaTarget(),
                result.facts().stream()
                        .flatMap(fact -> fact instanceof InitialReplication copy && copy.azure() == azure
                                ? Stream.of(copy.dataBytes())
                                : Stream.empty())
                        .findFirst(),
                have.get(ScenarioField.TO_AZURE).filter(_ -> azure).or(() -> have.get(ScenarioField.BETWEEN_SITES)));
        putTime(
                PEAK_DURATION,
                have.get(ScenarioField.PEAK_DURATION)
                        .filter(_ -> samples(result).isEmpty()));
        put(FREQUENCY, Optional.of(ExistingReplicas.frequency(design, group)), RecoveryValues::frequency);
        putTime(RPO, site.demand().rpo().optional());
    }

    /// Samples take the place of the peak.
    private void putLoad(InfrastructureDesign design, ReplicaTarget target, Optional<Long> data, Optional<Long> link) {
        Optional<ReplicationTraffic> traffic = ReplicationTraffic.to(target, design);
        putReplication(
                data,
                traffic.filter(_ -> design.totals().averageWrites(ReplicationTraffic.senders(target, design)) > 0)
                        .map(ReplicationTraffic::average),
                traffic.filter(writes ->
                                writes.samples().isEmpty() && (writes.peakKnown() || writes.peak() > writes.average()))
                        .map(ReplicationTraffic::peak),
                link);
    }

    private static Optional<RequirementVerdict> strictest(
            DesignResult result, Need need, Set<Technology> technologies, Function<Demand, Optional<Duration>> target) {
        return result.requirements().stream()
                .filter(verdict -> verdict.need() == need
                        && verdict.technology().filter(technologies::contains).isPresent())
                .min(Comparator.comparing(
                        verdict -> target.apply(verdict.demand()).orElse(ChronoUnit.FOREVER.getDuration())));
    }

    /// Returns the VMs that each host starts, if they do not all start at once.
    private static Optional<Integer> queuedVms(DesignResult result, RequirementVerdict verdict) {
        return phase(verdict, Phase.VM_START_QUEUE)
                .flatMap(_ -> verdict.expected())
                .flatMap(expected -> result.facts().stream()
                        .flatMap(fact -> fact instanceof DowntimeEstimate downtime
                                        && verdict.technology().equals(Optional.of(downtime.technology()))
                                        && downtime.expectedSeconds()
                                                >= expected.rto().toSeconds()
                                ? Stream.of(downtime)
                                : Stream.empty())
                        .min(Comparator.comparingLong(DowntimeEstimate::expectedSeconds)))
                .map(downtime -> Math.min(MOST_VMS, downtime.vmsPerHost()));
    }

    private static Optional<Duration> phase(RequirementVerdict verdict, Phase phase) {
        return verdict.expected().stream()
                .flatMap(estimate -> estimate.phases().stream())
                .filter(part -> part.phase() == phase)
                .map(RecoveryEstimate.Part::length)
                .findFirst();
    }

    /// A scenario's peak is constant unless it has an average, whatever its duration.
    private WhatIfValues consistent() {
        return values.get(CHANGES).isPresent() ? values : values.without(PEAK_DURATION);
    }

    private void putTimes(Holdings have) {
        for (RecoveryOptions.Setting<?> setting : RecoveryOptions.SETTINGS) {
            if (have.get(setting.field()).orElse(null) instanceof Duration time) {
                putTime(setting.option(), Optional.of(time));
            } else {
                put(setting.option(), have.get(setting.field()), String::valueOf);
            }
        }
        put(WINDOWS, have.get(ScenarioField.WINDOWS), String::valueOf);
    }

    private void putReplication(Optional<Long> data, Optional<Long> average, Optional<Long> peak, Optional<Long> link) {
        put(
                DATA,
                data.filter(bytes -> bytes >= 1L << 30),
                bytes -> bytes % (1L << 38) == 0 ? number(bytes, 1L << 40) : Math.ceilDiv(bytes, 1L << 30) + " GB");
        // An average above the peak is a conflict, in which a design counts the peak.
        put(
                CHANGES,
                average.map(rate -> Math.min(rate, peak.orElse(rate))).filter(rate -> rate > 0),
                rate -> number(rate, (double) (1L << 30) / RecoveryText.DAY_SECONDS));
        put(PEAK, peak.filter(rate -> rate > 0), RecoveryValues::peak);
        put(LINK, link.filter(bits -> bits > 0), bits -> number(bits, 1_000_000));
    }

    /// The rates of VMs are whole bytes, so their sum can be a few bytes off the sum of the figures that were entered.
    static String peak(long rate) {
        long rounded = Math.round(Math.rint(rate * 100.0 / 0x1p20) * 0x1p20 / 100);
        return number(Math.abs(rounded - rate) <= rate / 100_000 ? rounded : rate, 1L << 20);
    }

    /// Returns the shortest number that gives the same amount in a unit. Three decimals could be read as thousands.
    private static String number(long amount, double unit) {
        var exact = BigDecimal.valueOf((double) amount / unit);
        int decimals = 0;
        while (decimals < 15
                && Math.round(exact.setScale(decimals, RoundingMode.HALF_UP).doubleValue() * unit) != amount) {
            decimals++;
        }
        return exact.setScale(decimals, RoundingMode.HALF_UP).toPlainString() + (decimals == 3 ? "0" : "");
    }

    private static String frequency(Duration time) {
        return Times.words(time).replace(" ", "");
    }

    /// Writes a bare number where the option's unit fits, and otherwise a time such as `4 h`.
    private void putTime(WhatIfOption option, Optional<Duration> time) {
        put(option, time, length -> {
            long unit = option.unit().equals("min") ? 60 : 1;
            boolean bare = length.toNanosPart() == 0 && length.toSeconds() % unit == 0 && length.toHours() < 2;
            return bare ? String.valueOf(length.toSeconds() / unit) : Times.words(length);
        });
    }

    private <T> void put(WhatIfOption option, Optional<T> value, Function<T, String> writer) {
        value.ifPresent(known -> values = values.with(option, writer.apply(known)));
    }
}
