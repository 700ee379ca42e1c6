package io.faultline.planning.workshop.analysis;

import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.diagram.FailedPart;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The card and the failure that a page shows, which are simulated first.
///
/// @param design  the index of the selected design
/// @param failure the key of the selected failure, which can be any text; empty for the default
public record CardFocus(int design, String failure) {

    /// What a page shows before anything is selected.
    public static final CardFocus RECOMMENDED = new CardFocus(0, "");

    /// Returns the selected failure if a design has that part, and otherwise the most severe one that is required.
    public FailedPart shownFailure(List<DesignResult> designs) {
        Optional<FailedPart> chosen = Stream.of(FailedPart.values())
                .filter(part -> part.name().equals(failure))
                .filter(part -> designs.stream().anyMatch(part::existsIn))
                .findFirst();
        return chosen.or(() -> designs.stream().skip(design).findFirst().map(FailedPart::mostSevereRequired))
                .orElse(FailedPart.NONE);
    }
}
