package io.faultline.lab.reader;

import io.faultline.lab.Check;
import io.faultline.lab.Question;
import io.faultline.lab.Scoring.EssentialOutcome;
import io.faultline.source.YamlNode;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Reads `essential:`.
@NullMarked
final class EssentialReader {
    private EssentialReader() {}

    /// Returns the essential outcomes of a lab.
    ///
    /// @param ids of all checks, also of those that could not be read
    static List<EssentialOutcome> read(YamlNode lab, List<Check> checks, List<String> ids) {
        return lab.optional("essential").map(YamlNode::list).orElse(List.of()).stream()
                .map(node -> outcome(node.onlyKeys("goal", "checks"), checks, ids))
                .toList();
    }

    private static EssentialOutcome outcome(YamlNode node, List<Check> checks, List<String> ids) {
        YamlNode goal = node.required("goal");
        if (goal.text().isBlank() || goal.text().contains("{{")) {
            goal.report(
                    "A goal must be plain text, because it is shown before an attempt has drawn its values.",
                    "Say in one sentence what the learner must achieve.");
        }
        YamlNode listed = node.required("checks");
        if (listed.isList() && listed.list().isEmpty()) {
            listed.report("The goal has no checks.", "List the IDs of the checks that show that it is achieved.");
        }
        for (YamlNode id : listed.list()) {
            if (!ids.contains(id.text())) {
                id.reportUnknown("The check", ids);
            } else if (checks.stream().anyMatch(check -> check.id().equals(id.text()) && !canBeEssential(check))) {
                id.report(
                        "The check '" + id.text() + "' cannot be essential.",
                        "Choose a check with points that is neither a prediction nor a written answer.");
            }
        }
        return new EssentialOutcome(
                goal.text(), listed.list().stream().map(YamlNode::text).toList());
    }

    private static boolean canBeEssential(Check check) {
        return check.points() > 0
                && !check.isPrediction()
                && check.question()
                        .filter(asked -> asked.kind() == Question.Kind.TEXT)
                        .isEmpty();
    }
}
