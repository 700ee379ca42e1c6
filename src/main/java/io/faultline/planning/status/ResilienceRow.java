package io.faultline.planning.status;

import io.faultline.advisor.Sentence;
import io.faultline.advisor.Technology;
import io.faultline.planning.simulation.FailureForecast;
import java.util.List;
import java.util.Optional;

/// The verdict on one topic.
///
/// @param summary one sentence: the technology with its RPO and RTO, or what goes wrong
/// @param brief the outcome in a few words, such as `52 VMs stay off`; empty if the summary cannot be shortened
/// @param expected whether anyone requires it, or the cluster has a technology for it; otherwise a gap is no fault
/// @param technology what is in place for it
/// @param suggestion what would cover it, if nothing is in place
/// @param rules what the rules that decided it say, the most important first
/// @param forecast the worst of its simulated failures; empty while the row is only calculated
public record ResilienceRow(
        ResilienceTopic topic,
        ResilienceVerdict verdict,
        String summary,
        String brief,
        boolean expected,
        Optional<Technology> technology,
        Optional<Technology> suggestion,
        List<Sentence> rules,
        Optional<FailureForecast> forecast) {

    static ResilienceRow of(
            ResilienceTopic topic, ResilienceVerdict verdict, String summary, List<? extends Sentence> rules) {
        return new ResilienceRow(
                topic,
                verdict,
                summary,
                "",
                true,
                Optional.empty(),
                Optional.empty(),
                List.copyOf(rules),
                Optional.empty());
    }

    public String label() {
        return topic.label(verdict);
    }

    public boolean cites(String rule) {
        return rules.stream().anyMatch(sentence -> sentence.rule().equals(rule));
    }

    /// Returns the row with another verdict, unless its own is worse.
    ResilienceRow atBest(ResilienceVerdict other, String reason) {
        return other.compareTo(verdict) < 0
                ? this
                : new ResilienceRow(topic, other, reason, "", expected, technology, suggestion, rules, forecast);
    }

    ResilienceRow withTechnology(Technology inPlace) {
        return new ResilienceRow(
                topic, verdict, summary, brief, expected, Optional.of(inPlace), suggestion, rules, forecast);
    }

    ResilienceRow withSuggestion(Optional<Technology> missing, boolean required) {
        return new ResilienceRow(topic, verdict, summary, brief, required, technology, missing, rules, forecast);
    }

    ResilienceRow withRules(List<Sentence> others) {
        return new ResilienceRow(topic, verdict, summary, brief, expected, technology, suggestion, others, forecast);
    }

    ResilienceRow withForecast(FailureForecast worst) {
        return new ResilienceRow(
                topic, verdict, summary, brief, expected, technology, suggestion, rules, Optional.of(worst));
    }

    ResilienceRow withBrief(String outcome) {
        return new ResilienceRow(topic, verdict, summary, outcome, expected, technology, suggestion, rules, forecast);
    }
}
