package io.faultline.workbench;

import io.faultline.account.person.PersonId;
import io.faultline.blueprint.Blueprint;
import io.faultline.blueprint.Script;
import io.faultline.blueprint.ScriptFile;
import io.faultline.coordination.gate.BudgetExceededException;
import io.faultline.coordination.gate.WorkGate;
import io.faultline.coordination.gate.WorkKind;
import io.faultline.coordination.gate.WorkOwner;
import io.faultline.coordination.gate.WorkPermit;
import io.faultline.coordination.gate.WorkRequest;
import io.faultline.kernel.SimTime;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.stored.StoredLabUpgrade;
import io.faultline.workbench.live.ScriptPlayback;
import io.faultline.workbench.live.Surroundings;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Beginning;
import io.faultline.workbench.model.JournalLine;
import io.faultline.workbench.model.Opening;
import io.faultline.workbench.model.RetryPoint;
import io.faultline.workbench.replay.Branch;
import io.faultline.workbench.replay.Tasks;
import io.faultline.workbench.sandbox.ImportedSandbox;
import io.faultline.workbench.sandbox.Prepared;
import io.faultline.workbench.sandbox.SandboxHistory;
import io.faultline.workbench.store.AttemptDeletion;
import io.faultline.workbench.store.AttemptTables;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Opens sandboxes that have a history already, and reads the history of a sandbox.
final class Sandboxes {
    private static final int LONGEST_FILE = 1_000_000;

    private static final String ENVIRONMENT = "environment";

    private final OpenAttempts attempts;
    private final Surroundings around;

    private final WorkGate gate;

    Sandboxes(OpenAttempts attempts, Surroundings around, WorkGate gate) {
        this.gate = gate;
        this.attempts = attempts;
        this.around = around;
    }

    /// Opens a sandbox in the background. If the future is cancelled, no sandbox is left behind.
    <T> CompletableFuture<T> inBackground(PersonId owner, Supplier<T> open, Function<T, AttemptId> id) {
        return inBackground(owner, request(owner), open, id);
    }

    private <T> CompletableFuture<T> inBackground(
            PersonId owner, WorkRequest request, Supplier<T> open, Function<T, AttemptId> id) {
        var created = new CompletableFuture<AttemptId>();
        CompletableFuture<T> result = gate.submit(request, _ -> {
            T sandbox = open.get();
            created.complete(id.apply(sandbox));
            return sandbox;
        });
        var _ = result.whenComplete((_, _) -> {
            if (result.isCancelled()) {
                var _ = created.thenAccept(unwanted -> delete(owner, List.of(unwanted)));
            }
        });
        return result;
    }

    /// Opens a paused copy of anyone's sandbox in the background, without its console and its Undo.
    CompletableFuture<AttemptId> copy(PersonId owner, Opening source, RetryPoint moment) {
        Supplier<AttemptId> open = () -> {
            Beginning beginning = around.tasks().of(source);
            Branch branch = Branch.of(
                    around.replay(),
                    beginning,
                    around.lines().written(source.id()),
                    moment,
                    new Branch.Knowledge(source.id(), List.of(), List.of(), false));
            return new SeededAttempt(beginning, branch.run(), branch.lines(), branch.stretches(), List.of())
                    .open(owner, around.wall().instant(), attempts, around, _ -> {});
        };
        return inBackground(owner, WorkRequest.of(WorkKind.SHARED_SANDBOX, WorkOwner.account(owner)), open, id -> id);
    }

    /// Opens an environment of the editor. It is small and has no commands, so it needs no slot.
    AttemptId openEmpty(PersonId owner, String title, String yaml) {
        gate.requireCapacity(request(owner));
        Beginning beginning = Tasks.own(title, yaml, Blueprint.read("own.yaml", yaml));
        return open(owner, beginning, new Prepared(title, yaml, List.of(), SimTime.ZERO), () -> {});
    }

    /// @throws ProblemException if the blueprint is invalid or too large, or running takes too long
    AttemptId open(PersonId owner, Prepared prepared) {
        return open(
                owner,
                prepared,
                "Replay a smaller design.",
                blueprint -> Tasks.own(prepared.title(), prepared.blueprint(), blueprint));
    }

    /// Opens a confidential sandbox.
    ///
    /// @throws ProblemException if the blueprint is invalid or too large, or running takes too long
    AttemptId openLarge(PersonId owner, Prepared prepared) {
        String advice = "Select a smaller cluster, or run it with faultline import and faultline simulate.";
        return open(
                owner,
                prepared,
                advice,
                blueprint -> Tasks.confidential(prepared.title(), prepared.blueprint(), blueprint));
    }

