package io.faultline.planning.assessment.check;

import io.faultline.advisor.Told;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.DesignTopic;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.ChangeKind;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.RecoveryEstimate;
import io.faultline.planning.result.verdict.VerdictState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The checks on one requirement of one design.
///
/// @param designChecks what the design rules report
/// @param reported what the scenario rules report, once they have run
public record RequirementResult(
        Requirement requirement,
        RecoveryEstimate estimate,
        List<RemediableCheck> designChecks,
        List<RemediableCheck> reported) {

    public RequirementResult(Requirement requirement, RecoveryEstimate estimate, List<RemediableCheck> designChecks) {
        this(requirement, estimate, designChecks, new ArrayList<>());
    }

    /// Adds what the scenario rules report, except a prerequisite about which a design rule already fails or asks.
    void addReported(List<RemediableCheck> checks) {
        checks.stream().filter(check -> !check.repeats(designChecks)).forEach(reported::add);
    }

    public boolean missesTarget() {
        return designChecks.stream()
                .anyMatch(check -> check.is(CheckOutcome.FAILED)
                        && (check.topic() == DesignTopic.RPO || check.topic() == DesignTopic.RTO));
    }

    public Stream<RemediableCheck> all() {
        return Stream.concat(designChecks.stream(), reported.stream());
    }

    public List<Check> checks(CheckOutcome outcome) {
        return Check.select(all().filter(check -> check.is(outcome)).map(RemediableCheck::check), outcome);
    }

    /// Returns why the technology was rejected: every failed check, the one that is hardest to resolve first.
    public List<Check> obstacles() {
        return all().filter(check -> check.is(CheckOutcome.FAILED))
                .sorted(Comparator.comparingInt(this::hardness).reversed())
                .map(failed -> {
                    String purchase = failed.remedies().stream()
                            .limit(1)
                            .filter(change -> !change.piece().isFree() || change.kind() == ChangeKind.SECOND_INSTANCE)
                            .map(Change::text)
                            .collect(Collectors.joining());
                    return failed.check().against(requirement.technology(), purchase);
                })
                .toList();
    }

    /// Returns the obstacle that decided, in the words of its rule: one that no permitted change resolves. That the
    /// sites are not joined yet counts last, because it is true of every new stretch cluster.
    public Optional<Check> decidingObstacle(Predicate<Change> permitted) {
        return all().filter(check -> check.is(CheckOutcome.FAILED))
                .max(Comparator.comparing((RemediableCheck check) ->
                                hardness(check) > 0 && check.remedies().stream().noneMatch(permitted))
                        .thenComparing(check ->
                                check.remedies().stream().noneMatch(change -> change.kind() == ChangeKind.JOIN_SITES))
                        .thenComparingInt(this::hardness))
                .map(RemediableCheck::check);
    }

    /// Returns how far the technology is from meeting the requirement: the cost class of its hardest obstacle. A target
    /// that is missed by less than its own length counts as nearest.
    public int distance() {
        boolean near = requirement.demand().rpo().holds(rpo -> estimate.rpo().compareTo(rpo.plus(rpo)) <= 0) != Told.NO
                && requirement.demand().rto().holds(rto -> estimate.rto().compareTo(rto.plus(rto)) <= 0) != Told.NO;
        return all().filter(check -> check.is(CheckOutcome.FAILED))
                .mapToInt(check -> near && (check.topic() == DesignTopic.RPO || check.topic() == DesignTopic.RTO)
                        ? 0
                        : hardness(check))
                .max()
                .orElse(0);
    }

    private int hardness(RemediableCheck failed) {
        int withoutRemedy = designChecks.contains(failed) ? Integer.MAX_VALUE : 0;
        return failed.remedies().isEmpty()
                ? withoutRemedy
                : failed.remedies().getFirst().piece().cost();
    }

    /// Returns the state with the design's changes taken as made, so never `MET_IF`.
    public VerdictState state() {
        CheckOutcome worst = CheckOutcome.PASSED;
        for (List<RemediableCheck> checks : List.of(designChecks, reported)) {
            for (RemediableCheck check : checks) {
                worst = check.outcome().compareTo(worst) > 0 ? check.outcome() : worst;
            }
        }
        return VerdictState.of(worst);
    }
}
