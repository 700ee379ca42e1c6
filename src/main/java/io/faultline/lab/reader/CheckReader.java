package io.faultline.lab.reader;

import io.faultline.lab.Check;
import io.faultline.lab.EventPattern;
import io.faultline.lab.Guard;
import io.faultline.lab.Guard.OutageRule;
import io.faultline.lab.Language;
import io.faultline.lab.Question;
import io.faultline.lab.Sentence;
import io.faultline.lab.Tense;
import io.faultline.source.YamlNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/// Reads `checks:` and `guards:`.
final class CheckReader {

    private static final List<String> KEYS = List.of(
            "id",
            "step",
            "points",
            "now",
            "happened",
            "before",
            "within",
            "never",
            "metric",
            "answer",
            "acceptance",
            "truth",
            "tolerance",
            "score",
            "rubric",
            "pass",
            "fail",
            "why",
            "read",
            "ledger",
            "timing",
            "needs",
            "lasts",
            "requires",
            "while",
            "keepOnRetry",
            "lapsesIf");

    private final Function<String, Wording> wordings;
    private final Wording wording;
    private final boolean fabric;
    private final List<String> faults;
    private final Collection<String> steps;
    private final Set<String> ids = new HashSet<>();
    /// The steps of checks whose condition has been reported: nobody misses them a second time.
    private final SortedMap<String, String> unread = new TreeMap<>();

    /// @param about  what a step is about
    /// @param fabric whether the lab has one
    CheckReader(
            Wording wording,
            Collection<String> steps,
            List<String> faults,
            Function<String, Language.Ground> about,
            boolean fabric) {
        this.wording = wording;
        this.wordings = step -> wording.on(about.apply(step));
        this.fabric = fabric;
        this.faults = faults;
        this.steps = steps;
    }

    List<Check> checks(YamlNode list, EvidenceReader evidence) {
        List<Check> checks = new ArrayList<>();
        for (YamlNode node : list.list()) {
            node.onlyKeys(KEYS);
            YamlNode step = node.required("step");
            if (step.isText() && !steps.contains(step.text())) {
                step.reportUnknown("The step", steps);
            }
            Wording of = wordings.apply(step.text());
            if (!fabric && !node.has("answer")) {
                node.report(
                        "In a lab without an environment, every check must be a question.",
                        "Add 'answer' to the check, or add a blueprint to the lab.");
                continue;
            }
            if (!fabric) {
                node.required("answer")
                        .optional("lockBefore")
                        .ifPresent(lock -> lock.report(
                                "lockBefore cannot be used in a lab without an environment, because no events occur.",
                                "Use 'tries: 1' instead."));
            }
            Optional<Tense> tense = new TenseReader(of, faults).read(node);
            tense.ifPresent(read -> checks.add(check(node, step.text(), read, of, evidence)));
            if (tense.isEmpty()) {
                unread.put(id(node), step.text());
            }
        }
        evidence.validateNeeds(list, checks, ids());
        return checks;
    }

    /// Of all checks, also of those that could not be read.
    List<String> ids() {
        return ids.stream().sorted().toList();
    }

    List<Guard> guards(YamlNode list) {
        List<Guard> guards = new ArrayList<>();
        for (YamlNode node : list.list()) {
            node.onlyKeys("id", "rule", "never", "except", "fail", "effect");
            String words = id(node).replace('-', ' ');
            Optional<OutageRule> outage = OutageRuleReader.read(node, List.copyOf(steps));
            List<EventPattern> patterns = outage.isPresent() ? List.of() : wording.patterns(node.required("never"));
            YamlNode effect = node.required("effect");
            boolean voids = effect.text().equals("void");
            guards.add(new Guard(
                    node.required("id").text(),
                    node.optional("rule").map(YamlNode::text).orElse("Constraint: " + words + "."),
                    new Tense.Never(patterns),
                    node.optional("fail")
                            .map(text -> wording.seeing(text, patterns))
                            .orElseGet(() -> wording.itHappened(patterns)),
                    voids ? 0 : (int) -effect.number(-1_000, -1),
                    voids,
                    outage,
                    node.line()));
        }
        return guards;
    }

