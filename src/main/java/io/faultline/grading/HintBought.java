package io.faultline.grading;

import io.faultline.kernel.SimTime;
import java.util.Optional;

/// A hint that was read.
///
/// @param number 1, 2, 3… within its step
/// @param cost   points
public record HintBought(String step, int number, int cost, SimTime at) {
    /// Takes the place of the step ID where Undo was used in an incident.
    private static final String UNDO = "Undo";

    /// Precedes the step ID where **Show the command** was used. The number is then the ID of the command's blanks.
    public static final String COMMAND = "Command:";

    /// Returns the free entry that makes an incident count as solved with help.
    public static HintBought undo(SimTime at) {
        return new HintBought(UNDO, 1, 0, at);
    }

    /// Returns the ID of the step in which it showed a command; empty for any other hint.
    public Optional<String> commandStep() {
        return Optional.of(step).filter(id -> id.startsWith(COMMAND)).map(id -> id.substring(COMMAND.length()));
    }

    public boolean isUndo() {
        return step.equals(UNDO);
    }

    /// Returns whether it is a wrong guess with `Repair-Fault`, and not a hint of the lab.
    public boolean isWrongRepair() {
        return step.equals(WrongRepairs.STEP);
    }
}
