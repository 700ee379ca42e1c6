package io.faultline.planning.runbook.rehearse;

import io.faultline.kernel.SimTime;
import java.util.List;

/// The commands with which the automated run reached and carried out a procedure. The component names are stored.
///
/// @param before      the commands that lead from the blueprint to the start of the procedure
/// @param fingerprint of the event history at the end, to detect a simulator that behaves differently
public record ProcedureRecording(
        List<RecordedCommand> before, SimTime start, List<RecordedScript> scripts, long fingerprint) {

    /// A command in the canonical text of a journal.
    public record RecordedCommand(SimTime at, String text) {}

    /// Identifies the script of a step, or that of the simulator event before it.
    ///
    /// @param step the index in the procedure, from 0
    public record ScriptId(int step, boolean event) {}

    /// One script that ran. A check or a wait has no commands.
    public record RecordedScript(ScriptId id, List<RecordedCommand> commands, SimTime end) {}
}
