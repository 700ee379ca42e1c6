package io.faultline.course.results;

import io.faultline.course.grades.CheckResult;
import io.faultline.grading.Verdict;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.lab.Numbers;
import io.faultline.lab.Question;
import io.faultline.lab.Situation;
import io.faultline.lab.Variant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Finds the most common wrong answer to one choice or number question.
///
/// Answers are the same if they choose the same option, or give the same number to the same wording, about the same
/// scenario. An answer that was correct for another learner shows no common misconception, and is never named.
final class WrongAnswerTally {
    private static final int MAX_TIED = 2;

    private record Key(String context, String answer) {}

    /// The most common wrong answers, worded in a variant in which they were given.
    record Found(TaskResult.WrongAnswer answer, Variant variant) {}

    private final Lab lab;
    private final Check check;
    private final Question question;
    private final Map<Key, List<Variant>> wrong = new LinkedHashMap<>();
    private final Set<Key> correct = new HashSet<>();

    WrongAnswerTally(Lab lab, Check check, Question question) {
        this.lab = lab;
        this.check = check;
        this.question = question;
    }

    /// Counts a learner's answer. After several tries, the first shows best what they believed.
    void add(Submission submission, Variant variant, TaskOutcome outcome) {
        CheckResult result = submission.sheet().check(check.id()).orElseThrow().result();
        Optional<Key> last = key(variant, result.answer());
        Optional<Key> first = check.isPrediction()
                ? last
                : key(variant, submission.firstAnswers().getOrDefault(check.id(), result.answer()));
        boolean accepted = result.state() == Verdict.State.PASSED
                || outcome == TaskOutcome.CORRECT
                || (result.state() == Verdict.State.PARTLY && outcome == TaskOutcome.PARTIAL);
        if (accepted) {
            last.ifPresent(correct::add);
        }
        if ((outcome == TaskOutcome.WRONG || outcome == TaskOutcome.PARTIAL) && !(accepted && first.equals(last))) {
            first.ifPresent(
                    key -> wrong.computeIfAbsent(key, _ -> new ArrayList<>()).add(variant));
        }
    }

    /// Returns nothing if all wrong answers differ, too many are equally common, or the result depends on the variant.
    Optional<Found> findCommonest() {
        int most = wrong.values().stream().mapToInt(List::size).max().orElse(0);
        var tied = wrong.entrySet().stream()
                .filter(entry -> entry.getValue().size() == most)
                .toList();
        if (tied.isEmpty()
                || tied.stream().anyMatch(entry -> correct.contains(entry.getKey()))
                || tied.size() > (most == 1 ? 1 : MAX_TIED)) {
            return Optional.empty();
        }
        String context = tied.getFirst().getKey().context();
        Variant variant = tied.getFirst().getValue().getFirst();
        Question asked =
                lab.filled(variant).check(check.id()).flatMap(Check::question).orElse(question);
        List<String> labels = tied.stream()
                .map(Map.Entry::getKey)
                .filter(key -> key.context().equals(context))
                .map(key -> (asked.shown(key.answer()) + " " + asked.unit()).strip())
                .toList();
        return Optional.of(new Found(new TaskResult.WrongAnswer(labels, most), variant));
    }

    private Optional<Key> key(Variant variant, String answer) {
        String scenario = lab.situation(variant, check).map(Situation::id).orElse("");
        return switch (question.kind()) {
            case CHOICE ->
                question.options().stream()
                        .filter(option -> option.id().equals(answer))
                        .findFirst()
                        .map(option -> new Key(scenario, option.id()));
            case NUMBER ->
                Numbers.read(answer)
                        .map(number ->
                                new Key(scenario + "\n" + variant.text(question.ask()), Numbers.printed(number)));
            case TEXT -> Optional.empty();
        };
    }
}
