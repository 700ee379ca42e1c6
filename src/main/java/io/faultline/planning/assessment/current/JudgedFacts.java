package io.faultline.planning.assessment.current;

import io.faultline.advisor.Scenario;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.CpuCapacity;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.advisor.facts.MemoryCapacity;
import io.faultline.advisor.facts.RuleResult;
import io.faultline.planning.assessment.check.CheckContext;
import io.faultline.planning.assessment.check.DesignRuleRunner;
import io.faultline.planning.assessment.figures.DesignFigures;
import io.faultline.planning.design.Architecture;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.current.SizingFigure;
import io.faultline.planning.result.current.SizingFigure.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The facts of a design, with what the design rules report about them even if no requirement depends on it.
record JudgedFacts(InfrastructureDesign design, List<DesignFact> facts, List<RuleResult> results) {

    /// Judges a design with memory and processors for N+1, whichever failures its requirements ask for.
    static JudgedFacts withOneHostDown(DesignRuleRunner rules, InfrastructureDesign design) {
        var context = new CheckContext(design, rules.limits());
        List<DesignFact> facts = new ArrayList<>(DesignFigures.of(context).facts());
        facts.removeIf(fact -> fact instanceof MemoryCapacity || fact instanceof CpuCapacity);
        facts.add(DesignFigures.memoryWithOneHostDown(context));
        facts.add(DesignFigures.cpuWithOneHostDown(context));
        return new JudgedFacts(
                design, facts, rules.check(facts, design.scenario().off()));
    }

    /// Builds a design without any required change, and judges it.
    static JudgedFacts of(DesignRuleRunner rules, Scenario scenario, Architecture architecture) {
        var design = InfrastructureDesign.build(scenario.have(), scenario, architecture, rules.limits());
        List<DesignFact> facts =
                DesignFigures.of(new CheckContext(design, rules.limits())).facts();
        return new JudgedFacts(design, facts, rules.check(facts, scenario.off()));
    }

    <T extends DesignFact> Optional<T> find(Class<T> type) {
        return facts.stream().filter(type::isInstance).map(type::cast).findFirst();
    }

    /// Returns the failed checks that read a fact, in the order of their rules.
    Stream<RuleResult> failures(DesignFact fact) {
        return results.stream()
                .filter(result -> result.outcome() == CheckOutcome.FAILED
                        && result.firing().facts().contains(fact));
    }

    /// Returns a figure that is weak if a rule fails its fact.
    SizingFigure figure(Kind topic, DesignFact fact, String value, String detail) {
        return figure(topic, value, detail, failures(fact).findFirst());
    }

    /// Returns a figure whose detail is the message of the failed check, if there is one.
    static SizingFigure figure(Kind topic, String value, String detail, Optional<RuleResult> failure) {
        return new SizingFigure(
                topic,
                Optional.of(value),
                failure.map(RuleResult::text).orElse(detail),
                failure.map(RuleResult::rule).orElse(""),
                failure.isPresent());
    }
}
