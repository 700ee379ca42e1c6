package io.faultline.ui.lab.sandbox;

import io.faultline.coordination.gate.BudgetExceededException;
import io.faultline.coordination.gate.WorkGate;
import io.faultline.coordination.gate.WorkKind;
import io.faultline.coordination.gate.WorkPriority;
import io.faultline.coordination.gate.WorkRequest;
import io.faultline.coordination.gate.WorkSteps;
import io.faultline.kernel.SimTime;
import io.faultline.planning.runbook.Runbook;
import io.faultline.planning.runbook.RunbookProcedure;
import io.faultline.planning.runbook.RunbookStep;
import io.faultline.planning.runbook.rehearse.ProcedureRecording.RecordedCommand;
import io.faultline.planning.runbook.rehearse.ProcedureRecording.ScriptId;
import io.faultline.planning.runbook.rehearse.RehearsalCheck;
import io.faultline.planning.runbook.rehearse.RehearsalProgress;
import io.faultline.planning.runbook.rehearse.RehearsalVerdict;
import io.faultline.ui.work.PageWork;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.model.JournalLine;
import io.faultline.workbench.model.RetryPoint;
import io.faultline.workbench.sandbox.SandboxHistory;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks the stored history of a rehearsal in the background, for one page.
public final class RehearsalSession {

    private static final Logger LOG = LoggerFactory.getLogger(RehearsalSession.class);
    private static final long SLICE_NANOS = 30_000_000;

    private final RunbookProcedure procedure;
    private final Attempt attempt;
    private final Supplier<SandboxHistory> history;
    private final WorkGate gate = PageWork.gate();
    private final WorkRequest workRequest =
            PageWork.request(WorkKind.REHEARSAL_CHECK).withPriority(WorkPriority.OPEN_ATTEMPT);
    private CompletableFuture<?> latest = CompletableFuture.allOf();
    private volatile boolean closed;

    /// Used only on the background thread, by one request at a time.
    private @Nullable RehearsalCheck check;

    /// Prepares for a stored runbook. Earlier releases stored all procedures, which are then taken as one.
    public RehearsalSession(Runbook runbook, Attempt attempt, Supplier<SandboxHistory> history) {
        procedure = runbook.procedures().size() == 1
                ? runbook.procedures().getFirst()
                : new RunbookProcedure(runbook.title(), "", runbook.steps(), List.of());
        this.attempt = attempt;
        this.history = history;
    }

    RunbookProcedure procedure() {
        return procedure;
    }

    Attempt attempt() {
        return attempt;
    }

    RetryPoint.AfterLines start() {
        return procedure
                .recording()
                .map(recording -> new RetryPoint.AfterLines(recording.before().size(), recording.start()))
                .orElse(new RetryPoint.AfterLines(0, SimTime.ZERO));
    }

    CompletableFuture<RehearsalProgress> progress(boolean readOnly) {
        return procedure.recording().isEmpty()
                ? CompletableFuture.completedFuture(RehearsalProgress.NONE)
                : request(readOnly, RehearsalCheck::progress);
    }

    CompletableFuture<RehearsalVerdict> verdict(boolean readOnly, Set<ScriptId> passed) {
        if (procedure.recording().isEmpty() || procedure.status() != RunbookStep.Status.PASSED) {
            return CompletableFuture.completedFuture(
                    RehearsalVerdict.notChecked(
                            procedure.recording().isEmpty()
                                    ? "This rehearsal was opened by an earlier version. To get a result, start a new one from the runbook."
                                    : "The automated run of this procedure failed, so there is no final state to compare with."));
        }
        return request(readOnly, replayed -> replayed.verdict(procedure::describe, passed));
    }

    private <T> CompletableFuture<T> request(boolean readOnly, Function<RehearsalCheck, T> question) {
        CompletableFuture<T> answer = latest.handle((_, _) -> readOnly)
                .thenCompose(_ -> readOnly ? CompletableFuture.allOf() : attempt.storeClock())
                .thenApplyAsync(_ -> history.get(), Thread::startVirtualThread)
                .thenCompose(stored -> replay(stored, question));
        latest = answer;
        return answer;
    }

    private <T> CompletableFuture<T> replay(SandboxHistory stored, Function<RehearsalCheck, T> question) {
        List<RecordedCommand> journal = stored.journal().lines().stream()
                .filter(line -> line.kind() == JournalLine.Kind.COMMAND && !line.isSpoiled())
                .map(line -> new RecordedCommand(line.at(), line.text()))
                .toList();
        var answer = new CompletableFuture<T>();
        WorkSteps steps = () -> {
            if (closed) {
                return false;
            }
            if (check == null) {
                check = new RehearsalCheck(
                        stored.blueprint(), procedure.recording().orElseThrow());
            }
            check.load(journal, stored.journal().end());
            long began = System.nanoTime();
            while (check.advance()) {
                if (System.nanoTime() - began > SLICE_NANOS) {
                    return true;
                }
            }
            answer.complete(question.apply(check));
            return false;
        };
        gate.submitSteps(workRequest, steps, failure -> {
            check = null;
            answer.completeExceptionally(failure);
        });
        return answer;
    }

    /// Returns what to show for a request that has failed.
    static RehearsalVerdict explain(Throwable failure) {
        if (failure instanceof BudgetExceededException exceeded) {
            return RehearsalVerdict.notChecked(exceeded.getMessage());
        }
        LOG.warn("A rehearsal could not be checked", failure);
        return RehearsalVerdict.notChecked("The check stopped with an error. Select Finish to try again.");
    }

    /// Abandons the work for a page that has gone.
    void close() {
        closed = true;
    }
}
