package io.faultline.ui.lab.text;

import io.faultline.lab.Hint;
import io.faultline.lab.Mode;
import io.faultline.lab.Step;
import io.faultline.workbench.view.LearnerView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Whether there is help in a step now.
///
/// @param ready the hint that can be read
/// @param cost  what it costs in this mode
/// @param note  when the next one comes, or that there is none; may be empty
/// @param again how long this holds; zero when time changes nothing
record HintOffer(Optional<Hint> ready, int cost, String note, Duration again) {
    static final HintOffer NONE = new HintOffer(Optional.empty(), 0, "", Duration.ZERO);

    /// @param task the checks of the current task
    /// @param spent the learner's own time in this step
    static HintOffer of(LearnerView view, Step step, List<String> task, Duration spent) {
        Mode mode = view.mode();
        List<Hint> hints = view.lab().hintsOf(step.id()).stream()
                .filter(hint -> hint.isFor(task))
                .toList();
        List<Hint> unread = hints.stream().filter(hint -> !view.hasRead(hint)).toList();
        if (!mode.givesHints() || hints.isEmpty() || view.isSubmitted()) {
            return NONE;
        }
        if (unread.isEmpty()) {
            return new HintOffer(Optional.empty(), 0, "No more hints.", Duration.ZERO);
        }
        boolean isOpen = view.step(step.id()).open();
        Optional<Hint> ready =
                unread.stream().filter(hint -> view.offers(hint, spent)).findFirst();
        if (ready.isPresent()) {
            return new HintOffer(ready, mode.costOf(ready.get().cost()), "", Duration.ZERO);
        }
        if (!isOpen && !view.step(step.id()).done()) {
            return new HintOffer(
                    Optional.empty(), 0, "Hints follow when the earlier steps are complete.", Duration.ZERO);
        }
        return isOpen ? later(unread.getFirst(), mode, spent) : NONE;
    }

    private static HintOffer later(Hint next, Mode mode, Duration spent) {
        Duration left = next.time().minus(spent);
        long minutes = left.plusMinutes(1).minusNanos(1).toMinutes();
        String tries = next.tries() == 1 ? "a failed try" : next.tries() + " failed tries";
        return new HintOffer(
                Optional.empty(),
                mode.costOf(next.cost()),
                "Next hint in " + minutes + " min, or after " + tries + ".",
                left.minusMinutes(minutes - 1));
    }

    /// Whatever time is left until it does not.
    boolean saysTheSameAs(HintOffer other) {
        return ready.equals(other.ready) && cost == other.cost && note.equals(other.note);
    }

    boolean isThere() {
        return ready.isPresent() || !note.isEmpty();
    }
}
