package io.faultline.lab.reader;

import io.faultline.lab.Curve;
import io.faultline.lab.EventPattern;
import io.faultline.lab.Question;
import io.faultline.lab.Tense;
import io.faultline.lab.Tense.Judge;
import io.faultline.source.YamlNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads the one tense of a check.
final class TenseReader {
    private static final List<String> TENSES =
            List.of("now", "happened", "before", "within", "never", "metric", "answer", "acceptance");

    private final Wording wording;
    private final QuestionReader questions;

    TenseReader(Wording wording, List<String> faults) {
        this.wording = wording;
        this.questions = new QuestionReader(wording, faults);
    }

    Optional<Tense> read(YamlNode check) {
        List<String> given = new ArrayList<>(TENSES.stream().filter(check::has).toList());
        if (given.contains("answer")) {
            given.remove("now"); // beside a question it is how the answer is judged
        }
        if (given.size() != 1) {
            check.report(
                    "A check must have exactly one of " + String.join(", ", TENSES) + ". This check has " + given.size()
                            + ".",
                    given.isEmpty() ? "Add a condition." : "Split it into separate checks.");
            return Optional.empty();
        }
        String tense = given.getFirst();
        YamlNode value = check.required(tense);
        misplaced(check, tense);
        return switch (tense) {
            case "now" -> wording.condition(value).map(Tense.Now::new);
            case "happened" -> Optional.of(new Tense.Happened(wording.patterns(value)));
            case "acceptance" -> Optional.of(AcceptanceReader.read(check, wording));
            case "before" -> before(value);
            case "within" -> within(value);
            case "never" -> Optional.of(new Tense.Never(wording.patterns(value)));
            case "metric" -> {
                Curve curve = CurveReader.score(check.required("score"));
                yield wording.number(value).map(figure -> new Tense.Metric(figure, curve));
            }
            default -> answer(check, value);
        };
    }

    private static void misplaced(YamlNode check, String tense) {
        if (!tense.equals("answer")) {
            for (String key : List.of("truth", "tolerance", "rubric")) {
                check.optional(key)
                        .ifPresent(node -> node.report(
                                "'" + key + "' applies only to a question.", "Add 'answer: {…}', or remove this key."));
            }
            if (!tense.equals("metric")) {
                check.optional("score")
                        .ifPresent(node -> node.report(
                                "'score' applies only to a metric or a question.", "Use 'metric', or remove 'score'."));
            }
        }
    }

    private Optional<Tense> before(YamlNode node) {
        List<YamlNode> pair = node.list();
        if (pair.size() != 2) {
            node.report(
                    "'before' requires two events, in the order in which they must occur.",
                    "Use the form [ {event: …}, {event: …} ].");
            return Optional.empty();
        }
        return Optional.of(new Tense.Before(wording.patterns(pair.getFirst()), wording.patterns(pair.getLast())));
    }

    private Optional<Tense> within(YamlNode node) {
        node.onlyKeys("event", "where", "any", "limit", "after");
        List<EventPattern> any = node.has("any")
                ? wording.patterns(node.required("any"))
                : wording.pattern(node).stream().toList();
        List<EventPattern> after = node.optional("after").map(wording::patterns).orElse(List.of());
        return Optional.of(new Tense.Within(any, after, node.required("limit").duration()));
    }

    private Optional<Tense> answer(YamlNode check, YamlNode node) {
        Question question = questions.read(node);
        return judge(check, question).map(judge -> new Tense.Answer(question, judge));
    }

    private Optional<Judge> judge(YamlNode check, Question question) {
        if (question.kind() == Question.Kind.TEXT) {
            return Optional.of(new Judge.ByPerson(QuestionReader.rubric(check)));
        }
        if (check.has("now") == check.has("truth")) {
            check.report("A question is graded by either 'truth' or 'now'.", "Specify exactly one of the two.");
            return Optional.empty();
        }
        if (check.has("now")) {
            return wording.answerCondition(check.required("now"), question.kind())
                    .map(Judge.ByCondition::new);
        }
        YamlNode truth = check.required("truth");
        if (question.kind() == Question.Kind.CHOICE) {
            List<String> ids =
                    question.options().stream().map(Question.Option::id).toList();
            return wording.choice(truth, ids).map(Judge.ByTruth::new);
        }
        Curve curve = check.has("score")
                ? CurveReader.score(check.required("score"))
                : CurveReader.tolerance(check.required("tolerance"));
        return wording.number(truth).map(of -> new Judge.ByDistance(of, curve));
    }
}
