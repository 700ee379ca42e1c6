package io.faultline.planning.result;

import io.faultline.advisor.Technology;
import io.faultline.planning.result.failure.FailureResult;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;

/// The designs of an assessment as the screens show them.
///
/// @param designs the recommendation first; empty while there are no requirements
public record AssessmentSummary(List<DesignResult> designs) {

    public static AssessmentSummary of(List<DesignResult> designs) {
        return of(designs, _ -> List.of());
    }

    /// Summarizes the designs for an inventory.
    ///
    /// @param sweeps returns the simulated single failures of the design at an index
    public static AssessmentSummary of(List<DesignResult> designs, IntFunction<List<FailureResult>> sweeps) {
        List<DesignResult> summaries = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (int index = 0; index < designs.size(); index++) {
            DesignResult design = designs.get(index);
            String label = label(design);
            String name = names.add(label) ? label : label + ", option " + (index + 1);
            summaries.add(design.withSweep(sweeps.apply(index)).withName(name));
        }
        return new AssessmentSummary(List.copyOf(summaries));
    }

    /// Returns whether the first design can meet a requirement, and no other design fails fewer of them.
    public boolean hasRecommendation() {
        return hasRequirements() && new RecommendationText(designs).isRecommended();
    }

    /// Returns whether a design is the recommendation, which follows an architecture that the scenario names.
    public boolean isRecommended(int index) {
        if (index == 0) {
            return !isArchitectureNamed() && hasRecommendation();
        }
        return ArchitectureChoice.Role.RECOMMENDED.isOf(designs.get(index))
                && new RecommendationText(designs.subList(index, designs.size())).isRecommended()
                && designs.get(index).failed().size()
                        <= designs.getFirst().failed().size();
    }

    /// Returns the answer and its reason.
    public String headline() {
        return hasRequirements()
                ? new RecommendationText(designs).headline()
                : "Select a requirement to get a recommendation.";
    }

    /// Returns the name of a design as the title of its record. A design outside the shortlist has no architecture
    /// in its name, so its technologies follow.
    public String recordTitle(int index) {
        DesignResult design = designs.get(index);
        return design.name() + (design.choice().isPresent() ? "" : ": " + design.title());
    }

    public boolean hasRequirements() {
        return !designs.isEmpty() && !designs.getFirst().byWorkload().isEmpty();
    }

    /// Moving storage works on any hosts, so it would mislead to name that design after them.
    private static String label(DesignResult design) {
        return onlyMovesStorage(design) ? Technology.STORAGE_LIVE_MIGRATION.displayName() : design.label();
    }

    static boolean onlyMovesStorage(DesignResult design) {
        return design.choice().filter(choice -> choice.qualifier().isEmpty()).isPresent()
                && design.design().technologies().equals(Set.of(Technology.STORAGE_LIVE_MIGRATION));
    }

    /// Returns whether the user named the architecture of the first design, so that it is no recommendation.
    public boolean isArchitectureNamed() {
        return designs().stream()
                .limit(1)
                .flatMap(design -> design.choice().stream())
                .anyMatch(ArchitectureChoice::isNamed);
    }
}
