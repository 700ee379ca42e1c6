package io.faultline.workbench.live;

import io.faultline.workbench.model.JournalGaps;
import io.faultline.workbench.model.JournalLine;
import io.faultline.workbench.model.StorableText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Tells the learner what a database failover did to their work.
final class LostWorkText {
    static final String RESTORED = "Your saved work was restored after a database failover, without console"
            + " variables. Repeat any command that is missing.";

    private static final int MAX_LISTED = 10;
    private static final int MAX_COMMAND_LENGTH = 120;

    private LostWorkText() {}

    /// Lists lines that are lost.
    static String ofLines(List<JournalLine> lost) {
        String listed =
                lost.stream().limit(MAX_LISTED).map(LostWorkText::describe).collect(Collectors.joining(", "));
        String more = lost.size() > MAX_LISTED ? " and " + (lost.size() - MAX_LISTED) + " more" : "";
        return "A database failover lost some of your work: " + listed + more
                + ". Repeat what is missing, or tell your instructor.";
    }

    /// Describes the gaps in a journal, whose content is unknown; empty if there are none.
    static Optional<String> ofGaps(List<JournalLine> lines) {
        List<JournalLine> lost =
                lines.stream().filter(JournalGaps::isPlaceholder).toList();
        if (lost.isEmpty()) {
            return Optional.empty();
        }
        int before = (int) lost.getFirst().seq() - 1;
        return Optional.of("A database failover lost " + lost.size() + " of your commands or answers, "
                + (before == 0 ? "at the start" : "after " + describe(lines.get(before - 1)))
                + ". You keep the points that were saved. Repeat what is missing, or tell your instructor.");
    }

    private static String describe(JournalLine line) {
        return switch (line.kind()) {
            case COMMAND -> "“" + StorableText.clean(line.text(), MAX_COMMAND_LENGTH) + "”";
            case ANSWER, CARRIED -> "an answer";
            case HINT -> "a hint";
            case PASS, SKIP -> "a skipped task";
            case HAND_IN -> "your submission";
        };
    }
}
