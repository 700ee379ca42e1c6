package io.faultline.planning.whatif.recovery;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.writes.WriteSeries;
import io.faultline.fabric.WindowsVersion;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/// The entered values of the RPO and RTO question. What was omitted is absent.
///
/// @param stated  the values that a scenario has a key for, under that key
/// @param hostVms how many VMs each remaining host starts after a host failure
/// @param siteVms how many VMs each Replica server starts after a site failure
/// @param samples the course of the daily changes, if they were measured and no peak was entered
public record RecoveryCase(
        Holdings stated,
        Optional<Duration> rpo,
        Optional<Duration> siteRto,
        Optional<Duration> hostRto,
        Optional<Integer> hostVms,
        Optional<Integer> siteVms,
        Optional<WriteSeries> samples) {

    public Optional<Long> dataBytes() {
        return stated.get(ScenarioField.VM_STORAGE);
    }

    /// Returns the rate of the daily changes. If only a peak and its duration are given, they are all the changes.
    public Optional<Long> averageBytesPerSecond() {
        return stated.get(ScenarioField.AVERAGE_WRITES)
                .or(() -> peakDuration()
                        .flatMap(length -> peakBytesPerSecond()
                                .map(peak -> Math.max(1, peak * length.toSeconds() / RecoveryText.DAY_SECONDS))));
    }

    public Optional<Long> peakBytesPerSecond() {
        return stated.get(ScenarioField.WRITES);
    }

    public Optional<Duration> peakDuration() {
        return stated.get(ScenarioField.PEAK_DURATION);
    }

    public Optional<Long> linkBitsPerSecond() {
        return stated.get(ScenarioField.BETWEEN_SITES);
    }

    public Optional<Duration> frequency() {
        return stated.get(ScenarioField.REPLICATION_FREQUENCY);
    }

    /// Returns whether an average or a peak is known.
    public boolean hasWrites() {
        return statesAny(ScenarioField.AVERAGE_WRITES, ScenarioField.WRITES);
    }

    /// Returns whether the version replicates only every five minutes.
    boolean hasFixedFrequency() {
        return stated.get(ScenarioField.WINDOWS).equals(Optional.of(WindowsVersion.WS2012));
    }

    boolean asksAboutReplication() {
        return hasWrites()
                || rpo.isPresent()
                || statesAny(
                        ScenarioField.VM_STORAGE, ScenarioField.BETWEEN_SITES, ScenarioField.REPLICATION_FREQUENCY);
    }

    /// Without both, an RPO holds only under a condition.
    boolean hasWritesAndLink() {
        return hasWrites() && linkBitsPerSecond().isPresent();
    }

    boolean asksAboutSiteRto() {
        return siteRto.isPresent()
                || siteVms.isPresent()
                || statesAny(ScenarioField.DECISION, ScenarioField.FAILOVER_TIME);
    }

    boolean asksAboutHostRto() {
        return hostRto.isPresent() || hostVms.isPresent() || statesAny(ScenarioField.RESILIENCY_PERIOD);
    }

    boolean statesAny(ScenarioField<?>... fields) {
        return Stream.of(fields).anyMatch(stated::has);
    }

    <T> RecoveryCase with(ScenarioField<T> field, T value) {
        return new RecoveryCase(stated.with(field, value), rpo, siteRto, hostRto, hostVms, siteVms, samples);
    }

    /// An entered peak wins over the samples, as in a scenario.
    RecoveryCase withSamples(Optional<WriteSeries> measured) {
        boolean applies = stated.has(ScenarioField.AVERAGE_WRITES) && !stated.has(ScenarioField.WRITES);
        return new RecoveryCase(stated, rpo, siteRto, hostRto, hostVms, siteVms, measured.filter(_ -> applies));
    }
}
