package io.faultline.planning.whatif.recovery;

import static io.faultline.planning.whatif.recovery.RecoveryText.copyTime;
import static io.faultline.planning.whatif.recovery.RecoveryText.dailyLimit;
import static io.faultline.planning.whatif.recovery.RecoveryText.perDay;

import io.faultline.advisor.LinkSizing;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Times;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.InitialReplication;
import io.faultline.advisor.facts.LinkLoad;
import io.faultline.advisor.facts.Remedy;
import io.faultline.advisor.facts.ReplicationSetup;
import io.faultline.advisor.facts.RuleResult;
import io.faultline.planning.design.replication.ReplicationLoad;
import io.faultline.units.Units;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Words the answer about Hyper-V Replica for the question that the entered values imply.
final class ReplicationSentence {

    /// Illustrates the link for data whose changes are unknown.
    private static final int USUAL_DAILY_PERCENT = 5;

    /// Illustrates the link if neither the changes nor the data are known.
    private static final long SAMPLE_DAILY_BYTES = 10L << 30;

    private final RecoveryCase entered;
    private final List<FrequencyRpo> frequencies;
    private final FrequencyRpo selected;
    private final JudgedFailure failure;
    private final LinkFigures link;

    ReplicationSentence(RecoveryCase entered, ReplicationAssessment replication) {
        this.entered = entered;
        frequencies = replication.frequencies;
        selected = replication.selected;
        failure = replication.failure;
        link = replication.link;
    }

    /// Returns whether the answer is a problem or a link speed, which no met target may hide.
    boolean comesFirst() {
        return link.neverCatchesUp()
                || objection().isPresent()
                || (entered.hasWrites() && entered.linkBitsPerSecond().isEmpty());
    }

    /// Returns the sentence without its period.
    String text() {
        if (link.neverCatchesUp()) {
            return "Replication never catches up over " + speed() + ": " + neededLink()
                    + (entered.averageBytesPerSecond().isEmpty() ? "; if it is a peak, enter its duration" : "");
        }
        return objection()
                .map(result -> result.message().replaceFirst("\\.$", ""))
                .or(() -> entered.rpo().map(this::withTarget))
                .orElseGet(this::withoutTarget);
    }

    /// Returns a failure that is neither a missed RPO nor a link without headroom.
    private Optional<RuleResult> objection() {
        return Stream.concat(
                        failure.about(ReplicationSetup.class).stream(),
                        failure.about(LinkLoad.class).stream().filter(result -> result.remedy() != Remedy.UPGRADE_LINK))
                .filter(result -> result.outcome() == CheckOutcome.FAILED)
                .findFirst();
    }

    private String withTarget(Duration target) {
        String rpo = "an RPO of " + Times.words(target);
        Duration shortest = frequencies.getFirst().frequency();
        if (selected.verdict() == RecoveryVerdict.MISSED && target.compareTo(shortest) <= 0) {
            return "Hyper-V Replica cannot meet " + rpo + ": it sends changes every " + Times.words(shortest)
                    + " at best, plus the transfer time; use synchronous Storage Replica or a stretch cluster";
        }
        if (entered.linkBitsPerSecond().isEmpty() && link.smallestLink().isPresent()) {
            return "For " + rpo + " with " + every(selected) + ", " + neededLink();
        }
        if (selected.verdict() == RecoveryVerdict.MET) {

            return "The RPO of " + Times.words(target) + (entered.hasWritesAndLink() ? " is met: " : " can be met: ")
                    + loss();
        }
        if (selected.verdict() == RecoveryVerdict.OPEN && !entered.hasWrites()) {
            double share = (double) target.minus(selected.frequency()).toSeconds()
                    / (double) selected.frequency().toSeconds();
            return RecoveryText.capitalize(rpo) + " needs " + every(selected) + ", and writes that never exceed "
                    + entered.linkBitsPerSecond()
                            .map(bits -> Units.byteRate((double) bits * share / Byte.SIZE) + " on " + speed())
                            .orElse((long) (share * 100) + "% of the link");
        }
        return "The RPO of " + Times.words(target) + " is missed: with " + every(selected)
                + ", a site failure loses up to " + time(selected) + " of data" + remedy();
    }

    private String remedy() {
        Optional<String> frequency = frequencies.reversed().stream()
                .filter(row -> row.verdict() == RecoveryVerdict.MET)
                .findFirst()
                .map(row -> "replicate every " + Times.words(row.frequency()) + " (" + time(row) + ")");
        Optional<String> faster = link.smallestLink().map(bits -> "provide " + LinkSizing.format(bits));
        FrequencyRpo shortest = frequencies.getFirst();
        if (frequency.isEmpty() && faster.isEmpty()) {
            return shortest.equals(selected)
                    ? ""
                    : "; it needs " + every(shortest)
                            + (entered.hasFixedFrequency() ? " (Windows Server 2012 R2 or later)" : "")
                            + shortest.smallestLink()
                                    .map(bits -> " and " + LinkSizing.format(bits))
                                    .orElse("");
        }
        return "; "
                + String.join(
                        " or ",
                        Stream.concat(frequency.stream(), faster.stream()).toList());
    }

    /// Returns the loss at the selected frequency with its condition, as a clause.
    String loss() {
        return "with " + every(selected) + ", a site failure loses at most " + time(selected) + " of data"
                + condition();
    }

    /// Returns the link speed, with headroom, for a sample amount of changes.
    String linkPerDailyChanges() {
        long needed = LinkSizing.withHeadroom(SAMPLE_DAILY_BYTES / RecoveryText.DAY_SECONDS, failure.context().limits);
        return LinkSizing.format(needed) + " for each " + Units.size(SAMPLE_DAILY_BYTES) + " a day of steady writes";
    }

