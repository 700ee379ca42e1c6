package io.faultline.lab;

import java.util.Optional;

/// A deviation from the reference solution that the lab accepts on purpose.
///
/// @param choice as lint names it, such as `Move-VM -DestinationHost` or `undo Set-VMHost`
/// @param step   empty for all steps
public record ValidChoice(String choice, Optional<String> step) {
    public boolean covers(String otherChoice, String otherStep) {
        return choice.equalsIgnoreCase(otherChoice) && step.orElse(otherStep).equals(otherStep);
    }
}
