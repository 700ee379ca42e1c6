package io.faultline.planning.result;

import io.faultline.planning.result.verdict.VerdictState;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// The best design that meets every requirement while the verdict of the first design is Unknown.
///
/// @param index its position among the designs of the assessment
public record ConfirmedAlternative(int index, DesignResult design) {

    /// Finds the design; empty if the first design is not Unknown, or if no other meets everything.
    public static Optional<ConfirmedAlternative> of(List<DesignResult> designs) {
        return IntStream.range(1, designs.size())
                .filter(index ->
                        designs.getFirst().finalState() == VerdictState.UNKNOWN && meetsEverything(designs.get(index)))
                .mapToObj(index -> new ConfirmedAlternative(index, designs.get(index)))
                .findFirst();
    }

    /// Returns whether every verdict is Met or Met if.
    public static boolean meetsEverything(DesignResult design) {
        return design.isBuilt() && design.finalState().compareTo(VerdictState.MET_IF) <= 0;
    }

    /// Returns a sentence such as `Cluster with Replica has no open question: 3 requirements met.`
    public String text() {
        return design.name() + " has no open question: " + design.status() + ".";
    }
}
