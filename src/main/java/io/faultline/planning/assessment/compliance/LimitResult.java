package io.faultline.planning.assessment.compliance;

import io.faultline.advisor.Piece;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Told;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.advisor.facts.DesignLayout;
import io.faultline.advisor.facts.DesignTopic;
import io.faultline.advisor.facts.PoolLayout;
import io.faultline.advisor.facts.QuorumVotes;
import io.faultline.advisor.facts.Remedy;
import io.faultline.advisor.facts.ReplicaStatus;
import io.faultline.advisor.facts.RuleResult;
import io.faultline.planning.design.DesignValues;
import io.faultline.planning.result.compliance.ComplianceState;
import io.faultline.planning.result.verdict.Phrases;
import java.util.List;
import java.util.Optional;

/// What one rule says about a limit.
///
/// @param missing the name of the figure that an Unknown result lacks; may be empty
record LimitResult(RuleResult result, ComplianceState state, String missing, String detail) {

    /// Reads a result. It is Unknown if the rule has judged a value that the design only assumes.
    ///
    /// @param facts all that the rules were given
    static LimitResult of(RuleResult result, ComplianceSubject subject, List<DesignFact> facts) {
        DesignValues values = subject.design().values();
        if (result.outcome() == CheckOutcome.OPEN
                || result.outcome() == CheckOutcome.NOT_CHECKED
                || !result.condition().isEmpty()) {
            return new LimitResult(result, ComplianceState.UNKNOWN, missingFigure(result, values), result.text());
        }
        Optional<ScenarioField<?>> assumed = assumedFigure(result, subject, facts);
        if (assumed.isPresent()) {
            return lacking(result, assumed.get());
        }
        ComplianceState state =
                result.outcome() == CheckOutcome.FAILED ? ComplianceState.VIOLATES : ComplianceState.COMPLIES;
        return new LimitResult(result, state, "", result.text());
    }

    /// Returns the label of the first value that a result depends on and that is not stated, or else the subject of
    /// its question; may be empty.
    static String missingFigure(RuleResult result, DesignValues values) {
        return result.fields().stream()
                .filter(field -> !values.isStated(field))
                .map(ScenarioField::label)
                .findFirst()
                .orElseGet(() -> subjectOf(result));
    }

    private static String subjectOf(RuleResult result) {
        if (result.piece() != Piece.OTHER) {
            return Phrases.upperFirst(result.piece().title());
        }
        DesignTopic topic = result.firing().topic();
        return topic == DesignTopic.POLICY || topic == DesignTopic.OTHER ? "" : topic.title() + " details";
    }

    private static Optional<ScenarioField<?>> assumedFigure(
            RuleResult result, ComplianceSubject subject, List<DesignFact> facts) {
        boolean witnessUnknown = result.matched(QuorumVotes.class)
                .filter(votes -> votes.hasWitness() == Told.UNKNOWN)
                .isPresent();
        if (witnessUnknown && result.outcome() == CheckOutcome.FAILED && result.remedy() == Remedy.CONFIGURE_WITNESS) {
            return Optional.of(ScenarioField.WITNESS);
        }
        boolean poolExists = subject.existing()
                || facts.stream().anyMatch(fact -> fact instanceof DesignLayout layout && layout.existingPool());
        boolean judgesResiliency =
                result.outcome() != CheckOutcome.FAILED || result.remedy() == Remedy.CHANGE_RESILIENCY;
        boolean readsResiliency = result.matched(PoolLayout.class).isPresent()
                && !PolicyLimit.S2D_NODES.rules().contains(result.rule())
                && !(PolicyLimit.RESILIENCY_TYPE.rules().contains(result.rule())
                        && !subject.mixedResiliency().isEmpty());
        return poolExists
                        && readsResiliency
                        && judgesResiliency
                        && !subject.design().values().isStated(ScenarioField.RESILIENCY)
                ? Optional.of(ScenarioField.RESILIENCY)
                : Optional.empty();
    }

    /// Returns the result of a custom rule as Unknown if it has counted hosts that an existing cluster is only assumed
    /// to have.
    LimitResult forAssumedHosts(ComplianceSubject subject) {
        boolean countsHosts = result.firing().facts().stream()
                .anyMatch(fact ->
                        fact instanceof DesignLayout || fact instanceof QuorumVotes || fact instanceof PoolLayout);
        return subject.existing()
                        && countsHosts
                        && state != ComplianceState.UNKNOWN
                        && !subject.design().values().isStated(ScenarioField.HOSTS)
                ? lacking(result, ScenarioField.HOSTS)
                : this;
    }

    private static LimitResult lacking(RuleResult result, ScenarioField<?> field) {
        return new LimitResult(
                result,
                ComplianceState.UNKNOWN,
                field.label(),
                "The result depends on a value that is not specified: " + field.label() + ".");
    }

    /// Returns the result as Not applicable without a witness. The allowed types do not require one.
    LimitResult forWitnessType() {
        boolean none = result.matched(QuorumVotes.class)
                .filter(votes -> votes.witness().isEmpty())
                .isPresent();
        return none && state == ComplianceState.COMPLIES
                ? new LimitResult(
                        result, ComplianceState.NOT_APPLICABLE, "", "The limit allows types, but requires no witness.")
                : this;
    }

    /// Returns the result as Unknown if it is a shortage of capacity that counts VMs without a replica.
    LimitResult forPartialReplication(List<DesignFact> facts) {
        boolean partial =
                facts.stream().anyMatch(fact -> fact instanceof ReplicaStatus replicas && replicas.missing() > 0);
        return partial && state == ComplianceState.VIOLATES
                ? new LimitResult(
                        result,
                        ComplianceState.UNKNOWN,
                        "Group of the replicated VMs",
                        "Only some VMs are replicated, and this counts all of them. " + detail)
                : this;
    }
}
