package io.faultline.authoring;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.faultline.account.access.ForInstructors;
import io.faultline.coordination.gate.BudgetExceededException;
import io.faultline.coordination.gate.WorkGate;
import io.faultline.coordination.gate.WorkKind;
import io.faultline.coordination.gate.WorkOwner;
import io.faultline.coordination.gate.WorkRequest;
import io.faultline.rehearsal.exercise.Demonstration;
import io.faultline.rehearsal.exercise.ExerciseException;
import io.faultline.rehearsal.exercise.ExerciseGenerator;
import io.faultline.rehearsal.exercise.ExerciseProposal;
import io.faultline.rehearsal.exercise.ExerciseQuestion;
import io.faultline.rehearsal.exercise.ExerciseSelection;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.sandbox.SandboxHistory;
import io.faultline.workbench.sandbox.SandboxHistory.Position;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.springframework.stereotype.Service;
import tools.jackson.databind.json.JsonMapper;

/// Turns a stopped [SolutionRecording] into the draft of a lab, and keeps what the instructor has entered
/// for it.
@Service
public class RecordedExercises {

    private static final int MAX_SETTINGS_CHARACTERS = 1_000_000;
    private static final JsonMapper JSON = JsonMapper.builder()
            .addMixIn(ExerciseQuestion.class, QuestionTypes.class)
            .build();

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
    @JsonSubTypes({
        @JsonSubTypes.Type(value = ExerciseQuestion.MultipleChoice.class, name = "choice"),
        @JsonSubTypes.Type(value = ExerciseQuestion.Numeric.class, name = "number"),
        @JsonSubTypes.Type(value = ExerciseQuestion.FreeText.class, name = "text")
    })
    private interface QuestionTypes {}

    private final SolutionRecordingTable table;
    private final AuthoredLabTables labs;
    private final DraftAccess access;
    private final Workbench workbench;
    private final LabDrafts drafts;
    private final WorkGate gate;

    RecordedExercises(
            SolutionRecordingTable table,
            AuthoredLabTables labs,
            DraftAccess access,
            Workbench workbench,
            LabDrafts drafts,
            WorkGate gate) {
        this.table = table;
        this.labs = labs;
        this.access = access;
        this.workbench = workbench;
        this.drafts = drafts;
        this.gate = gate;
    }

    /// Returns the commands before and during a recording.
    ///
    /// @throws AuthoringException if the recording is running or was discarded
    @ForInstructors
    public Demonstration demonstration(long id) {
        SolutionRecording recording = require(id);
        Position start = recording.start();
        Position end = recording
                .end()
                .orElseThrow(() -> new AuthoringException("The recording is running. Stop it in the sandbox first."));
        SandboxHistory history = workbench.sandboxHistory(recording.sandbox()).get();
        return new Demonstration(
                history.blueprint(),
                history.seed(),
                history.commands(Position.START, start),
                start.time(),
                history.commands(start, end),
                end.time());
    }

    /// Proposes checks and constraints in the background. The result can fail with an [AuthoringException].
    @ForInstructors
    public CompletableFuture<ExerciseProposal> propose(long id) {
        Demonstration demonstration = demonstration(id);
        return analyze(checkpoint -> ExerciseGenerator.propose(demonstration, checkpoint));
    }

    /// Generates the files for [#saveLab] in the background. The result can fail with an
    /// [AuthoringException].
    @ForInstructors
    public CompletableFuture<Map<String, String>> generate(long id, ExerciseSelection selection) {
        Demonstration demonstration = demonstration(id);
        return analyze(checkpoint -> ExerciseGenerator.generate(demonstration, selection, checkpoint));
    }

    /// Returns the lab that was generated from a recording, unless it has been deleted.
    @ForInstructors
    public Optional<AuthoredLab> findLab(long id) {
        return require(id)
                .lab()
                .flatMap(lab -> labs.findVisible(access.requireAuthor(), lab))
                .filter(lab -> lab.deletedAt().isEmpty());
    }

    /// Creates the recording's lab or replaces its files if they differ, starts its full check, and
    /// returns its ID.
    @ForInstructors
    public String saveLab(long id, Map<String, String> files) {
        DraftLimits.require(files);
        Optional<AuthoredLab> unchanged =
                findLab(id).filter(existing -> labs.findTexts(existing.id()).equals(files));
        if (unchanged.isPresent()) {
            table.setLab(id, unchanged.get());
            return unchanged.get().id();
        }
        byte[] zip = LabZip.write(files);
        String lab = findLab(id)
                .map(existing ->
                        drafts.regenerate(existing.id(), zip, require(id).labVersion()))
                .orElseGet(() -> drafts.upload(zip))
                .id();
        table.setLab(id, drafts.get(lab));
        drafts.startFullCheck(lab);
        return lab;
    }

    /// Returns what [#saveInput] has stored last.
    @ForInstructors
    public Optional<ExerciseInput> findInput(long id) {
        return table.findSettings(require(id).id()).map(json -> JSON.readValue(json, ExerciseInput.class));
    }

    /// Stores the instructor's input, which may be incomplete.
    @ForInstructors
    public void saveInput(long id, ExerciseInput input) {
        String json = DraftLimits.clean(JSON.writeValueAsString(input));
        if (json.length() > MAX_SETTINGS_CHARACTERS) {
            throw new AuthoringException("The texts have more than 1,000,000 characters. Shorten them.");
        }
        table.setSettings(require(id).id(), json);
    }

    private SolutionRecording require(long id) {
        return table.find(access.requireAuthor(), id).orElseThrow(SolutionRecordings::discarded);
    }

    /// Runs a job that regularly calls its argument.
    private <T> CompletableFuture<T> analyze(Function<Runnable, T> job) {
        return gate.submit(WorkRequest.of(WorkKind.EXERCISE, WorkOwner.account(access.requireAuthor())), permit -> {
            try {
                return job.apply(() -> {
                    permit.checkpoint();
                    permit.requireFreeHeap();
                });
            } catch (BudgetExceededException exceeded) {
                throw new AuthoringException(
                        exceeded.getMessage() + " Record a shorter solution, or use a smaller environment.");
            } catch (ExerciseException refused) {
                throw new AuthoringException(String.valueOf(refused.getMessage()));
            }
        });
    }
}
