package io.faultline.planning.assessment.compliance;

import io.faultline.advisor.Times;
import io.faultline.advisor.Told;
import io.faultline.advisor.facts.ArchitectureFact.ArchitectureUse;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.CpuCapacity;
import io.faultline.advisor.facts.CurrentStateFact.VolumeSpace;
import io.faultline.advisor.facts.DesignPolicy.PolicyRequirement;
import io.faultline.advisor.facts.DesignRequirement;
import io.faultline.advisor.facts.DesignSites;
import io.faultline.advisor.facts.MemoryCapacity;
import io.faultline.advisor.facts.PoolCapacity;
import io.faultline.advisor.facts.PoolLayout;
import io.faultline.advisor.facts.QuorumVotes;
import io.faultline.advisor.facts.RuleResult;
import io.faultline.advisor.facts.SecondSiteStorage;
import io.faultline.advisor.facts.WindowsSupport;
import io.faultline.planning.result.verdict.Phrases;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;
import java.util.stream.Stream;

/// Words the figure that a rule compared with a limit. Figures are rounded toward the violation, so that one beyond a
/// limit never looks equal to it.
final class ActualFigure {

    private ActualFigure() {}

    /// Returns a few words; empty if a custom rule has judged other facts and has no short text.
    static String of(PolicyLimit limit, RuleResult result) {
        Optional<String> figure = switch (limit) {
            case SPARE_HOSTS -> Optional.empty();
            case MEMORY_HEADROOM, CPU_HEADROOM -> free(result);
            case STORAGE_HEADROOM -> free(result).map(free -> free + place(result));
            case VCPUS_PER_CORE -> ratio(result);
            case SITE_CAPACITY ->
                isRatio(result)
                        ? ratio(result).map(ratio -> ratio + " vCPUs per core")
                        : free(result).map(free -> resource(result) + free);
            case OLDEST_WINDOWS -> result.matched(WindowsSupport.class).map(WindowsSupport::version);
            case SUPPORTED_WINDOWS ->
                result.matched(WindowsSupport.class)
                        .map(support -> support.version() + ", until " + support.endOfSupport());
            case CLOUD_SERVICES ->
                result.outcome() != CheckOutcome.FAILED
                        ? Optional.of("None")
                        : witness(result)
                                .or(() -> result.matched(DesignRequirement.class)
                                        .map(used -> used.technology().displayName()));
            case WITNESS_TYPE -> witness(result);
            case RESILIENCY_TYPE -> result.matched(PoolLayout.class).map(pool -> Phrases.upperFirst(pool.resiliency()));
            case S2D_NODES -> result.matched(PoolLayout.class).map(pool -> String.valueOf(pool.servers()));
            case ROUND_TRIP ->
                result.matched(DesignSites.class)
                        .map(sites ->
                                BigDecimal.valueOf(sites.roundTripMicros(), 3)
                                                .stripTrailingZeros()
                                                .toPlainString() + " ms");
            case ARCHITECTURE -> result.matched(ArchitectureUse.class).map(ArchitectureUse::architecture);
            case HOST_MAINTENANCE, HOST_FAILURE, SITE_FAILURE ->
                result.matched(PolicyRequirement.class).flatMap(ActualFigure::recovery);
        };
        return figure.orElseGet(result::shortText);
    }

    /// Returns a number that is smaller for the result that is nearer to its limit, among those of one limit.
    static double margin(RuleResult result) {
        return isRatio(result)
                ? result.matched(CpuCapacity.class)
                        .map(cpu -> 1_000 - cpu.vcpusPerCore())
                        .orElse(0.0)
                : freePercent(result).orElse(0.0);
    }

    private static boolean isRatio(RuleResult result) {
        return PolicyLimit.VCPUS_PER_CORE.rules().contains(result.rule());
    }

    private static Optional<Double> freePercent(RuleResult result) {
        return Stream.of(
                        result.matched(MemoryCapacity.class).map(MemoryCapacity::freePercent),
                        result.matched(CpuCapacity.class).map(CpuCapacity::freePercent),
                        result.matched(PoolCapacity.class).map(PoolCapacity::freePercent),
                        result.matched(VolumeSpace.class).map(VolumeSpace::freePercent),
                        result.matched(SecondSiteStorage.class).map(SecondSiteStorage::freePercent))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<String> free(RuleResult result) {
        return freePercent(result).map(percent -> (long) Math.floor(Math.max(0, percent)) + "% free");
    }

    private static String place(RuleResult result) {
        return result.matched(VolumeSpace.class)
                .map(space -> space.volume().isEmpty() ? " in total" : " on " + space.volume())
                .orElse("");
    }

    private static String resource(RuleResult result) {
        if (result.matched(MemoryCapacity.class).isPresent()) {
            return "Memory ";
        }
        return result.matched(CpuCapacity.class).isPresent() ? "CPU " : "Storage ";
    }

    private static Optional<String> ratio(RuleResult result) {
        return result.matched(CpuCapacity.class)
                .map(cpu -> (cpu.vcpusStated() ? "" : "At least ")
                        + BigDecimal.valueOf(cpu.vcpusPerCore())
                                .setScale(2, RoundingMode.UP)
                                .stripTrailingZeros()
                                .toPlainString());
    }

    private static Optional<String> witness(RuleResult result) {
        return result.matched(QuorumVotes.class)
                .map(votes -> votes.witness().isEmpty() ? "No witness" : Phrases.upperFirst(votes.witness()));
    }

    private static Optional<String> recovery(PolicyRequirement required) {
        return Optional.of("RPO " + Times.words(required.dataLossSeconds()) + ", RTO "
                        + Times.words(required.downtimeSeconds()))
                .filter(_ ->
                        required.covered() == Told.YES && required.obstacle().isEmpty());
    }
}