    /// A step is done when its deeds are, and its questions answered; without either it would be done by nothing.
    void everyStepCanBeDone(YamlNode list, List<Check> checks) {
        for (YamlNode node : list.list()) {
            String step = node.required("id").text();
            boolean done = unread.containsValue(step)
                    || checks.stream().anyMatch(check -> check.step().equals(step) && canEnd(check));
            if (!done) {
                node.report(
                        "The step '" + step + "' has no required action and no question.",
                        "Add a check for this step, or correct the 'step' of an existing check.");
            }
        }
    }

    /// A text waits for a person, and nobody waits for the text.
    private static boolean canEnd(Check check) {
        return check.tense().isDeed()
                || check.question()
                        .filter(question -> question.kind() != Question.Kind.TEXT)
                        .isPresent();
    }

    private Check check(YamlNode node, String step, Tense tense, Wording of, EvidenceReader evidence) {
        Optional<YamlNode> pass = node.optional("pass");
        Optional<YamlNode> fail = tense instanceof Tense.Answer || tense instanceof Tense.Acceptance
                ? node.optional("fail")
                : Optional.of(node.required("fail"));
        return new Check(
                id(node),
                step,
                (int) node.required("points").number(isPrediction(tense) ? 0 : 1, 1_000),
                tense,
                pass.map(text -> passing(text, tense, of)).orElse(Wording.NOTHING),
                fail.map(text -> failing(text, tense, of)).orElseGet(of::youSaid),
                node.optional("why").map(YamlNode::text).orElse(""),
                node.optional("read").map(CheckReader::link).orElse(""),
                node.optional("ledger").map(CheckReader::words).orElse(List.of()),
                node.optional("timing").map(CheckReader::reason).orElse(""),
                evidence.read(node, tense, of),
                node.line());
    }

    static boolean isPrediction(Tense tense) {
        return tense instanceof Tense.Answer(var question, var _)
                && question.isPrediction()
                && question.kind() != Question.Kind.TEXT;
    }

    private static Sentence passing(YamlNode text, Tense tense, Wording of) {
        return switch (tense) {
            case Tense.Now _, Tense.Never _, Tense.Acceptance _ -> of.looking(text);
            case Tense.Happened happened -> of.seeing(text, happened.any());
            case Tense.Before before -> of.seeing(text, before.second());
            case Tense.Within within -> of.seeing(text, within.any());
            case Tense.Metric _ -> of.measuring(text);
            case Tense.Answer answer -> of.answering(text, answer.question().kind());
        };
    }

    /// What is said while it does not hold can show no event: there was none. Where one decided, it can.
    private static Sentence failing(YamlNode text, Tense tense, Wording of) {
        return switch (tense) {
            case Tense.Now _, Tense.Happened _, Tense.Within _, Tense.Acceptance _ -> of.looking(text);
            case Tense.Before before -> of.seeing(text, before.second());
            case Tense.Never never -> of.seeing(text, never.any());
            case Tense.Metric _ -> of.measuring(text);
            case Tense.Answer answer -> of.answering(text, answer.question().kind());
        };
    }

    private String id(YamlNode node) {
        YamlNode id = node.required("id");
        if (id.isText() && !ids.add(id.text())) {
            id.report("The id '" + id.text() + "' is used twice.", "Rename one of them.");
        }
        LabReader.tooLong(id);
        return id.text();
    }

    private static String reason(YamlNode node) {
        if (!node.text().strip().contains(" ")) {
            node.report("'timing' needs a reason.", "Say in one sentence why the deadline or order is the lesson.");
        }
        return node.text();
    }

    private static String link(YamlNode node) {
        if (!node.text().startsWith("https://")) {
            node.report("The link '" + node.text() + "' does not start with https://.", "Use the full URL.");
        }
        return node.text();
    }

    private static List<String> words(YamlNode node) {
        return node.isList() ? node.list().stream().map(YamlNode::text).toList() : List.of(node.text());
    }
}
