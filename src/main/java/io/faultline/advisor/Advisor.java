package io.faultline.advisor;

import io.faultline.advisor.drools.Conclusion;
import io.faultline.advisor.drools.DesignChoice;
import io.faultline.advisor.drools.Fact;
import io.faultline.advisor.drools.Judgement;
import io.faultline.advisor.drools.RuleBase;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.advisor.facts.RuleResult;
import io.faultline.advisor.library.RuleCompiler;
import io.faultline.advisor.library.RuleFile;
import io.faultline.advisor.library.RuleLibrary;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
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
    private final boolean hasDesignRules;
    private final Set<String> superseded;
    private final Object compiling = new Object();
    private volatile @Nullable RuleBase base;

    private Advisor(RuleLibrary library) {
        this.library = library;
        superseded = library.rules().stream()
                .filter(rule -> rule.supersededBy().isPresent())
                .map(RuleFile::id)
                .collect(Collectors.toCollection(TreeSet::new));
        hasDesignRules = library.rules().stream().anyMatch(Advisor::isDesignRule);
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

    /// Runs the design rules. A complete library of an older fact model gets the shipped ones, with its own limits.
    public List<RuleResult> check(Collection<DesignFact> facts, List<String> off) {
        RuleBase rules = library.inheritsDesignRules() ? shipped().compiled().withLimits(library.limits()) : compiled();
        return rules.check(facts, Set.copyOf(off));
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
                library.revision());
    }

    /// Runs the rules on a finished design. A library without rules about designs is joined by the shipped ones.
    ///
    /// @param built      the design's values as a scenario, with one kind of workload
    /// @param selections the technologies that the design uses for that workload
    public DesignReview reviewDesign(Scenario built, List<DesignReview.Selection> selections) {
        List<Fact> facts = compiled().facts(built);
        selections.forEach(one ->
                facts.add(new DesignChoice(one.need(), one.technology(), one.kind(), one.applicationReplicated())));
        Set<String> off = Set.copyOf(built.off());
        List<Conclusion> conclusions = new ArrayList<>(
                compiled().ignoring(superseded).judge(facts, off).conclusions());
        if (!hasDesignRules) {
            conclusions.addAll(ShippedDesignRules.BASE.judge(facts, off).conclusions());
        }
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

    private static boolean isDesignRule(RuleFile file) {
        return file.rule().contains(DesignChoice.class.getSimpleName());
    }

    private static final class ShippedDesignRules {
        private static final RuleLibrary LIBRARY = shipped().library;
        private static final RuleBase BASE = RuleBase.of(
                LIBRARY.rules().stream()
                        .filter(Advisor::isDesignRule)
                        .collect(Collectors.toMap(RuleFile::path, RuleFile::rule, (first, _) -> first, TreeMap::new)),
                LIBRARY::source);
    }

    private static boolean isFurther(Option option) {
        return !option.technology().isFounding() && option.fit() != Option.Fit.NOT_ITS_JOB;
    }

    /// What the rules find about a running fabric, the worst first.
    public List<Finding> findings(FabricState state, SimTime now) {
        List<Finding> findings = new ArrayList<>();
        sort(compiled().judge(state, now), findings, new ArrayList<>());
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
                again = RuleCompiler.compile(library);
                base = again;
            }
            return again;
        }
    }
}