    private AttemptId open(PersonId owner, Prepared prepared, String advice, Function<Blueprint, Beginning> begin) {
        if (prepared.blueprint().length() > AttemptTables.LONGEST_BLUEPRINT) {
            throw refuse(ENVIRONMENT, "The environment is too large for the sandbox.", advice);
        }
        return inSlot(owner, ENVIRONMENT, advice, permit -> {
            Beginning beginning = begin.apply(Blueprint.read(ENVIRONMENT, prepared.blueprint()));
            return open(owner, beginning, prepared, permit::checkpoint);
        });
    }

    private <T> T inSlot(PersonId owner, String file, String advice, Function<WorkPermit, T> work) {
        try {
            return gate.call(request(owner), work);
        } catch (BudgetExceededException exceeded) {
            throw refuse(file, exceeded.getMessage(), advice);
        }
    }

    private static WorkRequest request(PersonId owner) {
        return WorkRequest.of(WorkKind.SANDBOX, WorkOwner.account(owner));
    }

    private AttemptId open(PersonId owner, Beginning beginning, Prepared prepared, Runnable checkpoint) {
        var playback = new ScriptPlayback(around.replay().fresh(beginning), checkpoint);
        if (prepared.journaled()) {
            return openJournal(owner, beginning, prepared, playback);
        }
        prepared.lines().forEach(line -> playback.submitAt(line.at(), line.text()));
        playback.advanceTo(prepared.until());
        return open(owner, beginning, playback);
    }

    private AttemptId openJournal(PersonId owner, Beginning beginning, Prepared prepared, ScriptPlayback playback) {
        List<JournalLine> journal = new ArrayList<>();
        for (Prepared.Line line : prepared.lines()) {
            playback.advanceTo(line.at());
            journal.add(JournalLine.of(journal.size() + 1L, line.at(), JournalLine.Kind.COMMAND, line.text()));
            playback.run().replay(journal.getLast());
        }
        playback.advanceTo(prepared.until());
        return new SeededAttempt(beginning, playback.run(), journal, List.of(), List.of())
                .open(owner, around.wall().instant(), attempts, around, _ -> {});
    }

    /// Opens a blueprint, and runs its script if it has one.
    ///
    /// @throws ProblemException if the file is invalid or too large, or its script takes too long
    ImportedSandbox open(PersonId owner, String file, String text) {
        if (text.length() > LONGEST_FILE) {
            throw refuse(file, "The file has more than 1,000,000 characters.", "Run it with faultline simulate.");
        }
        return inSlot(owner, file, "Shorten the script, or run it with faultline simulate.", permit -> {
            permit.setBudget(ScriptPlayback.TIME_LIMIT);
            Script script = Script.read(file, text);
            String yaml = ScriptFile.blueprintOf(file, text);
            Blueprint blueprint = script.blueprint();
            Beginning beginning = Tasks.own(blueprint.title(), yaml, blueprint, script.seed());
            var playback = new ScriptPlayback(around.replay().fresh(beginning), permit::checkpoint);
            playback.play(script);
            return new ImportedSandbox(
                    open(owner, beginning, playback),
                    script.blueprint().warnings().stream()
                            .map(Problem::toString)
                            .toList());
        });
    }

    private AttemptId open(PersonId owner, Beginning beginning, ScriptPlayback playback) {
        return new SeededAttempt(beginning, playback.run(), playback.lines(), List.of(), playback.console())
                .open(owner, around.wall().instant(), attempts, around, _ -> {});
    }

    private static ProblemException refuse(String file, String message, String suggestion) {
        return ProblemException.of(Problem.at(file, 0, "", message).maybe(suggestion));
    }

    /// Deletes those of the attempts that are sandboxes of the owner, with all attempts that were derived from them.
    ///
    /// @return those of the given IDs that were deleted
    Set<AttemptId> delete(PersonId owner, Collection<AttemptId> ids) {
        AttemptDeletion deletion = around.attempts().deletion();
        Set<AttemptId> own =
                ids.stream().filter(id -> deletion.isSandboxOf(owner, id)).collect(Collectors.toSet());
        Set<AttemptId> all = deletion.withCopies(own);
        attempts.delete(
                all,
                () -> around.journal().inTransaction(() -> {
                    attempts.revokeLeases(all);
                    return deletion.delete(all);
                }));
        return own;
    }

    SandboxHistory history(Opening sandbox) {
        return new SandboxHistory(
                StoredLabUpgrade.readSandbox(sandbox.blueprint()),
                sandbox.seed(),
                around.lines().written(sandbox.id()));
    }
}
