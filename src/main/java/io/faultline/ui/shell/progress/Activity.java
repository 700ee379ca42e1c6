package io.faultline.ui.shell.progress;

import io.faultline.workbench.model.Task;
import java.util.Optional;
import java.util.OptionalInt;

/// The tour, a lab or an incident of the course, as it stands for one visitor.
///
/// @param attempt the path of the attempt to continue or, for a finished incident, of its result
/// @param startPath starts the activity, or asks first if it is assigned
/// @param assigned the visitor has an assignment of it that they can work on now
/// @param withheld an exam or assignment closes it for practice
/// @param bestScore of a lab, in percent, among the results that the visitor may know
public record Activity(
        Kind kind,
        Task task,
        String title,
        int minutes,
        State state,
        Optional<String> attempt,
        String startPath,
        boolean assigned,
        boolean withheld,
        OptionalInt bestScore) {

    public enum Kind {
        TOUR("Tour"),
        LAB("Lab"),
        INCIDENT("Incident");

        private final String label;

        Kind(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }
    }

    public enum State {
        NOT_STARTED,
        IN_PROGRESS,
        FAILED,
        /// Submitted for an assignment, without saying how well.
        SUBMITTED,
        /// Solved with guidance or help. A finished tour has this state too.
        SOLVED,
        /// A lab that was passed with its instructions, but without **Show the command**.
        OWN_COMMANDS,
        UNAIDED
    }

    public boolean isDone() {
        return state == State.SUBMITTED || isSolved();
    }

    public boolean isSolved() {
        return state == State.SOLVED || state == State.OWN_COMMANDS || state == State.UNAIDED;
    }

    /// Returns whether the visitor can work on it now, for practice or in an assignment.
    public boolean isAvailable() {
        return assigned || !withheld;
    }

    /// Returns the path that continues the open attempt, or starts one.
    public String continuePath() {
        return attempt.filter(_ -> !isDone()).orElse(startPath);
    }

    public String stateLabel() {
        return switch (state) {
            case NOT_STARTED -> "Not started";
            case IN_PROGRESS -> "In progress";
            case FAILED -> kind == Kind.LAB ? "Not passed yet" : "Not solved yet";
            case SUBMITTED -> "Submitted";
            case SOLVED ->
                switch (kind) {
                    case TOUR -> "Finished";
                    case LAB -> "Passed with guidance";
                    case INCIDENT -> "Solved with help";
                };
            case OWN_COMMANDS -> "Passed with your own commands";
            case UNAIDED -> kind == Kind.LAB ? "Passed unaided" : "Solved unaided";
        };
    }
}
