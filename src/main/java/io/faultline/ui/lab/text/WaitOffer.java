package io.faultline.ui.lab.text;

import io.faultline.rehearsal.guidance.TaskWait;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.Notice;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Whether a guided lab shows **Skip wait**.
///
/// @param first whether waiting is the next thing to do, before any command
/// @param untilResult whether the current task has no command left, so that only its result is awaited
@NullMarked
record WaitOffer(boolean shown, boolean first, boolean untilResult) {
    static final WaitOffer NONE = new WaitOffer(false, false, false);

    /// What is going on in the simulation.
    enum Activity {
        /// The page has no wait button, or a command waits for its confirmation.
        UNAVAILABLE,
        /// A wait has not finished the task, but a longer one still may.
        AWAITED_IN_VAIN,
        IDLE,
        /// A change is due, but only after a long pause.
        DUE_LATER,
        /// An operation or a failure takes its course.
        UNDER_WAY,
        /// A command holds the prompt, so that another one would only be queued.
        PROMPT_BUSY;

        static Activity of(BenchView view) {
            TaskWait.Agenda agenda = view.agenda();
            if (view.notices().stream().anyMatch(notice -> notice.kind() == Notice.Kind.CONFIRMING)) {
                return UNAVAILABLE;
            }
            if (view.isScriptBusy()) {
                return PROMPT_BUSY;
            }
            if (agenda.isUnderWay()) {
                return UNDER_WAY;
            }
            return agenda.nextChange().isPresent() ? DUE_LATER : IDLE;
        }
    }

    /// Returns the offer.
    ///
    /// @param action the text of the current task, if that is an open action
    static WaitOffer of(Optional<Passage> action, Activity activity) {
        if (activity == Activity.UNAVAILABLE) {
            return NONE;
        }
        boolean untilResult = action.filter(text -> !text.hasUntriedChange()).isPresent();
        boolean first = switch (activity) {
            case PROMPT_BUSY -> true;
            case UNDER_WAY ->
                untilResult
                        || action.filter(text -> text.saysToWait() || text.hasFailedChange())
                                .isPresent();
            case DUE_LATER -> untilResult;
            case AWAITED_IN_VAIN -> false;
            // A task without commands may leave them to the learner.
            case IDLE, UNAVAILABLE ->
                action.filter(text -> text.hasChanges() && !text.hasChangeToRun())
                        .isPresent();
        };
        return new WaitOffer(untilResult || activity != Activity.IDLE, first, untilResult);
    }
}
