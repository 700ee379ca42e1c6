package io.faultline.planning.workshop;

import io.faultline.planning.runbook.rehearse.ProcedureRecording.ScriptId;
import io.faultline.planning.runbook.rehearse.RehearsalVerdict;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/// What a workshop keeps of a rehearsal. It needs no runbook of today's release. The component names are stored.
///
/// @param procedure its title when the rehearsal was opened
/// @param designTitle likewise
/// @param subject empty if an earlier release opened the rehearsal
/// @param result that of the last Finish, in any try
public record StoredRehearsal(
        String procedure,
        String designTitle,
        Optional<Subject> subject,
        Optional<PassedScripts> passed,
        Optional<Result> result) {

    /// The design that is rehearsed.
    ///
    /// @param revision that of the workshop's inputs from which the runbook was made
    public record Subject(String cluster, String designKey, int revision) {}

    /// The scripts that have passed in the latest try. A check leaves no other trace once its output is gone.
    public record PassedScripts(long attempt, Set<ScriptId> scripts) {}

    /// A verdict of Passed or Failed.
    ///
    /// @param attempt the try that was finished; the first if an earlier release stored the result
    /// @param finishedAt empty if an earlier release stored the result
    public record Result(long attempt, Optional<Instant> finishedAt, RehearsalVerdict verdict) {}

    /// Returns the scripts that have passed in a try.
    public Set<ScriptId> passedIn(long attempt) {
        return passed.filter(stored -> stored.attempt() == attempt)
                .map(PassedScripts::scripts)
                .orElse(Set.of());
    }

    StoredRehearsal with(PassedScripts scripts) {
        return new StoredRehearsal(procedure, designTitle, subject, Optional.of(scripts), result);
    }

    StoredRehearsal with(Result latest) {
        return new StoredRehearsal(procedure, designTitle, subject, passed, Optional.of(latest));
    }
}
