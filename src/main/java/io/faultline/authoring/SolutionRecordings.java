package io.faultline.authoring;

import io.faultline.account.access.ForInstructors;
import io.faultline.account.access.ForSignedIn;
import io.faultline.account.person.PersonId;
import io.faultline.kernel.SimTime;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Task;
import io.faultline.workbench.sandbox.SandboxHistory;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.stereotype.Service;

/// Starts and stops the recording of a solution in an instructor's own sandbox. A sandbox has at most one
/// unfinished recording. [RecordedExercises] turns it into a lab.
@Service
public class SolutionRecordings {

    /// The journal completes its futures on the thread that commits, which must not wait for other SQL.
    private static final Executor OWN_THREAD = Thread::startVirtualThread;

    private final SolutionRecordingTable table;
    private final AuthoredLabTables labs;
    private final DraftAccess access;
    private final Workbench workbench;

    SolutionRecordings(SolutionRecordingTable table, AuthoredLabTables labs, DraftAccess access, Workbench workbench) {
        this.table = table;
        this.labs = labs;
        this.access = access;
        this.workbench = workbench;
    }

    /// Returns whether the caller can record in an attempt. An imported inventory is confidential, so it
    /// cannot become a lab.
    @ForSignedIn
    public boolean canRecord(Attempt attempt) {
        return attempt.task() instanceof Task.FreeBench
                && !attempt.task().equals(Task.FreeBench.CONFIDENTIAL)
                && !attempt.isReadOnly()
                && attempt.closed().isEmpty()
                && access.isAuthor();
    }

    /// Returns the unfinished recording of a sandbox. A running recording moves to a retry that shares its
    /// start.
    @ForInstructors
    public Optional<SolutionRecording> enter(AttemptId sandbox) {
        PersonId owner = access.requireAuthor();
        return table.findUnfinished(owner, sandbox).or(() -> {
            findInherited(owner, sandbox).ifPresent(recording -> table.moveRunning(recording.id(), sandbox));
            return table.findUnfinished(owner, sandbox);
        });
    }

    private Optional<SolutionRecording> findInherited(PersonId owner, AttemptId sandbox) {
        return workbench.storedTries(sandbox).later().reversed().stream()
                .findFirst()
                // A reset branches at time zero, but without the commands of that instant.
                .filter(current -> current.id().equals(sandbox)
                        && (current.isUndo() || current.branchedAt().isAfter(SimTime.ZERO)))
                .flatMap(current -> table.findUnfinished(owner, current.source())
                        .filter(recording -> !recording.start().time().isAfter(current.branchedAt())
                                && recording.start().line()
                                        <= current.undoneToLine().orElse(Long.MAX_VALUE)));
    }

    /// Returns the caller's recordings that have no lab yet, the newest first.
    @ForInstructors
    public List<SolutionRecording> listUnfinished() {
        return table.findUnfinished(access.requireAuthor());
    }

    /// Returns a recording of the caller's.
    @ForInstructors
    public Optional<SolutionRecording> find(long id) {
        return table.find(access.requireAuthor(), id);
    }

    /// Returns the caller's recording from which a lab was generated.
    @ForInstructors
    public Optional<SolutionRecording> findByLab(String lab) {
        return table.findByLab(access.requireAuthor(), lab);
    }

    /// Starts recording at the sandbox's current state, unless it has an unfinished recording already.
    @ForInstructors
    public CompletableFuture<SolutionRecording> start(AttemptId sandbox) {
        PersonId owner = access.requireAuthor();
        Attempt attempt = workbench.enter(sandbox);
        if (!canRecord(attempt)) {
            throw new AccessDeniedException("A solution cannot be recorded in this attempt.");
        }
        Supplier<SandboxHistory> history = workbench.sandboxHistory(sandbox);
        return attempt.storeClock()
                .thenApplyAsync(_ -> insert(owner, sandbox, history.get().end()), OWN_THREAD);
    }

    private SolutionRecording insert(PersonId owner, AttemptId sandbox, SandboxHistory.Position start) {
        return access.inTransaction(() -> {
            labs.lockOwner(owner);
            if (table.findUnfinished(owner, sandbox).isEmpty()) {
                table.insert(sandbox, start);
            }
            return table.findUnfinished(owner, sandbox).orElseThrow();
        });
    }

    /// Pauses the sandbox and ends the recording there.
    ///
    /// @return completed with an [AuthoringException] if it has no command; the recording then continues
    @ForInstructors
    public CompletableFuture<SolutionRecording> stop(long id) {
        PersonId owner = access.requireAuthor();
        Optional<SolutionRecording> found = find(id);
        if (found.isEmpty()) {
            return CompletableFuture.failedFuture(discarded());
        }
        SolutionRecording recording = found.get();
        Supplier<SandboxHistory> history = workbench.sandboxHistory(recording.sandbox());
        Attempt attempt = workbench.enter(recording.sandbox());
        return attempt.storeClock()
                .thenRunAsync(() -> requireCommands(recording, history.get()), OWN_THREAD)
                .thenCompose(_ -> attempt.pause())
                .thenApplyAsync(
                        _ -> {
                            table.stop(id, history.get().end());
                            return table.find(owner, id).orElseThrow(SolutionRecordings::discarded);
                        },
                        OWN_THREAD);
    }

    private static void requireCommands(SolutionRecording recording, SandboxHistory history) {
        if (history.commands(recording.start(), history.end()).isEmpty()) {
            throw new AuthoringException("Nothing has been recorded yet. Make a change with a menu or in the console. "
                    + "Commands that only read, such as Get-VM, are not recorded.");
        }
    }

    /// Continues an unfinished recording. It then includes what was done since it stopped.
    @ForInstructors
    public void resume(long id) {
        find(id).ifPresent(recording -> table.resume(recording.id()));
    }

    /// Deletes an unfinished recording. Its sandbox does not change.
    @ForInstructors
    public void discard(long id) {
        find(id).ifPresent(recording -> table.deleteUnfinished(recording.id()));
    }

    static AuthoringException discarded() {
        return new AuthoringException("The recording was discarded. Record the solution again.");
    }
}
