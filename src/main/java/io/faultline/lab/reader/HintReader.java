package io.faultline.lab.reader;

import io.faultline.lab.Check;
import io.faultline.lab.Hint;
import io.faultline.source.Problems;
import io.faultline.source.YamlEntry;
import io.faultline.source.YamlNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Reads `hints:`, lists of hints by step.
final class HintReader {
    private HintReader() {}

    static List<Hint> read(
            YamlNode node,
            Collection<String> steps,
            List<Check> checks,
            Function<String, Marking> markings,
            boolean fabric,
            Problems problems) {
        List<Hint> hints = new ArrayList<>();
        for (YamlEntry entry : node.onlyKeys(steps).entries()) {
            int number = 0;
            for (YamlNode hint : entry.value().list()) {
                if (!fabric && !hint.required("after").entries().isEmpty()) {
                    hint.required("after")
                            .report(
                                    "A hint cannot be delayed in a lab without an environment, which has no commands and no simulated time.",
                                    "Use 'after: {}' to make the hint available from the start.");
                }
                hints.add(hint(
                        entry.key(),
                        ++number,
                        hint.onlyKeys("task", "after", "cost", "text"),
                        task(hint, entry.key(), checks),
                        markings.apply(entry.key()),
                        problems));
            }
        }
        return hints;
    }

    private static Optional<String> task(YamlNode hint, String step, List<Check> checks) {
        List<String> ids = checks.stream()
                .filter(check -> check.step().equals(step))
                .map(Check::id)
                .toList();
        hint.optional("task")
                .filter(task -> !ids.contains(task.text()))
                .ifPresent(task -> task.reportUnknown("The check", ids));
        return hint.optional("task").map(YamlNode::text);
    }

    private static Hint hint(
            String step, int number, YamlNode node, Optional<String> task, Marking marking, Problems problems) {
        YamlNode text = node.required("text");
        YamlNode after = node.required("after").onlyKeys("tries", "minutes");
        return new Hint(
                step,
                number,
                after.optional("tries")
                        .map(tries -> (int) tries.number(0, 1_000))
                        .orElse(0),
                Duration.ofMinutes(after.optional("minutes")
                        .map(wait -> wait.number(0, 600))
                        .orElse(0L)),
                node.optional("cost").map(cost -> (int) cost.number(0, 100)).orElse(0),
                SafeHtml.oneLine(node.file(), text.line(), marking.of(node.file(), text.line(), text.text()), problems),
                Optional.empty(),
                task);
    }
}
