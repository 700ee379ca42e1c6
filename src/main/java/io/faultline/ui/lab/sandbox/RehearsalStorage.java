package io.faultline.ui.lab.sandbox;

import io.faultline.planning.runbook.rehearse.ProcedureRecording.ScriptId;
import io.faultline.planning.runbook.rehearse.RehearsalVerdict;
import io.faultline.planning.workshop.RunbookRehearsals;
import io.faultline.planning.workshop.StoredRehearsal;
import io.faultline.planning.workshop.WorkshopId;
import io.faultline.workbench.model.AttemptId;
import java.util.Optional;
import java.util.Set;

/// Reads and saves what the workshop keeps of one try of a rehearsal, for one page.
public final class RehearsalStorage {

    private final RunbookRehearsals rehearsals;
    private final WorkshopId workshop;
    private final AttemptId attempt;
    private Optional<StoredRehearsal.Result> result;
    private Set<ScriptId> passed;

    public RehearsalStorage(RunbookRehearsals rehearsals, WorkshopId workshop, AttemptId attempt) {
        this.rehearsals = rehearsals;
        this.workshop = workshop;
        this.attempt = attempt;
        Optional<StoredRehearsal> stored = rehearsals.findState(attempt);
        result = stored.flatMap(StoredRehearsal::result);
        passed = stored.map(one -> one.passedIn(attempt.value())).orElse(Set.of());
    }

    WorkshopId workshop() {
        return workshop;
    }

    Set<ScriptId> passed() {
        return passed;
    }

    /// Returns the stored result if it is that of this try.
    ///
    /// @param used whether the try has commands; earlier releases did not store which try was finished
    Optional<RehearsalVerdict> verdict(boolean used) {
        return result.filter(stored -> stored.attempt() == attempt.value()
                        || (used && stored.finishedAt().isEmpty()))
                .map(StoredRehearsal.Result::verdict);
    }

    void save(Set<ScriptId> scripts) {
        if (!scripts.equals(passed)) {
            rehearsals.savePassedScripts(workshop, attempt, scripts);
            passed = scripts;
        }
    }

    /// Saves a result, and returns what to show. A check that gives no result leaves the stored one in place.
    RehearsalVerdict save(RehearsalVerdict verdict) {
        if (verdict.kind() == RehearsalVerdict.Kind.NOT_CHECKED) {
            return verdict(true).map(stored -> stored.notCheckedAgain(verdict)).orElse(verdict);
        }
        rehearsals.saveResult(workshop, attempt, verdict);
        result = rehearsals.findState(attempt).flatMap(StoredRehearsal::result);
        return verdict;
    }
}
