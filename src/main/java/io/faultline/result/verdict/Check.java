package io.faultline.result.verdict;

import io.faultline.advisor.Piece;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Sentence;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.DesignTopic;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// What one rule or one simulation reported about a design.
///
/// @param piece  what the check is about
/// @param text   a statement; the question to ask for `OPEN`
/// @param rule   the ID of the rule; empty if a simulation decided or no rule reported
/// @param inputs the values that the rule compared, each with its label
/// @param source a link, or the name of an internal document; may be empty
/// @param condition the limit under which a passed check holds, as a clause; empty if there is none
/// @param fields the scenario values that the result depends on, whether or not they are stated
public record Check(
        CheckOutcome result,
        DesignTopic topic,
        Piece piece,
        String text,
        String rule,
        List<String> inputs,
        String source,
        String condition,
        List<ScenarioField<?>> fields)
        implements Sentence {

    public Check(
            CheckOutcome result,
            DesignTopic topic,
            Piece piece,
            String text,
            String rule,
            List<String> inputs,
            String source) {
        this(result, topic, piece, text, rule, inputs, source, "", List.of());
    }

    /// Returns whether the check passed only under a limit on a missing figure.
    public boolean isLimit() {
        return !condition.isEmpty();
    }

    /// Returns the result of a simulation, or the statement that no rule reported.
    public static Check withoutRule(CheckOutcome result, DesignTopic topic, String text) {
        return new Check(result, topic, Piece.OTHER, text, "", List.of(), "");
    }

    public static Check reported(CheckOutcome result, DesignTopic topic, Piece piece, String text, Sentence sentence) {
        return new Check(result, topic, piece, text, sentence.rule(), sentence.inputs(), sentence.source());
    }

    /// Returns the checks with an outcome, without those that repeat an earlier text.
    public static List<Check> select(Stream<Check> checks, CheckOutcome outcome) {
        Set<String> seen = new HashSet<>();
        return checks.filter(check -> check.result == outcome && seen.add(check.text))
                .toList();
    }

    public Check withText(String other) {
        return new Check(result, topic, piece, other, rule, inputs, source, condition, fields);
    }

    public static List<Check> firstOfEachRule(Stream<Check> checks) {
        Set<String> rules = new HashSet<>();
        return checks.filter(check -> rules.add(check.rule)).toList();
    }
}
