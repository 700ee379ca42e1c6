package io.faultline.planning.result.verdict;

import io.faultline.advisor.Piece;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Sentence;
import io.faultline.advisor.Technology;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.DesignTopic;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// What one rule or one simulation reported about a design.
///
/// @param piece  what the check is about
/// @param technology the one that was tried and rejected, if the check says why a requirement is left uncovered
/// @param statement the finding; the question to ask for `OPEN`
/// @param shortText a few words for lists and cards; for `NOT_CHECKED`, the subject. Empty if the rule has none.
/// @param rule   the ID of the rule; empty if a simulation decided or no rule reported
/// @param inputs the values that the rule compared, each with its label
/// @param source a link, or the name of an internal document; may be empty
/// @param condition the limit under which a passed check holds, as a clause; empty if there is none
/// @param fields the scenario values that the result depends on, whether or not they are stated
/// @param remedy the purchase that would remove an obstacle; otherwise empty
public record Check(
        CheckOutcome result,
        DesignTopic topic,
        Piece piece,
        ReasonKind kind,
        Optional<Technology> technology,
        String statement,
        String shortText,
        String rule,
        List<String> inputs,
        String source,
        String condition,
        List<ScenarioField<?>> fields,
        String remedy)
        implements Sentence {

    /// Returns the message, after the technology or the skipped subject if there is one.
    @Override
    public String text() {
        String subject =
                technology.map(Technology::displayName).orElse(result == CheckOutcome.NOT_CHECKED ? shortText : "");
        return subject.isEmpty() ? message() : subject + ": " + message();
    }

    /// Returns the statement, followed by its remedy if it has one.
    public String message() {
        return statement + (remedy.isEmpty() ? "" : " It would require: " + remedy + ".");
    }

    /// Returns the text for a place that already names a technology.
    public String textAbout(Technology named) {
        return technology.equals(Optional.of(named)) ? message() : text();
    }

    /// Returns the short text, or the whole text if there is none.
    public String summary() {
        return shortText.isEmpty() ? text() : shortText;
    }

    /// Returns whether the check passed only under a limit on a missing figure.
    public boolean isLimit() {
        return !condition.isEmpty();
    }

    /// Returns the statement that no rule reported.
    public static Check withoutRule(CheckOutcome result, DesignTopic topic, String text) {
        return new Check(
                result,
                topic,
                Piece.OTHER,
                ReasonKind.NO_RULE,
                Optional.empty(),
                text,
                "",
                "",
                List.of(),
                "",
                "",
                List.of(),
                "");
    }

    public static Check reported(CheckOutcome result, DesignTopic topic, Piece piece, String text, Sentence by) {
        return new Check(
                result,
                topic,
                piece,
                ReasonKind.RULE,
                Optional.empty(),
                text,
                "",
                by.rule(),
                by.inputs(),
                by.source(),
                "",
                List.of(),
                "");
    }

    /// Returns the checks with an outcome, without those that repeat an earlier text.
    public static List<Check> select(Stream<Check> checks, CheckOutcome outcome) {
        Set<String> seen = new HashSet<>();
        return checks.filter(check -> check.result == outcome && seen.add(check.text()))
                .toList();
    }

    public Check withText(String text, String brief) {
        return new Check(
                result, topic, piece, kind, Optional.empty(), text, brief, rule, inputs, source, condition, fields, "");
    }

    public Check withKind(ReasonKind other) {
        return new Check(
                result,
                topic,
                piece,
                other,
                technology,
                statement,
                shortText,
                rule,
                inputs,
                source,
                condition,
                fields,
                remedy);
    }

    /// Returns the check as the reason against a technology.
    ///
    /// @param purchase what would resolve it; may be empty
    public Check against(Technology tried, String purchase) {
        return new Check(
                result,
                topic,
                piece,
                kind,
                Optional.of(tried),
                statement,
                shortText,
                rule,
                inputs,
                source,
                condition,
                fields,
                purchase);
    }

    public Check withoutInputs() {
        return new Check(
                result,
                topic,
                piece,
                kind,
                technology,
                statement,
                shortText,
                rule,
                List.of(),
                source,
                "",
                List.of(),
                remedy);
    }

    /// Returns whether it advises a witness on which no verdict depends. It is shown as a condition.
    public boolean advisesWitness() {
        return result == CheckOutcome.WARNING && piece == Piece.WITNESS;
    }

    public static List<Check> firstOfEachRule(Stream<Check> checks) {
        Set<String> rules = new HashSet<>();
        return checks.filter(check -> rules.add(check.rule)).toList();
    }
}
