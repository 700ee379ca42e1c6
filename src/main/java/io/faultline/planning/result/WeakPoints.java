package io.faultline.planning.result;

import io.faultline.advisor.Need;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ScenarioField;
import io.faultline.planning.design.DesignValues;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.result.failure.VmOutcome;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.Obstacle;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.Threshold;
import io.faultline.units.Units;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The weakest points of a design, as sentences.
public record WeakPoints(DesignResult design, List<Threshold> thresholds) {

    /// An assumed value with less headroom than this is a risk of its own.
    private static final double LITTLE_HEADROOM = 0.25;

    /// A record is signed with about this many risks.
    private static final int SIGNED_RISKS = 5;

    /// These warn about the placement of VMs and the price of licenses, which threaten no requirement.
    private static final Set<String> REMARK_RULES = Set.of("DME-009", "DLC-002");

    /// The risks that remain with a design, by kind.
    ///
    /// @param signed all unmet requirements, lost VMs and single points of failure, filled up to five
    /// @param further the rest
    public record Ranking(List<String> signed, List<String> further) {}

    /// Orders the risks of the design.
    ///
    /// @param ofMigration the risks of converting its VMs
    public Ranking rank(List<String> ofMigration) {
        var risks = new DesignRisks(design);
        List<Obstacle> obstacles = Obstacle.of(design.requirements());
        List<String> serious = Stream.of(
                        obstacles.stream().filter(Obstacle::nearest).map(Obstacle::text),
                        designFailures(),
                        design.coverage().unprotected().stream()
                                .map(vms -> vms.check().text()),
                        risks.singlePoints().stream().map(DesignRisks.Risk::text))
                .flatMap(Function.identity())
                .distinct()
                .toList();
        List<String> all = Phrases.withoutRepeatedSentences(Stream.of(
                        serious.stream(),
                        risks.missingBackup().stream(),
                        ofMigration.stream(),
                        inputs().flatMap(threshold -> tightAssumption(threshold).stream()),
                        risks.longInitialReplications(),
                        nearlyFull(),
                        risks.warnings()
                                .filter(check -> !REMARK_RULES.contains(check.rule()))
                                .map(Check::text))
                .flatMap(Function.identity())
                .distinct()
                .toList());
        int signed = Math.min(all.size(), Math.max(SIGNED_RISKS, serious.size()));
        Stream<String> remarks = Stream.concat(
                risks.warnings()
                        .filter(check -> REMARK_RULES.contains(check.rule()))
                        .map(Check::text),
                obstacles.stream().filter(obstacle -> !obstacle.nearest()).map(Obstacle::text));
        return new Ranking(
                all.subList(0, signed),
                Stream.concat(all.stream().skip(signed), remarks).toList());
    }

    /// Several checks bound a link, so its limit can exceed the bandwidth that the writes require.
    /// The total memory can be bound by the largest VM, long before the hosts are full.
    public String cause(Threshold threshold) {
        if (threshold.key().equals(ScenarioField.VM_MEMORY.key())) {
            return "Just above this size: " + threshold.reason();
        }
        if (threshold.key().equals(ScenarioField.GROWTH_PERCENT.key())) {
            return "Memory growth counts as new VMs. If the existing VMs grow instead, the limit can be lower.";
        }
        return Stream.of(ScenarioField.BETWEEN_SITES, ScenarioField.TO_AZURE)
                        .anyMatch(link -> link.key().equals(threshold.key()))
                ? "Just below this speed: " + threshold.reason()
                : "";
    }

    /// Names the resources with little to spare. The rules already warn about memory.
    private Stream<String> nearlyFull() {
        int least = design.design().limits().get(ProductLimit.LOW_MEMORY_PERCENT);
        return design.configuration().stream()
                .flatMap(configuration -> configuration.utilization().stream())
                .filter(use -> use.percent() > 100 - least && use.percent() <= 100 && !use.isMemory())
                .map(use -> "Little spare capacity: " + use.resource() + " at " + use.text() + ".");
    }

    /// Returns the limits of the inputs, the tightest first. That a target could be made stricter is no risk.
    public Stream<Threshold> inputs() {
        return thresholds.stream()
                .filter(threshold -> Need.of(threshold.key()).isEmpty())
                .sorted(Comparator.comparingDouble(Threshold::headroom));
    }

    private Optional<String> tightAssumption(Threshold threshold) {
        DesignValues values = design.design().values();
        return ScenarioField.all().stream()
                .filter(field -> field.key().equals(threshold.key()) && !values.isStated(field))
                .filter(_ -> threshold.headroom() < LITTLE_HEADROOM)
                .findFirst()
                .flatMap(field -> values.assumed().display(field))
                .map(value -> threshold.label() + ": assumed to be " + value + ", and must be " + threshold.limit()
                        + ". " + threshold.consequence());
    }

    /// Describes the worst failure of each kind after which VMs do not return or miss their targets.
    private Stream<String> designFailures() {
        List<FailureResult> results = design.failures().stream()
                .filter(result -> !new DesignRisks(design).explains(result))
                .toList();
        return Stream.concat(
                worstOfEachKind(results, VmOutcome::isLost, "does not return", "do not return"),
                worstOfEachKind(
                        results,
                        vm -> !vm.isLost() && vm.target() == VmOutcome.Target.MISSED,
                        "misses its target",
                        "miss their targets"));
    }

    private static Stream<String> worstOfEachKind(
            List<FailureResult> results, Predicate<VmOutcome> affected, String singular, String plural) {
        Function<FailureResult, List<VmOutcome>> vms =
                result -> result.interrupted().stream().filter(affected).toList();
        return Stream.of(SingleFailure.Kind.values())
                .map(kind -> results.stream()
                        .filter(result -> result.failure().kind() == kind
                                && !vms.apply(result).isEmpty())
                        .toList())
                .filter(bad -> !bad.isEmpty())
                .map(bad -> {
                    FailureResult worst = Collections.max(
                            bad,
                            Comparator.comparingInt(result -> vms.apply(result).size()));
                    return describe(worst.failure(), bad.size(), vms.apply(worst), singular, plural);
                });
    }

    private static String describe(
            SingleFailure worst, int failures, List<VmOutcome> vms, String singular, String plural) {
        String others = failures > 1 ? ", the worst of " + failures + " such failures" : "";
        VmOutcome example = vms.getFirst();
        String outcome = vms.size() == 1
                ? example.vm() + " " + singular + ". "
                : Units.count(vms.size()) + " VMs " + plural + ". For example, " + example.vm() + ": ";
        return (worst.kind().title() + " failure (" + worst.component() + others + "): " + outcome + example.reason())
                .strip();
    }
}
