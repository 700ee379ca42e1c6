package io.faultline.planning.assessment.architecture;

import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.ReasonKind;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What the architecture rules report about one candidate.
///
/// A failed rule makes the architecture unsuitable, and a warning ranks it behind the candidates without that warning.
/// Failures count before warnings, custom rules before shipped ones, and otherwise the lower ID first.
///
/// @param checks in that order
public record ArchitectureRating(List<Check> checks) {
    private static final Comparator<Check> WEIGHTIEST_FIRST = Comparator.comparing(Check::result)
            .reversed()
            .thenComparing(ArchitectureRating::isShipped)
            .thenComparing(Check::rule);

    public static final Comparator<ArchitectureRating> BEST_FIRST = (first, second) -> Arrays.compare(
            first.objections().toArray(Check[]::new),
            second.objections().toArray(Check[]::new),
            WEIGHTIEST_FIRST.reversed());

    public ArchitectureRating {
        checks = checks.stream().sorted(WEIGHTIEST_FIRST).toList();
    }

    /// Returns why the architecture does not suit the scenario; empty if it does.
    public Optional<Check> unsuitable() {
        return checks.stream()
                .filter(check -> check.result() == CheckOutcome.FAILED)
                .findFirst();
    }

    /// Returns the weightiest objection that does not apply to another candidate too.
    public Optional<Check> disadvantageTo(ArchitectureRating other) {
        return objections()
                .filter(check -> other.objections().noneMatch(same -> WEIGHTIEST_FIRST.compare(check, same) == 0))
                .findFirst();
    }

    /// Returns what a rule says in favor of the candidate.
    public Optional<Check> advantageBy(String rule) {
        return checks.stream()
                .filter(check -> check.rule().equals(rule) && check.result() == CheckOutcome.PASSED)
                .map(check -> isShipped(check) ? check.withKind(ReasonKind.PREFERENCE) : check)
                .findFirst();
    }

    private static boolean isShipped(Check check) {
        return check.rule().startsWith("DAR-");
    }

    private Stream<Check> objections() {
        return checks.stream().filter(check -> check.result().compareTo(CheckOutcome.WARNING) >= 0);
    }
}
