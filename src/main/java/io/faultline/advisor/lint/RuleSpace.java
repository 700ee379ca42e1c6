package io.faultline.advisor.lint;

import io.faultline.advisor.Advice;
import io.faultline.advisor.Advisor;
import io.faultline.advisor.Finding.About;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Line;
import io.faultline.advisor.Need;
import io.faultline.advisor.Option;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Told;
import io.faultline.advisor.drools.Conclusion;
import io.faultline.advisor.drools.DesignChoice;
import io.faultline.advisor.drools.FactModel;
import io.faultline.advisor.drools.FactText;
import io.faultline.advisor.drools.RuleBase;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.advisor.format.ScenarioText;
import io.faultline.advisor.library.RuleFile;
import io.faultline.advisor.library.RuleFinding;
import io.faultline.advisor.library.RuleLibrary;
import io.faultline.advisor.library.RuleSuite;
import io.faultline.source.Problem;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Rules over a [ScenarioSpace]: which never speak, which leave a gap, and which contradict each other.
public final class RuleSpace {

    private static final int SCENARIOS = 4_000;

    private final Advisor advisor;
    private final FactModel model;
    private final Set<Need> unknownNeeds = EnumSet.noneOf(Need.class);
    private final Set<String> spoke = new TreeSet<>();
    private final Map<String, RuleFinding> found = new TreeMap<>();

    private RuleSpace(Advisor advisor) {
        this.advisor = advisor;
        model = advisor.compiled().oldestModel();
        for (Need need : Need.values()) {
            if (!model.knows(need) || isNewToUndeclaredLibrary(need)) {
                unknownNeeds.add(need);
            }
        }
    }

    /// The suites of a small folder may pass with model 2 although it was written for model 1.
    private boolean isNewToUndeclaredLibrary(Need need) {
        RuleLibrary library = advisor.library();
        return !FactModel.V1.knows(need)
                && library.declaredModels().isEmpty()
                && library.rules().stream().noneMatch(file -> file.rule().contains(need.name()));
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
                    silent(
                            scenario,
                            option.technology().displayName() + " for " + need.key(),
                            unknownNeeds.contains(need));
                }
                contradictory(option, need);
            }
        }
        verdict(advice, About.PROCESSORS, wanted.contains(Need.PLANNED_HOST_MAINTENANCE));
        verdict(advice, About.QUORUM, wanted.contains(Need.UNPLANNED_HOST_FAILURE));
        verdict(
                advice,
                About.TIMES,
                wanted.contains(Need.UNPLANNED_HOST_FAILURE) || wanted.contains(Need.SITE_DISASTER));
    }

    private void verdict(Advice advice, About about, boolean asked) {
        if (asked && advice.findings(about).isEmpty()) {
            silent(advice.scenario(), "the topic '" + about.name().toLowerCase(Locale.ROOT) + "'", false);
        }
    }

    /// A gap is a warning if it occurs only with a need or a CPU generation that is newer than the library.
    private void silent(Scenario scenario, String what, boolean newNeed) {
        boolean warning = newNeed || hasNewProcessor(scenario.have());
        RuleFinding earlier = found.get("R051" + what);
        if (earlier != null && (warning || !earlier.warning())) {
            return;
        }
        Problem problem = warning
                ? Problem.at(
                                "rules",
                                0,
                                "",
                                "No rule covers " + what
                                        + (newNeed ? ": the requirement" : " with a CPU generation that")
                                        + " is newer than this rule library.")
                        .maybe("Copy the built-in rules that cover it into the folder.")
                : Problem.at(
                                "rules",
                                0,
                                "",
                                "No rule covers " + what + " in this scenario:\n" + ScenarioText.of(scenario))
                        .maybe(
                                "Add a rule for this case, or check whether an existing rule depends on an optional value.");
        found.put("R051" + what, new RuleFinding("R051", problem, warning));
    }

    private boolean hasNewProcessor(Holdings have) {
        return !have.processors().or(List.of()).stream().allMatch(model::knows)
                || have.means().newHosts().holds(model::knows) == Told.NO;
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
    /// for the current model
    /// and the shipped limits, so they may miss a rule of another library that does report in its suite.
    private void idle() {
        RuleBase base = advisor.compiled();
        boolean drawnForLibrary =
                model.compareTo(FactModel.V3) >= 0 && base.limits().hasShippedValues();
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
                boolean warning = !drawnForLibrary && suite.failures(base).isEmpty();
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
