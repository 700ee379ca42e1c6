package io.faultline.planning.result;

import io.faultline.advisor.Need;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.planning.design.DesignValues;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.result.failure.VmOutcome;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.planning.result.verdict.Threshold;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.units.Units;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The weakest points of a design, as sentences.
public record WeakPoints(DesignResult design, List<Threshold> thresholds) {

    /// An assumed value with less headroom than this is a risk of its own.
    private static final double LITTLE_HEADROOM = 0.25;

    /// Returns the risks that remain with the selected design, the most serious first.
    public List<String> ofDesign() {
        return Stream.of(
                        unmet(),
                        designFailures(),
                        new DesignRisks(design).sentences().stream(),
                        inputs().flatMap(threshold -> tightAssumption(threshold).stream()),
                        new DesignRisks(design).manualRecoveries(),
                        design.checks(CheckOutcome.WARNING).stream().map(Check::text),
                        nearlyFull(),
                        tightestLimit())
                .flatMap(Function.identity())
                .distinct()
                .toList();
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

    /// Returns the limits that stated values come closest to, if they are close and the hosts were not sized.
    private Stream<String> tightestLimit() {
        List<Threshold> tight = inputs().filter(threshold -> threshold.headroom() < LITTLE_HEADROOM
                        && tightAssumption(threshold).isEmpty())
                .filter(_ -> design.configuration().isEmpty())
                .toList();
        return tight.stream()
                .takeWhile(threshold -> threshold.headroom() <= tight.getFirst().headroom())
                .map(threshold -> "Smallest margin: " + threshold.qualifiedLabel() + " must be " + threshold.limit()
                        + ". " + threshold.consequence());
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

    private Stream<String> unmet() {
        return Stream.of(Need.values()).flatMap(need -> unmet(need).stream());
    }

    private Stream<String> designFailures() {
        return failures(design.failures().stream()
                .filter(result -> !new DesignRisks(design).explains(result))
                .toList());
    }

    private Optional<String> unmet(Need need) {
        List<RequirementVerdict> unmet = design.requirements().stream()
                .filter(verdict -> verdict.need() == need && verdict.state() == VerdictState.NOT_MET)
                .toList();
        if (unmet.isEmpty()) {
            return Optional.empty();
        }
        List<String> names = unmet.stream()
                .map(RequirementVerdict::workload)
                .filter(name -> !name.isEmpty())
                .toList();
        String workloads =
                names.isEmpty() || names.size() == design.design().groups().size() ? "" : " for " + Phrases.list(names);
        String reason =
                Check.select(unmet.stream().flatMap(verdict -> verdict.reasons().stream()), CheckOutcome.FAILED)
                        .stream()
                        .map(Check::text)
                        .collect(Collectors.joining(" "));
        return Optional.of((ScenarioTerms.title(need) + " is not met" + workloads + ". " + reason).strip());
    }

    /// Describes the worst failure of each kind after which VMs do not return or miss their targets.
    public static Stream<String> failures(List<FailureResult> results) {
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
