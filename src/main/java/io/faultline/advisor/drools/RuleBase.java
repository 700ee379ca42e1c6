package io.faultline.advisor.drools;

import io.faultline.advisor.Finding;
import io.faultline.advisor.Line;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Sentence;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.advisor.facts.DesignLimits;
import io.faultline.advisor.facts.DesignThresholds;
import io.faultline.advisor.facts.RuleResult;
import io.faultline.fabric.HostId;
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
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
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
    private final Predicate<String> ignored;

    private RuleBase(KieBase base, UnaryOperator<String> sources, LibraryLimits limits, Predicate<String> ignored) {
        this.ignored = ignored;
        this.base = base;
        this.sources = sources;
        this.limits = limits;
    }

    /// Compiles rules for the shipped limits.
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
        return new RuleBase(base, sources, new LibraryLimits(ProductLimits.shipped()), _ -> false);
    }

    /// Returns the same compiled rules with other limits.
    public RuleBase withLimits(ProductLimits other) {
        return new RuleBase(base, sources, new LibraryLimits(other), ignored);
    }

    /// Returns the same compiled rules, of which those with the given IDs do not fire.
    public RuleBase ignoring(Set<String> ids) {
        return new RuleBase(base, sources, limits, ids::contains);
    }

    /// Returns the same compiled rules, of which only those with the given IDs fire.
    public RuleBase only(Set<String> ids) {
        return new RuleBase(base, sources, limits, id -> !ids.contains(id));
    }

    public ProductLimits limits() {
        return limits.values();
    }

    /// Returns the facts of a scenario, as a new list that the caller may extend.
    public List<Fact> facts(Scenario scenario) {
        return FactsOf.scenario(scenario, scenario.have().nodes().or(0), limits());
    }

    public Judgement judge(Scenario scenario) {
        return judge(facts(scenario), Set.copyOf(scenario.off()));
    }

    public Judgement judge(FabricState state, SimTime now, Predicate<HostId> hosts) {
        return judge(FabricFacts.of(state, now, hosts), Set.of());
    }

    /// Runs the rules on the facts, adding [LibraryLimits] if it is missing.
    public Judgement judge(Collection<? extends Fact> facts, Set<String> off) {
        if (!facts.isEmpty() && facts.iterator().next() instanceof DesignFact) {
            return new Judgement(
                    check(facts, off).stream()
                            .<Conclusion>map(Conclusion.Checked::new)
                            .sorted(ORDER)
                            .toList(),
                    Set.of());
        }
        Report report = fire(withLimitsFact(facts), off);
        List<Conclusion> sorted = report.conclusions();
        sorted.sort(ORDER);
        return new Judgement(sorted, report.muted());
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
                        "Check the fact names, field names and brackets. The manual lists the facts at /help/design-facts and /help/scenario-facts."
                                + " For a rule from an earlier release, see \"Update a rule folder\" in the upgrade notes.");
    }
}
