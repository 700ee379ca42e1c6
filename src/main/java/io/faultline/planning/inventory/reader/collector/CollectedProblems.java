package io.faultline.planning.inventory.reader.collector;

import java.util.List;
import java.util.function.Consumer;

/// Turns the failed queries and unread properties of a collector file into notes.
final class CollectedProblems {

    private static final int NAMES_SHOWN = 5;

    private CollectedProblems() {}

    /// Reports the properties that the inventory, or one write sample, lacks.
    static void reportUnread(CollectedObject part, Consumer<String> note) {
        for (CollectedObject unread : part.objects("unread")) {
            List<String> targets = unread.texts("targets");
            note.accept("The collector could not read the property " + unread.text("property") + " of "
                    + unread.text("query") + (targets.isEmpty() ? "" : " for " + some(targets)) + ".");
        }
    }

    static void reportFailures(CollectedObject part, Consumer<String> note) {
        for (CollectedObject failure : part.objects("failures")) {
            note.accept(
                    failure.text("query") + " failed for " + failure.text("target") + ": " + failure.text("message"));
        }
    }

    static String some(List<String> names) {
        return names.size() <= NAMES_SHOWN
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, NAMES_SHOWN)) + " and " + (names.size() - NAMES_SHOWN) + " more";
    }
}
