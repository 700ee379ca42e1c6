package io.faultline.planning.assessment.check;

import io.faultline.advisor.Piece;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.advisor.facts.DesignTopic;
import io.faultline.advisor.facts.Remedy;
import io.faultline.advisor.facts.RuleResult;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.ReasonKind;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A check with the changes that would resolve it. Both are produced on demand, since most designs are discarded.
public final class RemediableCheck {

    private final CheckOutcome outcome;
    private final DesignTopic topic;
    private final Piece piece;
    private final Remedy remedy;
    private final Supplier<Check> writer;
    private final Supplier<List<Change>> finder;
    private final Optional<RuleResult> source;
    private @Nullable Check check;
    private @Nullable List<Change> remedies;

    /// Wraps the result of a design rule.
    ///
    /// @param compared selects the figures that the rule reads, by name
    /// @param finder   returns alternatives, the preferred one first; called at most once, as it may search
    public RemediableCheck(RuleResult result, Predicate<String> compared, Supplier<List<Change>> finder) {
        source = Optional.of(result);
        outcome = result.outcome();
        topic = result.firing().topic();
        piece = result.piece();
        remedy = result.remedy();
        writer = () -> new Check(
                outcome,
                topic,
                piece,
                ReasonKind.RULE,
                Optional.empty(),
                result.message(),
                result.shortText(),
                result.rule(),
                result.inputs(compared),
                result.source(),
                result.conditionText(),
                result.fields(),
                "");
        this.finder = finder;
    }

    RemediableCheck(Check check, Supplier<List<Change>> finder) {
        source = Optional.empty();
        outcome = check.result();
        topic = check.topic();
        piece = check.piece();
        remedy = Remedy.NONE;
        writer = () -> check;
        this.finder = finder;
    }

    public Check check() {
        if (check == null) {
            check = writer.get();
        }
        return check;
    }

    /// Returns the result of the design rule; empty for any other check.
    public Optional<RuleResult> source() {
        return source;
    }

    /// Returns the fact of a type that the design rule matched.
    <T extends DesignFact> Optional<T> matched(Class<T> type) {
        return source.flatMap(result -> result.matched(type));
    }

    public CheckOutcome outcome() {
        return outcome;
    }

    public DesignTopic topic() {
        return topic;
    }

    public Piece piece() {
        return piece;
    }

    public Remedy remedy() {
        return remedy;
    }

    public boolean is(CheckOutcome other) {
        return outcome == other;
    }

    /// Returns whether it keeps a requirement from being met.
    public boolean isUnresolved() {
        return is(CheckOutcome.OPEN) || is(CheckOutcome.FAILED);
    }

    /// Returns whether one of some other checks already fails or asks about the same thing to buy or configure.
    public boolean repeats(List<RemediableCheck> others) {
        return isUnresolved()
                && piece != Piece.OTHER
                && others.stream().anyMatch(other -> other.piece == piece && other.outcome.compareTo(outcome) >= 0);
    }

    public List<Change> remedies() {
        if (remedies == null) {
            remedies = isUnresolved() || is(CheckOutcome.WARNING)
                    ? finder.get().stream()
                            .map(change -> change.withCauses(Stream.concat(Stream.of(check()), change.causes().stream())
                                    .toList()))
                            .toList()
                    : List.of();
        }
        return remedies;
    }
}
