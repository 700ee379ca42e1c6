package io.faultline.planning.workshop;

import io.faultline.account.access.ForAnyone;
import io.faultline.account.access.ForSignedIn;
import io.faultline.coordination.gate.WorkFutures;
import io.faultline.planning.runbook.Runbook;
import io.faultline.planning.runbook.RunbookProcedure;
import io.faultline.planning.runbook.RunbookStep;
import io.faultline.planning.runbook.rehearse.ProcedureRecording;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.workbench.Prepared;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.AttemptTry;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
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
    /// @param revision that of the workshop's inputs from which the runbook was made
    /// @param procedure one of the runbook that has a recording
    /// @throws ProblemException if the runbook is too large to store
    @ForSignedIn
    public CompletableFuture<AttemptId> open(WorkshopId id, int revision, Runbook runbook, RunbookProcedure procedure) {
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
                revision,
                new Prepared("Rehearsal: " + procedure.title(), runbook.blueprint(), lines, recording.start(), true));
        return WorkFutures.cancelling(opened, opened.thenApply(sandbox -> {
            sql.sql("update workshop_sandbox set runbook = ?, procedure_key = ? where attempt_id = ?")
                    .params(json, key(runbook, procedure), sandbox.value())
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
        return workbench.tries(sandbox).stream().findFirst().map(AttemptTry::id).orElse(sandbox);
    }

    /// Stores whether a rehearsal has passed, unless an exam has closed the caller's workshops.
    ///
    /// @throws org.springframework.security.access.AccessDeniedException if the caller is not the facilitator
    @ForSignedIn
    public void saveResult(WorkshopId id, AttemptId sandbox, boolean passed) {
        if (workbench.restrictions().advisor().isPresent()) {
            return;
        }
        AttemptId first = firstTry(sandbox);
        if (!facilitation.sandboxes(id).contains(first)) {
            throw WorkshopStore.noAccess();
        }
        store.change(
                id,
                _ -> sql.sql("update workshop_sandbox set rehearsal_passed = ? where attempt_id = ?")
                        .params(passed, first.value())
                        .update());
    }

    /// Returns whether the newest finished rehearsal passed, by the title of its procedure. Rehearsals of other
    /// scripts or in another environment do not count.
    @ForAnyone
    public Map<String, Boolean> results(WorkshopId id, BrowserToken browser, Runbook runbook) {
        if (workshops.find(id, browser).isEmpty()) {
            throw WorkshopStore.noAccess();
        }
        Map<String, String> titles = new HashMap<>();
        runbook.procedures().forEach(procedure -> titles.put(key(runbook, procedure), procedure.title()));
        Map<String, Boolean> results = new HashMap<>();
        sql.sql("""
                select procedure_key, rehearsal_passed from workshop_sandbox
                where workshop_id = ? and rehearsal_passed is not null order by attempt_id""").param(id.value()).query(row -> {
            String title = titles.get(row.getString(1));
            if (title != null) {
                results.put(title, row.getBoolean(2));
            }
        });
        return results;
    }

    private static String key(Runbook runbook, RunbookProcedure procedure) {
        String content = runbook.blueprint()
                + procedure.title()
                + procedure.steps().stream().map(RunbookStep::script).toList();
        return UUID.nameUUIDFromBytes(content.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
