package io.faultline.planning.workshop;

import io.faultline.account.access.ForAnyone;
import io.faultline.account.access.ForSignedIn;
import io.faultline.coordination.gate.WorkFutures;
import io.faultline.planning.runbook.Runbook;
import io.faultline.planning.runbook.RunbookProcedure;
import io.faultline.planning.runbook.rehearse.ProcedureRecording;
import io.faultline.planning.runbook.rehearse.ProcedureRecording.ScriptId;
import io.faultline.planning.runbook.rehearse.RehearsalVerdict;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.sandbox.Prepared;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import tools.jackson.databind.json.JsonMapper;

/// Opens sandboxes in which a runbook is rehearsed. Each keeps its procedure, so later changes to the workshop do
/// not affect it. The component names of [Runbook] and its parts are the stored format.
@Service
public class RunbookRehearsals {

    private static final int MAX_CHARACTERS = 10_000_000;
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final JdbcClient sql;
    private final Facilitation facilitation;
    private final Workbench workbench;
    private final WorkshopStore store;
    private final Workshops workshops;

    RunbookRehearsals(
            JdbcClient sql, Facilitation facilitation, Workbench workbench, Workshops workshops, WorkshopStore store) {
        this.store = store;
        this.workshops = workshops;
        this.sql = sql;
        this.facilitation = facilitation;
        this.workbench = workbench;
    }

    /// Opens the environment as the automated run had it before a procedure. Only the facilitator may.
    ///
    /// @param procedure one of the runbook that has a recording
    /// @throws ProblemException if the runbook is too large to store
    @ForSignedIn
    public CompletableFuture<AttemptId> open(
            WorkshopId id, StoredRehearsal.Subject subject, Runbook runbook, RunbookProcedure procedure) {
        ProcedureRecording recording = procedure.recording().orElseThrow();
        List<Prepared.Line> lines = recording.before().stream()
                .map(command -> new Prepared.Line(command.at(), command.text()))
                .toList();
        // The sandbox stores the blueprint itself.
        String json = JSON.writeValueAsString(new Runbook(runbook.title(), runbook.notes(), "", List.of(procedure)));
        if (json.length() > MAX_CHARACTERS) {
            throw ProblemException.of(
                    Problem.at("the runbook", 0, "", "The runbook has more than 10,000,000 characters."));
        }
        var opened = facilitation.openSandbox(
                id,
                subject.revision(),
                new Prepared("Rehearsal: " + procedure.title(), runbook.blueprint(), lines, recording.start(), true));
        var state = new StoredRehearsal(
                procedure.title(), designTitle(runbook), Optional.of(subject), Optional.empty(), Optional.empty());
        return WorkFutures.cancelling(opened, opened.thenApply(sandbox -> {
            sql.sql("update workshop_sandbox set runbook = ?, rehearsal = ? where attempt_id = ?")
                    .params(json, JSON.writeValueAsString(state), sandbox.value())
                    .update();
            return sandbox;
        }));
    }

    /// Returns the runbook of a sandbox or of any of its tries, without its blueprint; empty if it is no rehearsal.
    /// It has one procedure, or all without recordings if an earlier release stored it.
    ///
    /// @throws org.springframework.security.access.AccessDeniedException if the caller may not see the sandbox
    @ForSignedIn
    public Optional<Runbook> find(AttemptId sandbox) {
        return sql.sql("select runbook from workshop_sandbox where attempt_id = ? and runbook is not null")
                .param(firstTry(sandbox).value())
                .query(String.class)
                .optional()
                .map(json -> JSON.readValue(json, Runbook.class));
    }

    private AttemptId firstTry(AttemptId sandbox) {
        return workbench.storedTries(sandbox).first();
    }

    /// Returns the passed steps and the result of a sandbox or of any of its tries; empty if it is no rehearsal.
    ///
    /// @throws org.springframework.security.access.AccessDeniedException if the caller may not see the sandbox
    @ForSignedIn
    public Optional<StoredRehearsal> findState(AttemptId sandbox) {
        return read("attempt_id = ?", firstTry(sandbox).value()).stream().findFirst();
    }

    /// Stores which scripts have passed in a try, under the same conditions as [#saveResult].
    @ForSignedIn
    public void savePassedScripts(WorkshopId id, AttemptId sandbox, Set<ScriptId> scripts) {
        update(id, sandbox, stored -> stored.with(new StoredRehearsal.PassedScripts(sandbox.value(), scripts)));
    }

    /// Stores that a try has passed or failed, unless an exam has closed the caller's workshops.
    ///
    /// @throws org.springframework.security.access.AccessDeniedException if the caller is not the facilitator
    @ForSignedIn
    public void saveResult(WorkshopId id, AttemptId sandbox, RehearsalVerdict verdict) {
        var result = new StoredRehearsal.Result(sandbox.value(), Optional.of(store.now()), verdict);
        update(id, sandbox, stored -> stored.with(result));
    }

    private void update(WorkshopId id, AttemptId sandbox, UnaryOperator<StoredRehearsal> edit) {
        if (workbench.restrictions().advisor().isPresent()) {
            return;
        }
        AttemptId first = firstTry(sandbox);
        if (!facilitation.sandboxes(id).contains(first)) {
            throw WorkshopStore.noAccess();
        }
        store.change(
                id,
                _ -> read("attempt_id = ?", first.value())
                        .forEach(stored -> sql.sql("update workshop_sandbox set rehearsal = ? where attempt_id = ?")
                                .params(JSON.writeValueAsString(edit.apply(stored)), first.value())
                                .update()));
    }

    /// Returns the rehearsals that have a result, for all designs, in the order in which they were finished.
    @ForAnyone
    public List<StoredRehearsal> results(WorkshopId id, BrowserToken browser) {
        if (workshops.find(id, browser).isEmpty()) {
            throw WorkshopStore.noAccess();
        }
        return read("workshop_id = ? and (rehearsal is not null or rehearsal_passed is not null)", id.value()).stream()
                .filter(stored -> stored.result().isPresent())
                .sorted(Comparator.comparing(stored -> stored.result()
                        .flatMap(StoredRehearsal.Result::finishedAt)
                        .orElse(Instant.MIN)))
                .toList();
    }

    private List<StoredRehearsal> read(String condition, long id) {
        return sql.sql("select attempt_id, rehearsal, rehearsal_passed, case when rehearsal is null then runbook end"
                        + " from workshop_sandbox where runbook is not null and " + condition + " order by attempt_id")
                .param(id)
                .query((row, _) -> row.getString(2) != null
                        ? JSON.readValue(row.getString(2), StoredRehearsal.class)
                        : ofEarlierRelease(
                                row.getLong(1),
                                JSON.readValue(row.getString(4), Runbook.class),
                                Optional.ofNullable(row.getObject(3, Boolean.class))))
                .list();
    }

    private static StoredRehearsal ofEarlierRelease(long sandbox, Runbook runbook, Optional<Boolean> passed) {
        return new StoredRehearsal(
                runbook.procedures().getFirst().title(),
                designTitle(runbook),
                Optional.empty(),
                Optional.empty(),
                passed.map(one -> new StoredRehearsal.Result(
                        sandbox,
                        Optional.empty(),
                        new RehearsalVerdict(
                                one ? RehearsalVerdict.Kind.PASSED : RehearsalVerdict.Kind.FAILED,
                                List.of(),
                                List.of("An earlier version of Faultline stored this result without details.")))));
    }

    private static String designTitle(Runbook runbook) {
        return runbook.title().replaceFirst("^Runbook: ", "");
    }
}
