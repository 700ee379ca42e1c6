package io.faultline.advisor.drools;

import io.faultline.advisor.Finding;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Line;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Sentence;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.advisor.facts.DesignLimits;
import io.faultline.advisor.facts.DesignThresholds;
import io.faultline.advisor.facts.RuleResult;
import io.faultline.fabric.RulesLevel;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.drools.core.impl.RuleBaseFactory;
import org.drools.kiesession.rulebase.InternalKnowledgeBase;
import org.drools.kiesession.rulebase.KnowledgeBaseFactory;
import org.kie.api.KieBase;
import org.kie.api.io.Resource;
import org.kie.api.io.ResourceType;
import org.kie.api.runtime.KieSession;
import org.kie.internal.builder.CompositeKnowledgeBuilder;
import org.kie.internal.builder.KnowledgeBuilder;
import org.kie.internal.builder.KnowledgeBuilderConfiguration;
import org.kie.internal.builder.KnowledgeBuilderError;
import org.kie.internal.builder.KnowledgeBuilderFactory;
import org.kie.internal.builder.conf.DefaultDialectOption;
import org.kie.internal.io.ResourceFactory;

/// Compiled rules. The build compiles the shipped ones ([PrecompiledRules]). Others are compiled at run time as plain
/// DRL with MVEL consequences, which takes a quarter of the time of the executable model, and from resources, because
/// a `kmodule.xml` would bring XStream. Safe for many threads: each review has a session of its own.
public final class RuleBase {

    private static final Comparator<Conclusion> ORDER = RuleBase::compare;

    private static final ClassLoader CLASSES = new MissesOnce(RuleBase.class.getClassLoader());

    private final KieBase base;
    private final UnaryOperator<String> sources;
    private final LibraryLimits limits;
    private final Function<String, FactModel> modelByRule;
    private final Set<FactModel> models;
    private final Predicate<String> ignored;

    private RuleBase(
            KieBase base,
            UnaryOperator<String> sources,
            LibraryLimits limits,
            Function<String, FactModel> modelByRule,
            Set<FactModel> models,
            Predicate<String> ignored) {
        this.ignored = ignored;
        this.base = base;
        this.sources = sources;
        this.limits = limits;
        this.modelByRule = modelByRule;
        this.models = models;
    }

    /// Compiles rules for the current fact model and the shipped limits.
    ///
    /// @param files   the text of each rule file by its path
    /// @param sources from the id of a rule to the page that its card names
    /// @throws ProblemException with file and line of each rule that does not compile
    public static RuleBase of(Map<String, String> files, UnaryOperator<String> sources) {
        KnowledgeBuilderConfiguration settings =
                KnowledgeBuilderFactory.newKnowledgeBuilderConfiguration(null, CLASSES);
        settings.setProperty(DefaultDialectOption.PROPERTY_NAME, "mvel");
        KnowledgeBuilder builder = KnowledgeBuilderFactory.newKnowledgeBuilder(settings);
        CompositeKnowledgeBuilder batch = builder.batch();
        files.forEach((path, text) -> {
            Resource resource = ResourceFactory.newByteArrayResource(text.getBytes(StandardCharsets.UTF_8));
            resource.setSourcePath(path);
            batch.add(resource, ResourceType.DRL);
        });
        batch.build();
        if (builder.hasErrors()) {
            throw new ProblemException(
                    builder.getErrors().stream().map(RuleBase::problem).toList());
        }
        InternalKnowledgeBase base =
                KnowledgeBaseFactory.newKnowledgeBase(RuleBaseFactory.newKnowledgeBaseConfiguration(null, CLASSES));
        base.addPackages(builder.getKnowledgePackages());
        return withDefaults(base, sources);
    }

    /// Returns the rules that the build compiled, if they are those of the given library revision.
    public static Optional<RuleBase> precompiled(String revision, UnaryOperator<String> sources) {
        return PrecompiledRules.load(revision).map(base -> withDefaults(base, sources));
    }

    private static RuleBase withDefaults(KieBase base, UnaryOperator<String> sources) {
        return new RuleBase(
                base,
                sources,
                new LibraryLimits(ProductLimits.shipped()),
                _ -> FactModel.CURRENT,
                Set.of(FactModel.CURRENT),
                _ -> false);
    }

    /// Returns the same compiled rules with other limits.
    public RuleBase withLimits(ProductLimits other) {
        return new RuleBase(base, sources, new LibraryLimits(other), modelByRule, models, ignored);
    }

    /// Returns the same compiled rules with one fact model for all of them.
    public RuleBase withModel(FactModel model) {
        return new RuleBase(base, sources, limits, _ -> model, Set.of(model), ignored);
    }

    /// Returns the same compiled rules with a fact model for each rule id.
    public RuleBase withModels(Map<String, FactModel> byRule) {
        Map<String, FactModel> copy = Map.copyOf(byRule);
        return new RuleBase(
                base,
                sources,
                limits,
                id -> copy.getOrDefault(id, FactModel.CURRENT),
                Set.copyOf(copy.values()),
                ignored);
    }

    /// Returns the same compiled rules, of which those with the given IDs do not fire.
    public RuleBase ignoring(Set<String> ids) {
        return new RuleBase(base, sources, limits, modelByRule, models, ids::contains);
    }

    /// Returns the same compiled rules, of which only those with the given IDs fire.
    public RuleBase only(Set<String> ids) {
        return new RuleBase(base, sources, limits, modelByRule, models, id -> !ids.contains(id));
    }

    public ProductLimits limits() {
        return limits.values();
    }

    public FactModel model(String ruleId) {
        return modelByRule.apply(ruleId);
    }

