package io.faultline.planning.result.comparison;

import io.faultline.advisor.Need;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.RequirementSummary;
import io.faultline.planning.result.diagram.FailedPart;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.planning.result.verdict.VerdictText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What one row compares.
public sealed interface ComparisonRow {
    String title();

    /// Returns what the pictures show while the row is selected; empty if it cannot be selected.
    Optional<FailedPart> failure();

    /// A requirement of all VMs, or of the groups that have the same target and the same kind of result.
    ///
    /// @param workloads the names of those groups
    /// @param forAll whether these are all groups of the scenario
    /// @param target such as `RPO 15 min, RTO 4 h`
    record Requirement(Need need, List<String> workloads, boolean forAll, String target) implements ComparisonRow {
        @Override
        public String title() {
            return ScenarioTerms.title(need) + (forAll ? "" : ": " + String.join(", ", workloads));
        }

        @Override
        public Optional<FailedPart> failure() {
            return Optional.of(FailedPart.of(need));
        }

        /// Returns a design's result for these groups; empty if it has none of them.
        public Optional<RequirementSummary> resultOf(DesignResult design) {
            return RequirementSummary.of(design, need, workloads::contains);
        }
    }

    /// A failure for which no target is set.
    record Failure(FailedPart part) implements ComparisonRow {
        @Override
        public String title() {
            return part.title() + " failure";
        }

        @Override
        public Optional<FailedPart> failure() {
            return Optional.of(part);
        }
    }

    /// What every design is compared by, whatever is required of it.
    enum Topic implements ComparisonRow {
        PROCESSORS("CPU compatibility"),
        QUORUM("Quorum"),
        POLICY("Policy"),
        PURCHASES("To buy"),
        COST("Cost");

        private final String title;

        Topic(String title) {
            this.title = title;
        }

        @Override
        public String title() {
            return title;
        }

        @Override
        public Optional<FailedPart> failure() {
            return Optional.empty();
        }
    }

    /// Returns the rows for some designs of one scenario: the requirements, the added failures, and the topics.
    ///
    /// @param failures get a row unless a requirement shows them already
    static List<ComparisonRow> of(List<DesignResult> designs, Set<FailedPart> failures) {
        List<ComparisonRow> rows = new ArrayList<>(requirements(designs));
        for (FailedPart part : addableFailures(designs)) {
            if (failures.contains(part)) {
                rows.add(new Failure(part));
            }
        }
        boolean hasPolicy =
                designs.stream().anyMatch(design -> !design.compliance().rows().isEmpty());
        Stream.of(Topic.values())
                .filter(topic -> topic != Topic.POLICY || hasPolicy)
                .forEach(rows::add);
        return List.copyOf(rows);
    }

    /// Returns the failures that some design can have, and that no requirement shows.
    static List<FailedPart> addableFailures(List<DesignResult> designs) {
        List<FailedPart> required = designs.getFirst().requirements().stream()
                .map(verdict -> FailedPart.of(verdict.need()))
                .toList();
        return Stream.of(FailedPart.values())
                .filter(part -> part != FailedPart.NONE && !required.contains(part))
                .filter(part -> designs.stream().anyMatch(part::existsIn))
                .toList();
    }

    /// Returns the rows of the requirements. Groups share a row only if no column would have to give them two verdicts
    /// or two technologies.
    static List<Requirement> requirements(List<DesignResult> designs) {
        Map<List<?>, List<RequirementVerdict>> alike = designs.getFirst().requirements().stream()
                .sorted(Comparator.comparing(RequirementVerdict::need))
                .collect(Collectors.groupingBy(
                        verdict -> List.of(verdict.need(), VerdictText.target(verdict), outcomes(verdict, designs)),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return alike.values().stream()
                .map(verdicts -> new Requirement(
                        verdicts.getFirst().need(),
                        verdicts.stream().map(RequirementVerdict::workload).toList(),
                        verdicts.size() == designs.getFirst().groupCount(),
                        VerdictText.target(verdicts.getFirst())))
                .toList();
    }

    private static List<?> outcomes(RequirementVerdict verdict, List<DesignResult> designs) {
        return designs.stream()
                .flatMap(design -> design.requirements().stream())
                .filter(other ->
                        other.need() == verdict.need() && other.workload().equals(verdict.workload()))
                .map(other -> List.of(other.finalState(), other.technology()))
                .toList();
    }
}
