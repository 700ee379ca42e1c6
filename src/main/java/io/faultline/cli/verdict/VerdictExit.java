package io.faultline.cli.verdict;

import io.faultline.cli.OptionInput;
import io.faultline.planning.result.ArchitectureChoice;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.ReasonKind;
import io.faultline.planning.result.verdict.VerdictState;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The exit code of `advise` for the verdict of the recommended design.
///
/// @param failOn          tests JSON's `verdict`, and a target that a simulated failure of an inventory misses
/// @param failOnDisplayed tests JSON's `displayedVerdict`
public record VerdictExit(Optional<VerdictState> failOn, Optional<VerdictState> failOnDisplayed) {

    public static final int VERDICT_REACHED = 3;

    public static VerdictExit of(@Nullable String failOn, @Nullable String failOnDisplayed) {
        return new VerdictExit(read("--fail-on", failOn), read("--fail-on-displayed", failOnDisplayed));
    }

    private static Optional<VerdictState> read(String option, @Nullable String value) {
        VerdictState[] choices = {VerdictState.NOT_MET, VerdictState.UNKNOWN, VerdictState.MET_IF};
        return Optional.ofNullable(value).map(text -> OptionInput.choice(option, text, choices));
    }

    /// Returns the exit code, and prints its reason.
    public int report(DesignResult design) {
        Optional<String> reason = reason(design);
        reason.ifPresent(System.err::println);
        return reason.isPresent() ? VERDICT_REACHED : 0;
    }

    /// Returns why the command fails; empty if it does not.
    public Optional<String> reason(DesignResult design) {
        VerdictState displayed = design.finalState();
        VerdictState worst = design.state();
        if (reaches(failOnDisplayed, displayed) || (failOn.isPresent() && displayed == VerdictState.NOT_MET)) {
            long count = design.requirements().stream()
                    .filter(verdict -> verdict.finalState() == displayed)
                    .count();
            return Optional.of(describe(design, displayed, count));
        }
        if (reaches(failOn, worst)) {
            return Optional.of(describe(design, worst, design.count(worst))
                    + (displayed == VerdictState.MET ? " They need only the purchases that you asked for." : ""));
        }
        return design.choice()
                .map(ArchitectureChoice::reason)
                .filter(reason -> reason.kind() == ReasonKind.NAMED_NOT_JUDGED)
                .filter(_ -> reaches(failOn, VerdictState.UNKNOWN) || reaches(failOnDisplayed, VerdictState.UNKNOWN))
                .map(_ -> "Unknown: the architecture that the scenario names was not judged.");
    }

    private static boolean reaches(Optional<VerdictState> limit, VerdictState state) {
        return limit.filter(least -> state.compareTo(least) >= 0).isPresent();
    }

    private static String describe(DesignResult design, VerdictState state, long count) {
        return state.title() + ": " + count + " of " + design.requirements().size()
                + " requirements in the recommended design.";
    }
}
