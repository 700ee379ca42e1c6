package io.faultline.advisor.lint;

import io.faultline.advisor.Advice;
import io.faultline.advisor.Advisor;
import io.faultline.advisor.Line;
import io.faultline.advisor.Need;
import io.faultline.advisor.Option;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.drools.Conclusion;
import io.faultline.advisor.drools.DesignChoice;
import io.faultline.advisor.drools.FactText;
import io.faultline.advisor.drools.RuleBase;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.advisor.format.ScenarioText;
import io.faultline.advisor.library.RuleFile;
import io.faultline.advisor.library.RuleFinding;
import io.faultline.advisor.library.RuleSuite;
import io.faultline.source.Problem;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Rules over a [ScenarioSpace]: which never speak, which leave a gap, and which contradict each other.
public final class RuleSpace {

    private static final int SCENARIOS = 4_000;

    private final Advisor advisor;
    private final Set<String> spoke = new TreeSet<>();
    private final Map<String, RuleFinding> found = new TreeMap<>();

    private RuleSpace(Advisor advisor) {
        this.advisor = advisor;
    }

    static List<RuleFinding> check(Advisor advisor) {
        return check(advisor, SCENARIOS);
    }

    public static List<RuleFinding> check(Advisor advisor, int count) {
        RuleSpace space = new RuleSpace(advisor);
        ScenarioSpace scenarios = new ScenarioSpace(1);
        for (int i = 0; i < count; i++) {
            space.look(scenarios.next());
        }
        space.idle();
        return List.copyOf(space.found.values());
    }

    private void look(Scenario scenario) {
        Advice advice = advisor.review(scenario);
        advice.sentences().forEach(one -> spoke.add(one.rule()));
        List<Need> wanted = scenario.wanted();
        for (Need need : wanted) {
            for (Option option : advice.options()) {
                if (option.cell(need).isEmpty()) {
                    silent(scenario, option.technology().displayName() + " for " + need.key());
                }
                contradictory(option, need);
            }
        }
    }

    private void silent(Scenario scenario, String what) {
        found.computeIfAbsent(
                "R051" + what,
                _ -> new RuleFinding(
                        "R051",
                        Problem.at(
                                        "rules",
                                        0,
                                        "",
                                        "No rule covers " + what + " in this scenario:\n" + ScenarioText.of(scenario))
                                .maybe(
                                        "Add a rule for this case, or check whether an existing rule depends on an optional value.")));
    }

    /// Two rules that say the opposite of one technology and one need.
    private void contradictory(Option option, Need need) {
        List<Line> lines = option.cell(need);
        for (Line one : lines) {
            for (Line other : lines) {
                if (one.kind() == Line.Kind.NOT_ITS_JOB && other.kind().compareTo(Line.Kind.HELPS) <= 0) {
                    String pair = other.rule() + " and " + one.rule();
                    found.computeIfAbsent(
                            "R052" + pair,
                            key -> new RuleFinding(
                                    "R052",
                                    Problem.at(
                                                    "rules",
                                                    0,
                                                    pair,
                                                    pair + " contradict each other about "
                                                            + option.technology()
                                                                    .displayName() + " for " + need.key() + ".")
                                            .maybe("Add a condition so that only one of them applies.")));
                }
            }
        }
    }

    /// A rule about a running fabric or a finished design speaks in its own suite, or nowhere. The scenarios are drawn
    /// for the shipped rules and limits, so they may miss a rule of another library that does report in its suite.
    private void idle() {
        RuleBase base = advisor.compiled();
        for (RuleFile file : advisor.library().rules()) {
            if (spoke.contains(file.id())) {
                continue;
            }
            RuleSuite suite = file.cases();
            boolean aboutFabric = suite.cases().stream()
                    .filter(one -> one.scenario().isEmpty()
                            && (one.facts().stream().allMatch(FactText::isOfFabric)
                                    || one.facts().stream()
                                            .anyMatch(fact ->
                                                    fact instanceof DesignChoice || fact instanceof DesignFact)))
                    .flatMap(one -> base.judge(one.facts(), Set.of()).conclusions().stream())
                    .map(Conclusion::rule)
                    .anyMatch(file.id()::equals);
            if (!aboutFabric) {
                boolean drawnForRule = base.limits().hasShippedValues()
                        && !advisor.library().customRules().containsKey(file.id());
                boolean warning = !drawnForRule && suite.failures(base).isEmpty();
                Problem problem = warning
                        ? Problem.at(
                                        file.path(),
                                        0,
                                        file.id(),
                                        file.id() + " fires in its test suite, but not in any generated scenario.")
                                .maybe(
                                        "Check whether its conditions are rare or its limit is outside the range of the generated scenarios.")
                        : Problem.at(file.path(), 0, file.id(), file.id() + " does not fire in any generated scenario.")
                                .maybe("Check whether two of its conditions exclude each other.");
                found.put("R050" + file.id(), new RuleFinding("R050", problem, warning));
            }
        }
    }
}
