package io.faultline.planning.result;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Times;
import io.faultline.advisor.Told;
import io.faultline.planning.design.DesignValues;
import io.faultline.planning.design.Origin;
import io.faultline.planning.design.StorageDemand;
import io.faultline.planning.result.hardware.CapacitySum;
import io.faultline.planning.result.hardware.StorageChain;
import io.faultline.planning.result.verdict.RecoveryEstimate;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.units.Plural;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The planning values on which the figures of a design rest.
public record DesignAssumptions(DesignResult design) {

    /// A value of the design, as a scenario file writes it.
    public record Value(String key, String text, Origin origin) {}

    /// Returns every value that is stated, assumed or proposed.
    public List<Value> values() {
        DesignValues all = design.design().values();
        Holdings resolved = all.resolved();
        return ScenarioField.all().stream()
                .flatMap(field ->
                        all
                                .origin(field)
                                .map(origin -> new Value(
                                        field.key(), resolved.text(field).orElse(""), origin))
                                .stream())
                .toList();
    }

    /// Returns whether the design uses a planning value for a field.
    public boolean assumes(ScenarioField<?> field) {
        return design.design().values().assumed().has(field);
    }

    /// Returns the values that the checks of a verdict depend on, and that neither the scenario nor a change states.
    public List<ScenarioField<?>> missingFields(RequirementVerdict verdict) {
        return verdict.missingFields(design.design().values());
    }

    /// Returns how often the workload of a verdict is replicated; empty if it is not.
    public Optional<Duration> replicationFrequency(RequirementVerdict verdict) {
        return design.design().replicationFrequency(design.design().groups().get(verdict.group()));
    }

    /// Returns the assumed phases of the recoveries, such as `VM boot 45 s`.
    public List<String> recoveryTimes() {
        return design.requirements().stream()
                .flatMap(verdict -> verdict.expected().stream())
                .flatMap(expected -> expected.phases().stream())
                .filter(part -> part.assumed()
                        && part.phase() != RecoveryEstimate.Phase.VM_START_QUEUE
                        && part.phase() != RecoveryEstimate.Phase.BACKUP_RESTORE)
                .map(part -> part.phase().title() + " " + Times.words(part.length()))
                .distinct()
                .toList();
    }

    /// Returns the assumed headroom, replication frequency, resiliency and recovery times; empty if there are none.
    public Optional<String> sentence() {
        String assumed = Stream.of(
                        design.assumedHeadroom().map(percent -> percent + "% headroom on new hardware").stream(),
                        design
                                .design()
                                .values()
                                .assumed()
                                .get(ScenarioField.REPLICATION_FREQUENCY)
                                .map(time -> "replication every " + Times.words(time))
                                .stream(),
                        design
                                .design()
                                .values()
                                .assumed()
                                .get(ScenarioField.RESILIENCY)
                                .filter(_ -> design.hasPool())
                                .map(type -> type + " volumes")
                                .stream(),
                        recoveryTimes().stream())
                .flatMap(Function.identity())
                .collect(Collectors.joining(", "));
        boolean tight = design.requirements().stream().anyMatch(DesignAssumptions::hasLittleMargin);
        return Optional.of("Assumes " + assumed + "." + (tight ? " The RTO has almost no margin." : ""))
                .filter(_ -> !assumed.isEmpty());
    }

    /// Returns the growth and the headroom that the sizes include: as sums, or else as percentages.
    public String allowances() {
        if (design.figures().sums().stream().anyMatch(CapacitySum::hasAllowance)) {
            return sums() + roundedVolumes();
        }
        return "Growth included: " + growth("").orElse("none") + "."
                + design.scenario()
                        .policy()
                        .headroomPercent()
                        .map(percent -> " Headroom: " + percent + "% required by policy.")
                        .or(() -> design.assumedHeadroom()
                                .map(percent -> " Headroom: " + percent + "% on the parts that were sized (assumed)."))
                        .orElse(" No headroom was added.");
    }

    /// Explains why the diagram shows more storage than the sum; empty if it does not.
    private String roundedVolumes() {
        return design.figures().storage().stream()
                .filter(chain -> chain.primarySite() && design.figures().sums().contains(chain.sum()))
                .flatMap(chain -> chain.steps().stream()
                        .filter(step -> step.kind() == StorageChain.Kind.ROUNDING
                                && step.bytes() > chain.sum().total())
                        .map(step -> StorageChain.binary(step.bytes(), chain.sum()))
                        .filter(size ->
                                !size.equals(StorageChain.binary(chain.sum().total(), chain.sum()))))
                .map(size -> " Rounding up each volume gives " + size + ".")
                .findFirst()
                .orElse("");
    }

    private String sums() {
        return design.figures().sums().stream()
                .map(sum -> sum.resource().title() + ": " + sum.text() + ".")
                .collect(Collectors.joining(" "));
    }

    /// Returns the sums if the design includes growth and they are known, and otherwise [#growthSentence()].
    public String growthSums() {
        return design.figures().sums().stream().anyMatch(sum -> sum.growth() > 0)
                ? sums() + roundedVolumes()
                : growthSentence();
    }

    private Optional<String> growth(String noun) {
        Holdings stated = design.design().values().stated();
        String period = stated.get(ScenarioField.GROWTH_YEARS)
                .map(years -> " a year for " + Plural.of(years, "year"))
                .orElse("");
        return stated.get(ScenarioField.GROWTH_PERCENT)
                .filter(percent -> percent > 0)
                .map(percent -> percent + "%" + noun + period);
    }

    /// Returns `Sizes include 20% growth.`; empty without growth. RPO and RTO do not include it.
    public String growthSentence() {
        return growth(" growth").map(rate -> "Sizes include " + rate + ".").orElse("");
    }

    /// Returns whether the volumes differ in size only because of assumed VM disks.
    public boolean hasUnevenVolumes() {
        return new StorageDemand(design.design()).hasUnevenAssumedVolumes();
    }

    /// Returns whether the target is missed if the assumed times are a quarter longer.
    private static boolean hasLittleMargin(RequirementVerdict verdict) {
        return verdict.state() != VerdictState.NOT_MET
                && verdict.restoreTest().isEmpty()
                && verdict.expected()
                        .map(expected -> expected.phases().stream()
                                .filter(RecoveryEstimate.Part::assumed)
                                .map(part -> part.length().dividedBy(4))
                                .reduce(expected.rto(), Duration::plus))
                        .filter(longer -> verdict.demand().rto().holds(rto -> rto.compareTo(longer) < 0) == Told.YES)
                        .isPresent();
    }
}