    private String condition() {
        if (link.verdict() == RecoveryVerdict.MISSED) {
            return ", but a design needs at least "
                    + LinkSizing.format(failure.link().least()) + " for " + headroom();
        }
        if (entered.linkBitsPerSecond().isEmpty()) {
            return ", if the link has " + linkPerDailyChanges() + " (" + headroom() + ")";
        }
        if (!entered.hasWrites()) {
            return ", if the changes stay below "
                    + dailyLimit(link.dailyBytesWithHeadroom().orElseThrow()) + " a day";
        }
        return failure.load()
                .filter(load -> load.longestPeak().isPresent())
                .map(load -> ", if peaks last at most " + Times.words(load.peakDuration()))
                .orElse("");
    }

    private String withoutTarget() {
        boolean hasLink = entered.linkBitsPerSecond().isPresent();
        if (entered.hasWrites()) {
            return hasLink ? keepsUp() : RecoveryText.capitalize(neededLink()) + rpoWithHeadroom();
        }
        if (hasLink) {
            String carries = " carries up to "
                    + dailyLimit(link.dailyBytesWithHeadroom().orElseThrow()) + " of changes a day with " + headroom();
            return link.initialReplication()
                    .map(time -> "The initial replication of " + data() + " over " + speed() + " takes "
                            + copyTime(time) + seeding() + "; after that, the link" + carries)
                    .orElseGet(() -> speed() + carries + "; up to that, " + losses());
        }
        return entered.dataBytes().map(this::linkForData).orElseGet(() -> RecoveryText.capitalize(loss()));
    }

    private String rpoWithHeadroom() {
        boolean steady = failure.load()
                .filter(load -> load.traffic().peak() > load.traffic().average())
                .isEmpty();
        return steady
                ? "; the RPO is then at most " + time(selected) + " with " + every(selected)
                : "; without a backlog, the peak needs "
                        + LinkSizing.format(failure.link().forPeak());
    }

    private String keepsUp() {
        String start = speed() + " keeps up with " + writes();
        if (link.verdict() == RecoveryVerdict.MISSED) {
            return start + ", but " + headroom() + " needs "
                    + LinkSizing.format(failure.link().least()) + "; " + losses();
        }
        boolean brief = link.initialReplication().isPresent() || !condition().isEmpty();
        return start + ": "
                + (brief ? "the RPO is at most " + time(selected) + " with " + every(selected) : losses())
                + condition()
                + link.initialReplication()
                        .map(time -> "; the initial replication takes " + copyTime(time) + seeding())
                        .orElse("");
    }

    private String linkForData(long bytes) {
        InitialReplication copy = failure.fact(InitialReplication.class);
        long changes = bytes / 100 * USUAL_DAILY_PERCENT / RecoveryText.DAY_SECONDS;
        return "The link depends on the daily changes: if " + USUAL_DAILY_PERCENT + "% of " + data()
                + " changes, it needs "
                + LinkSizing.format(LinkSizing.withHeadroom(changes, failure.context().limits))
                + " with " + headroom() + "; an initial replication within "
                + copyTime(Duration.ofSeconds(copy.windowSeconds()))
                + " needs " + Units.bitRate(copy.windowBitsPerSecond());
    }

    private String seeding() {
        return failure.about(InitialReplication.class).stream()
                        .anyMatch(result -> result.outcome().compareTo(CheckOutcome.WARNING) >= 0)
                ? ", so seed it from external media"
                : "";
    }

    private String neededLink() {
        long average =
                failure.load().map(ReplicationLoad::sustainedBitsPerSecond).orElseThrow();
        return link.smallestLink()
                .map(smallest -> {
                    long required = link.linkWithHeadroom().orElseThrow();
                    return writes() + " needs at least " + LinkSizing.format(smallest)
                            + (required > smallest
                                    ? ", or " + LinkSizing.format(required) + " with " + headroom()
                                    : "");
                })
                .orElseGet(() -> writes() + " needs " + LinkSizing.format(average) + " with " + headroom());
    }

    /// Returns the RPO at the entered frequency, or else at each that is available.
    private String losses() {
        List<FrequencyRpo> rows = entered.frequency().isPresent()
                ? List.of(selected)
                : frequencies.stream()
                        .filter(row -> row.verdict() != RecoveryVerdict.MISSED)
                        .toList();
        return "the RPO is at most " + either(rows.stream().map(ReplicationSentence::time)) + " with replication every "
                + either(rows.stream().map(row -> Times.words(row.frequency())));
    }

    private static String either(Stream<String> texts) {
        List<String> all = texts.toList();
        return all.size() < 2
                ? String.join("", all)
                : String.join(", ", all.subList(0, all.size() - 1)) + " or " + all.getLast();
    }

    private String writes() {
        Optional<String> peak = entered.peakBytesPerSecond().map(rate -> Units.byteRate(rate.longValue()));
        return entered.stated()
                .get(ScenarioField.AVERAGE_WRITES)
                .map(rate -> perDay(rate) + " of changes a day"
                        + (peak.isPresent() || entered.samples().isPresent() ? " with its peak" : ""))
                .or(() -> entered.peakDuration()
                        .map(length -> "a daily peak of " + peak.orElseThrow() + " for " + Times.words(length)))
                .orElseGet(() -> "a constant write rate of " + peak.orElseThrow());
    }

    private String speed() {
        return LinkSizing.format(entered.linkBitsPerSecond().orElseThrow());
    }

    private String data() {
        return Units.size(entered.dataBytes().orElseThrow());
    }

    private String headroom() {
        return link.headroomPercent() + "% headroom";
    }

    private static String every(FrequencyRpo row) {
        return "replication every " + Times.words(row.frequency());
    }

    private static String time(FrequencyRpo row) {
        return Times.words(row.rpo().orElseThrow());
    }
}
