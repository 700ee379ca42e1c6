package io.faultline.environment.overview;

import static io.faultline.advisor.ScenarioField.ONE_CLUSTER;

import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Told;
import io.faultline.result.failure.FailureResult;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The environment as it is today: its main finding, the others, and its capacity.
///
/// @param description the hosts and storage in one line; empty if nothing is stated
/// @param findings the most serious first
/// @param unknown the topics without a finding because nothing states them
/// @param storage in lower case unless it is a product; empty if unknown
/// @param sharedStorage whether all hosts use that storage together
/// @param failure the simulated host failure that `oneDown` shows
public record EnvironmentOverview(
        String headline,
        String description,
        List<EnvironmentFinding> findings,
        List<String> unknown,
        String storage,
        boolean sharedStorage,
        CapacitySnapshot allUp,
        CapacitySnapshot oneDown,
        Optional<FailureResult> failure) {

    /// Summarizes an environment.
    ///
    /// @param results the failures of its current state that have been simulated so far
    public static EnvironmentOverview of(EnvironmentFacts facts, Collection<FailureResult> results) {
        Optional<FailureResult> worst = WorstHostFailure.find(facts, results);
        var hostFailure = new HostFailureFindings(facts, worst);
        var configuration = new ConfigurationFindings(facts);
        boolean idle = facts.imported.isPresent() && facts.design.vms().isEmpty();
        return new EnvironmentOverview(
                idle ? "No VM runs on these hosts." : hostFailure.headline(),
                describe(facts),
                idle
                        ? List.of()
                        : Stream.of(
                                        hostFailure.findings().stream(),
                                        configuration.findings().stream(),
                                        new HeadroomFindings(facts).findings())
                                .flatMap(found -> found)
                                .sorted(Comparator.comparing(EnvironmentFinding::severity))
                                .toList(),
                unknown(facts, configuration),
                facts.storage(),
                facts.sharedDisks() == Told.YES,
                CapacitySnapshot.allUp(facts),
                CapacitySnapshot.oneDown(facts, worst),
                worst);
    }

    private static List<String> unknown(EnvironmentFacts facts, ConfigurationFindings configuration) {
        boolean several = facts.hosts.size() != 1;
        return Stream.of(
                        facts.hosts.isEmpty() ? "hosts" : facts.memoryAllUp.hostsSized() ? "" : "host memory",
                        facts.memoryAllUp.vmsSized() ? "" : "VM memory",
                        several && facts.clustered() == Told.UNKNOWN ? "clustering" : "",
                        facts.storage().isEmpty() ? "storage" : "",
                        several
                                        && facts.clustered() == Told.YES
                                        && facts.witness() == Told.UNKNOWN
                                        && (!facts.isVmware() || facts.isQuorumAtRisk())
                                ? "witness"
                                : "",
                        several && configuration.compatibility().isEmpty() ? "CPU generations" : "",
                        configuration.replication().isEmpty() ? "replication" : "")
                .filter(topic -> !topic.isEmpty())
                .toList();
    }

    private static String describe(EnvironmentFacts facts) {
        String platform = facts.isVmware() ? "VMware " : "";
        String text = Stream.of(
                        facts.hosts.isEmpty()
                                ? ""
                                : Plural.grouped(facts.hosts.size(), platform + "host") + hostMemory(facts),
                        facts.vmCount()
                                .map(count -> Plural.grouped(count, (facts.hosts.isEmpty() ? platform : "") + "VM"))
                                .orElse(""),
                        facts.storage(),
                        facts.have
                                .get(ScenarioField.WINDOWS)
                                .filter(_ -> !facts.isVmware())
                                .map(version -> "Windows Server " + version)
                                .orElse(""))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
        return facts.imported
                .filter(environment -> !environment.questions().contains(ONE_CLUSTER))
                .map(environment -> environment.title() + ": " + text)
                .orElse(text);
    }

    private static String hostMemory(EnvironmentFacts facts) {
        // Hosts report slightly less than is installed.
        LongSummaryStatistics sizes = facts.hosts.stream()
                .mapToLong(host -> Math.round(host.memoryBytes() / 0x1p30))
                .summaryStatistics();
        return !facts.memoryAllUp.hostsSized()
                ? ""
                : " of " + (sizes.getMin() == sizes.getMax() ? "" : Units.count(sizes.getMin()) + " to ")
                        + Units.count(sizes.getMax()) + " GB";
    }
}
