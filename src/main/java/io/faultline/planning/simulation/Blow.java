package io.faultline.planning.simulation;

import java.util.List;
import java.util.Optional;

/// One fault, or two and how they follow each other.
public record Blow(Fault first, Optional<Fault> second, Timing timing) {

    public enum Timing {
        ALONE,
        /// Both at the same moment; the second during the first where that is a patch.
        AT_ONCE,
        /// When everybody has got over the first, which is not repaired.
        LATER
    }

    static Blow alone(Fault fault) {
        return new Blow(fault, Optional.empty(), Timing.ALONE);
    }

    static Blow of(Fault first, Fault second, Timing timing) {
        return new Blow(first, Optional.of(second), timing);
    }

    public boolean has(Fault fault) {
        return first.equals(fault) || second.filter(fault::equals).isPresent();
    }

    boolean takesASite() {
        return first.kind() == Fault.Kind.SITE
                || second.filter(one -> one.kind() == Fault.Kind.SITE).isPresent();
    }

    public List<Fault> faults() {
        return second.map(other -> List.of(first, other)).orElse(List.of(first));
    }

    /// As a sentence.
    public String story() {
        if (second.isEmpty()) {
            return first.story();
        }
        String other = second.get().story().replaceFirst("^The ", "the ");
        return switch (timing) {
            case ALONE -> first.story();
            case AT_ONCE ->
                first.story() + (first.kind() == Fault.Kind.PATCH ? "; meanwhile " : "; at the same time ") + other;
            case LATER -> first.story() + "; before that is repaired, " + other;
        };
    }
}
