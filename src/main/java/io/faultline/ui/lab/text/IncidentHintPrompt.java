package io.faultline.ui.lab.text;

import com.vaadin.flow.component.UI;
import io.faultline.lab.Hint;
import io.faultline.ui.course.Question;
import io.faultline.ui.shell.Later;
import io.faultline.workbench.Attempt;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Says what a hint costs in an incident, and asks before it is shown. Practice shows no points.
@NullMarked
record IncidentHintPrompt(Attempt attempt) {

    private static final String NONE_LEFT =
            "The remaining hints are about a cause that you have repaired, so none was used.";

    /// Returns the price of a hint that is worth so many points.
    String describe(int cost) {
        return isCharged(cost)
                ? "Costs " + percent(cost) + " of the points, and the solution is no longer unaided."
                : "With a hint, the solution is no longer unaided.";
    }

    /// Asks, unless there is nothing left to lose, and then reads the hint.
    ///
    /// @param status receives the reason if no hint is shown
    void ask(Hint hint, int cost, Consumer<String> status) {
        Runnable read = () -> read(hint, status);
        if (isCharged(cost)) {
            String price = " for " + percent(cost);
            String text =
                    "Each hint is deducted from the points of this attempt, and the solution no longer counts as unaided.";
            new Question("Show a hint" + price + " of the points?", text, "Cancel", "Show hint" + price, read)
                    .primary()
                    .open();
        } else if (attempt.view().hintsRead().isEmpty()) {
            String text =
                    "The incident then counts as solved with help. You can solve its cause unaided in a later one.";
            new Question("Show a hint?", text, "Cancel", "Show hint", read)
                    .primary()
                    .open();
        } else {
            read.run();
        }
    }

    private void read(Hint hint, Consumer<String> status) {
        var shown = hint.about().isPresent()
                ? attempt.readCauseHint()
                : attempt.hint(hint.step(), hint.number()).thenApply(_ -> true);
        Later.show(
                UI.getCurrent(),
                shown.handle((read, failure) -> failure != null ? "No hint is available now." : read ? "" : NONE_LEFT),
                message -> {
                    if (!message.isEmpty()) {
                        status.accept(message);
                    }
                });
    }

    private boolean isCharged(int cost) {
        return cost > 0 && attempt.purpose().isGraded();
    }

    private String percent(int cost) {
        return 100 * cost / attempt.lab().orElseThrow().points() + "%";
    }
}