    public FactModel oldestModel() {
        return models.stream().min(Comparator.naturalOrder()).orElse(FactModel.CURRENT);
    }

    /// Returns the facts of a scenario in the current model, as a new list that the caller may extend.
    public List<Fact> facts(Scenario scenario) {
        return FactsOf.scenario(scenario, scenario.have().nodes().or(0), limits());
    }

    /// Returns the facts of a case in the suite of a rule. In model 1, `hosts` counts both sites of a stretched
    /// cluster.
    public List<Fact> factsOfCase(Scenario written, String ruleId) {
        // An older suite was written for the earlier heartbeat timeout.
        Scenario scenario = model(ruleId).compareTo(FactModel.V7) < 0
                ? written.withHoldings(written.have().withRules(RulesLevel.V6))
                : written;
        Holdings have = scenario.have();
        return model(ruleId) == FactModel.V1 && !have.elsewhere().otherHosts().isKnown()
                ? FactsOf.scenario(scenario, have.hosts().or(0), limits())
                : facts(scenario);
    }

    public Judgement judge(Scenario scenario) {
        return judge(facts(scenario), Set.copyOf(scenario.off()));
    }

    public Judgement judge(FabricState state, SimTime now) {
        return judge(FabricFacts.of(state, now), Set.of());
    }

    /// Runs the rules on facts of the current model, adding [LibraryLimits] if it is missing.
    ///
    /// Each rule sees the facts in its own model.
    public Judgement judge(Collection<? extends Fact> facts, Set<String> off) {
        if (!facts.isEmpty() && facts.iterator().next() instanceof DesignFact) {
            return new Judgement(
                    check(facts, off).stream()
                            .<Conclusion>map(Conclusion.Checked::new)
                            .sorted(ORDER)
                            .toList(),
                    Set.of());
        }
        Collection<? extends Fact> current = withLimitsFact(facts);
        if (!models.contains(FactModel.V1)) {
            return execute(current, off);
        }
        Judgement ofV1 = execute(V1Facts.translate(current, limits()), off);
        return models.size() == 1 ? ofV1 : merge(ofV1, execute(current, off));
    }

    /// Runs the design rules on the facts of one design and the limits. The results are in no particular order.
    public List<RuleResult> check(Collection<? extends Fact> facts, Set<String> off) {
        List<Fact> all = new ArrayList<>(facts);
        all.add(DesignLimits.of(limits()));
        all.add(DesignThresholds.of(limits()));
        List<RuleResult> results = new ArrayList<>();
        for (Conclusion conclusion : fire(all, off).conclusions()) {
            if (conclusion instanceof Conclusion.Checked(RuleResult result)) {
                results.add(result);
            }
        }
        return results;
    }

    private Collection<? extends Fact> withLimitsFact(Collection<? extends Fact> facts) {
        for (Fact fact : facts) {
            if (fact instanceof LibraryLimits) {
                return facts;
            }
        }
        List<Fact> all = new ArrayList<>(facts);
        all.add(limits);
        return all;
    }

    /// Rules do not depend on each other, so each one can be taken from the session that had its model.
    private Judgement merge(Judgement ofV1, Judgement ofCurrent) {
        Predicate<String> isV1 = id -> model(id) == FactModel.V1;
        return new Judgement(
                Stream.concat(
                                ofV1.conclusions().stream().filter(one -> isV1.test(one.rule())),
                                ofCurrent.conclusions().stream().filter(one -> !isV1.test(one.rule())))
                        .sorted(ORDER)
                        .toList(),
                Stream.concat(
                                ofV1.muted().stream().filter(isV1),
                                ofCurrent.muted().stream().filter(isV1.negate()))
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    private Report fire(Collection<? extends Fact> facts, Set<String> off) {
        Report report = new Report(off, sources);
        KieSession session = base.newKieSession();
        try {
            session.setGlobal("advice", report);
            session.addEventListener(report);
            facts.forEach(session::insert);
            session.fireAllRules(match ->
                    !ignored.test(String.valueOf(match.getRule().getMetaData().get("id"))));
        } finally {
            session.dispose();
        }
        return report;
    }

    private Judgement execute(Collection<? extends Fact> facts, Set<String> off) {
        Report report = fire(facts, off);
        List<Conclusion> sorted = report.conclusions();
        sorted.sort(ORDER);
        return new Judgement(sorted, report.muted());
    }

    /// By rule, then by subject, words and inputs. Written out, because it is a tenth of a review.
    private static int compare(Conclusion one, Conclusion other) {
        Sentence left = one.sentence();
        Sentence right = other.sentence();
        int order = left.rule().compareTo(right.rule());
        if (order == 0) {
            order = Integer.compare(subject(left), subject(right));
        }
        if (order == 0) {
            order = left.text().compareTo(right.text());
        }
        return order == 0 ? left.inputs().toString().compareTo(right.inputs().toString()) : order;
    }

    private static int subject(Sentence sentence) {
        return switch (sentence) {
            case Line line ->
                line.technology().ordinal() * 16
                        + line.need().map(need -> need.ordinal() + 1).orElse(0);
            case Finding finding -> finding.about().ordinal();
            default -> 0;
        };
    }

    private static Problem problem(KnowledgeBuilderError error) {
        String path = error.getResource() == null
                ? "rules"
                : String.valueOf(error.getResource().getSourcePath());
        int line = error.getLines().length == 0 ? 0 : Math.max(0, error.getLines()[0]);
        return Problem.at(path, line, "", error.getMessage().strip())
                .maybe(
                        "Check the fact names, field names and brackets. The manual lists the facts at /help/scenario-facts.");
    }
}
