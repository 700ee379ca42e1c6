package io.faultline.advisor.drools;

import io.faultline.advisor.Claim;
import io.faultline.advisor.Need;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.Range;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Times;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/// What a technology can claim for a wanted need. Numbers are worked out in Java; whether they are good enough is a
/// rule's.
///
/// The `rpo` fields of periodic replication count the frequency alone, as released suites assert. The `loss` fields add
/// the transfer time.
///
/// @param cycle present for Hyper-V Replica and Azure Site Recovery after an unplanned failure
public record Offer(Technology technology, Need need, Claim claim, Optional<ReplicationCycle> cycle) implements Fact {

    public long rpoLeast() {
        return claim.rpo().least().toSeconds();
    }

    /// What it loses at best on a newer Windows Server: an upgrade is something that one can get.
    public long rpoNewest() {
        return cycle.map(periodic -> periodic.limits()
                        .get(ProductLimit.REPLICA_SHORTEST_FREQUENCY)
                        .toSeconds())
                .orElseGet(this::rpoLeast);
    }

    public long rpoMost() {
        return claim.rpo().mostSeconds();
    }

    public long rtoLeast() {
        return claim.rto().least().toSeconds();
    }

    public long rtoMost() {
        return claim.rto().mostSeconds();
    }

    /// The shorter end alone, where even that is too long.
    public String bestRpo() {
        return Times.words(rpoLeast());
    }

    public String bestRto() {
        return Times.words(rtoLeast());
    }

    public String rpo() {
        return claim.rpo().words();
    }

    public String rto() {
        return claim.rto().words();
    }

    /// Whether the technology is one of the founding table.
    public boolean founding() {
        return technology.isFounding();
    }

    /// Whether people must notice and decide first.
    public boolean byHand() {
        return claim.parts().stream().anyMatch(part -> part.name().equals(Offers.DECIDE));
    }

    /// The beginning of a sentence.
    public String loses() {
        return rpoMost() == 0 ? "Nothing is lost" : "What is lost: " + rpo();
    }

    /// Returns whether changes are sent at a replication frequency.
    public boolean periodic() {
        return cycle.isPresent();
    }

    /// Returns whether there is only one frequency, as on Windows Server 2012.
    public boolean fixedFrequency() {
        return cycle.isPresent() && cycle.get().frequencies().size() == 1;
    }

    /// Returns the lowest RPO in seconds that any link can meet. A transfer always takes time, so an RPO equal to the
    /// frequency cannot be met.
    public long lossFloor() {
        return periodic() ? rpoLeast() + 1 : rpoLeast();
    }

    /// Returns [#lossFloor] after an upgrade of Windows Server.
    public long lossFloorNewest() {
        return periodic() ? rpoNewest() + 1 : rpoNewest();
    }

    /// Returns the expected data loss in seconds at the shortest available frequency.
    public long lossLeast() {
        return lossRange().least().toSeconds();
    }

    /// Returns the expected data loss in seconds at the longest available frequency.
    public long lossMost() {
        return lossRange().mostSeconds();
    }

    public long lossAtDefault() {
        return lossAt(ProductLimit.REPLICA_DEFAULT_FREQUENCY);
    }

    public long lossAtLongest() {
        return lossAt(ProductLimit.REPLICA_LONGEST_FREQUENCY);
    }

    /// Formats the range from [#lossLeast] to [#lossMost].
    public String loss() {
        return lossRange().words();
    }

    /// Formats the longest frequency that meets the RPO, or the shortest one if none does.
    public String frequencyFor(long rpoSeconds) {
        return cycle.map(periodic -> Times.words(periodic.frequencyFor(rpoSeconds)))
                .orElse("");
    }

    /// Formats the expected data loss at [#frequencyFor].
    public String lossFor(long rpoSeconds) {
        return cycle.map(periodic -> Times.words(periodic.dataLoss(periodic.frequencyFor(rpoSeconds))))
                .orElseGet(this::loss);
    }

    /// Returns this offer with [#loss] as the RPO of its claim, for `advice.claims`.
    public Offer withTransferTime() {
        return new Offer(technology, need, new Claim(lossRange(), claim.rto(), claim.parts()), Optional.empty());
    }

    private long lossAt(ProductLimit<Duration> frequency) {
        return cycle.map(periodic ->
                        periodic.dataLoss(periodic.limits().get(frequency)).toSeconds())
                .orElseGet(this::rpoLeast);
    }

    private Range lossRange() {
        return cycle.map(periodic -> new Range(
                        periodic.dataLoss(periodic.frequencies().getFirst()),
                        claim.rpo()
                                .most()
                                .map(_ ->
                                        periodic.dataLoss(periodic.frequencies().getLast()))))
                .orElse(claim.rpo());
    }

    @Override
    public String words() {
        return technology.title() + " for " + need.title().toLowerCase(Locale.ROOT) + ": RPO " + rpo() + ", RTO "
                + rto();
    }
}
