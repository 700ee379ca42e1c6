package io.faultline.planning.whatif.recovery;

import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.facts.DataLossEstimate;
import io.faultline.advisor.facts.InitialReplication;
import io.faultline.advisor.facts.LinkLoad;
import io.faultline.advisor.facts.ReplicationSetup;
import io.faultline.advisor.facts.RuleResult;
import io.faultline.planning.design.replication.ReplicationEstimate;
import io.faultline.planning.design.replication.ReplicationLoad;
import io.faultline.planning.whatif.WhatIfRules;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Judges a site failure at each replication frequency, and collects the figures of the link at the selected one.
final class ReplicationAssessment {

    private static final long MBIT = 1_000_000;

    final List<FrequencyRpo> frequencies;
    final FrequencyRpo selected;
    final JudgedFailure failure;
    final LinkFigures link;

    private final RecoveryCase entered;

    ReplicationAssessment(RecoveryCase entered, WhatIfRules rules) {
        this.entered = entered;
        List<JudgedFailure> judged = ScenarioField.REPLICATION_FREQUENCY.type().choices().stream()
                .sorted()
                .map(frequency ->
                        JudgedFailure.ofSite(entered.with(ScenarioField.REPLICATION_FREQUENCY, frequency), rules))
                .toList();
        frequencies = judged.stream().map(this::rpo).toList();
        selected = select(rules.limits().get(ProductLimit.REPLICA_DEFAULT_FREQUENCY));
        failure = judged.get(frequencies.indexOf(selected));
        link = linkFigures(rules.limits().get(ProductLimit.LINK_HEADROOM_PERCENT));
    }

    /// Returns what the rules report about the data loss and the replication settings.
    static List<RuleResult> dataLossResults(JudgedFailure site) {
        return Stream.concat(site.about(ReplicationSetup.class).stream(), site.about(DataLossEstimate.class).stream())
                .toList();
    }

    private FrequencyRpo select(Duration usual) {
        Duration wanted = entered.frequency().orElse(usual);
        FrequencyRpo nearest = frequencies.stream()
                .min(Comparator.comparing(row -> row.frequency().minus(wanted).abs()))
                .orElseThrow();
        boolean needsShortest = entered.frequency().isEmpty()
                && nearest.rpo().isPresent()
                && (nearest.verdict() == RecoveryVerdict.MISSED || nearest.verdict() == RecoveryVerdict.OPEN)
                && !entered.hasFixedFrequency();
        return needsShortest ? frequencies.getFirst() : nearest;
    }

    private FrequencyRpo rpo(JudgedFailure site) {
        Optional<Long> smallest = site.load().flatMap(load -> smallestLink(load, site.frequency()));
        if (estimate(site).filter(load -> !load.catchesUp()).isPresent()) {
            return new FrequencyRpo(
                    site.frequency(), Optional.empty(), RecoveryVerdict.of(site.about(LinkLoad.class), true), smallest);
        }
        RecoveryVerdict verdict = site.about(DataLossEstimate.class).isEmpty()
                ? RecoveryVerdict.UNKNOWN
                : RecoveryVerdict.of(dataLossResults(site), entered.rpo().isPresent());
        return new FrequencyRpo(site.frequency(), Optional.of(site.estimate().rpo()), verdict, smallest);
    }

    private Optional<Long> smallestLink(ReplicationLoad load, Duration frequency) {
        return entered.rpo()
                .map(target ->
                        load.smallestLink(frequency, target).stream().boxed().findFirst())
                .orElseGet(() -> Optional.of((load.traffic().average() * Byte.SIZE / MBIT + 1) * MBIT));
    }

    private Optional<ReplicationEstimate> estimate(JudgedFailure site) {
        return site.load()
                .flatMap(load -> entered.linkBitsPerSecond()
                        .map(speed -> new ReplicationEstimate(
                                entered.dataBytes().orElse(0L),
                                load.traffic().average(),
                                load.isMeasured()
                                        ? load.traffic().average()
                                        : load.traffic().peak(),
                                load.traffic().average() < load.traffic().peak() && !load.isMeasured()
                                        ? load.peakDuration()
                                        : Duration.ZERO,
                                speed,
                                site.frequency())));
    }

    private LinkFigures linkFigures(int headroomPercent) {
        Optional<ReplicationEstimate> estimate = estimate(failure);
        Optional<Duration> longestPeak = entered.rpo()
                .flatMap(target -> failure.load()
                        .filter(load -> load.hasBacklog() && !load.isMeasured())
                        .flatMap(_ -> estimate)
                        .flatMap(load -> load.longestPeak(target)));
        long copySeconds = failure.fact(InitialReplication.class).copySeconds();
        Optional<Long> daily = entered.linkBitsPerSecond().map(speed -> speed * RecoveryText.DAY_SECONDS / Byte.SIZE);
        return new LinkFigures(
                RecoveryVerdict.of(failure.about(LinkLoad.class), true),
                estimate,
                failure.load()
                        .map(ReplicationLoad::traffic)
                        .filter(traffic -> traffic.samples().isPresent()),
                selected.smallestLink(),
                selected.smallestLink()
                        .map(speed -> Math.max(speed, failure.link().required())),
                headroomPercent,
                longestPeak.map(longest -> failure.load()
                        .flatMap(ReplicationLoad::longestPeak)
                        .filter(assumed -> assumed.compareTo(longest) < 0)
                        .orElse(longest)),
                Optional.of(Duration.ofSeconds(copySeconds)).filter(Duration::isPositive),
                daily,
                daily.map(bytes -> bytes / (100 + headroomPercent) * 100));
    }
}
