package io.faultline.advisor;

import io.faultline.advisor.drools.Conclusion;
import io.faultline.advisor.drools.DesignChoice;
import io.faultline.advisor.drools.Fact;
import io.faultline.advisor.drools.Judgement;
import io.faultline.advisor.drools.RuleBase;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.advisor.facts.RuleResult;
import io.faultline.advisor.library.RuleFile;
import io.faultline.advisor.library.RuleLibrary;
import io.faultline.fabric.HostId;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Judges scenarios and running fabrics by a library of rules. The rules are loaded or compiled
/// once: whoever has a thread to spare calls [#warm] before the first scenario comes. Safe for many threads.
public final class Advisor {

    private static final Comparator<Finding> WORST_FIRST = Comparator.comparing(Finding::about)
            .thenComparing(Finding::weight)
            .thenComparing(Finding::rule)
            .thenComparing(Finding::text);

    private final RuleLibrary library;

    private final Set<String> customScenarioRules;
    private final Set<String> superseded;
    private final Map<String, Set<String>> namesByRule = new ConcurrentHashMap<>();
    private final Object compiling = new Object();
    private volatile @Nullable RuleBase base;

    private Advisor(RuleLibrary library) {
        this.library = library;
        superseded = library.rules().stream()
                .filter(rule -> rule.supersededBy().isPresent())
                .map(RuleFile::id)
                .collect(Collectors.toCollection(TreeSet::new));

        customScenarioRules = library.customRules().values().stream()
                .filter(rule -> !rule.isDesignRule() && !superseded.contains(rule.id()))
                .map(RuleFile::id)
                .collect(Collectors.toUnmodifiableSet());
    }

    public static Advisor of(RuleLibrary library) {
        return new Advisor(library);
    }

    /// The advisor by the rules that come with the program: one for all, so that they are compiled once.
    public static Advisor shipped() {
        return Shipped.ADVISOR;
    }

    private static final class Shipped {
        private static final Advisor ADVISOR = of(RuleLibrary.shipped());
    }

    /// Compiles the rules now, if they are not yet; returns this.
    ///
    /// @throws io.faultline.source.ProblemException with file and line of each rule that does not compile
    public Advisor warm() {
        compiled();
        return this;
    }

    /// Returns whether design rules decide the subject of a rule, so that an assessment ignores it.
    public boolean isSuperseded(String rule) {
        return superseded.contains(rule);
    }

    /// Returns the IDs of the only scenario rules that can block or question a design: those of a custom folder.
    public Set<String> customScenarioRules() {
        return customScenarioRules;
    }

    /// Runs the design rules of the library, and with its limits the shipped ones that it inherits.
    public List<RuleResult> check(Collection<DesignFact> facts, List<String> off) {
        List<RuleResult> results =
                new ArrayList<>(checkShipped(library.inheritedRules().keySet(), facts, off));
        results.addAll(compiled().check(facts, library.disabled(off)));
        return results;
    }

    /// Runs the shipped design rules that the library replaces, to find out which of their checks apply.
    public List<RuleResult> expectedChecks(Collection<DesignFact> facts, List<String> off) {
        return checkShipped(library.expectedRules().keySet(), facts, off);
    }

    private List<RuleResult> checkShipped(Set<String> ids, Collection<DesignFact> facts, List<String> off) {
        return ids.isEmpty() ? List.of() : shippedRules(ids).check(facts, library.disabled(off));
    }

    private RuleBase shippedRules(Set<String> ids) {
        return shipped().compiled().withLimits(library.limits()).only(ids);
    }

    public Advice review(Scenario scenario) {
        Scenario whole = Workloads.together(scenario);
        Judgement judgement = compiled().judge(whole);
        List<Finding> findings = new ArrayList<>();
        List<Crossing> crossings = new ArrayList<>();
        sort(judgement, findings, crossings);
        List<Option> all = Ranking.of(whole, judgement.conclusions());
        List<Option> options =
                all.stream().filter(one -> one.technology().isFounding()).toList();
        return new Advice(
                scenario,
                options,
                all.stream().filter(Advisor::isFurther).toList(),
                Design.of(whole.wanted(), options),
                whole.wanted().contains(Need.NO_EXTERNAL_SAN) ? PoolSize.of(whole.have(), library.limits()) : List.of(),
                findings,
                crossings,
                silenced(scenario, judgement),
                library.revision(),
                library.replacements());
    }

    /// Runs the scenario rules on a finished design.
    ///
    /// @param built      the design's values as a scenario, with one kind of workload
    /// @param selections the technologies that the design uses for that workload
    public DesignReview reviewDesign(Scenario built, List<DesignReview.Selection> selections) {
        List<Fact> facts = compiled().facts(built);
        selections.forEach(one ->
                facts.add(new DesignChoice(one.need(), one.technology(), one.kind(), one.applicationReplicated())));
        Set<String> off = Set.copyOf(built.off());
        List<Conclusion> conclusions =
                compiled().ignoring(superseded).judge(facts, off).conclusions();
        List<Finding> findings = new ArrayList<>();
        List<DesignReview.Correction> corrections = new ArrayList<>();
        for (Conclusion conclusion : conclusions) {
            if (conclusion instanceof Conclusion.Found(Finding finding)) {
                findings.add(finding);
            } else if (conclusion instanceof Conclusion.Corrects(DesignReview.Correction correction)) {
                corrections.add(correction);
            }
        }
        return new DesignReview(Ranking.of(built, conclusions), findings, corrections);
    }

    private static boolean isFurther(Option option) {
        return !option.technology().isFounding() && option.fit() != Option.Fit.NOT_ITS_JOB;
    }

    /// What the rules find about some hosts of a running fabric, their clusters and all replication, the worst first.
    public List<Finding> findings(FabricState state, SimTime now, Predicate<HostId> hosts) {
        List<Finding> findings = new ArrayList<>();
        sort(compiled().judge(state, now, hosts), findings, new ArrayList<>());
        return findings;
    }

    public RuleLibrary library() {
        return library;
    }

    private static void sort(Judgement judgement, List<Finding> findings, List<Crossing> crossings) {
        for (Conclusion one : judgement.conclusions()) {
            switch (one) {
                case Conclusion.Found(Finding finding) -> findings.add(finding);
                case Conclusion.Crosses(Processor from, Processor to, Finding finding) ->
                    crossings.add(new Crossing(from, to, finding));
                default -> {}
            }
        }
        findings.sort(WORST_FIRST);
    }

    private List<Silenced> silenced(Scenario scenario, Judgement judgement) {
        return scenario.off().stream()
                .map(id -> new Silenced(
                        id,
                        library.card(id).map(RuleCard::title).orElse(""),
                        judgement.muted().contains(id)))
                .toList();
    }

    public RuleBase compiled() {
        RuleBase ready = base;
        if (ready != null) {
            return ready;
        }
        synchronized (compiling) {
            RuleBase again = base;
            if (again == null) {
                again = library.compile();
                base = again;
            }
            return again;
        }
    }

    /// Returns whether the conditions or messages of a design rule name a figure.
    public boolean reads(String rule, String figure) {
        return namesByRule.computeIfAbsent(rule, library::namesIn).contains(figure);
    }
}
