package io.faultline.workbench;

import io.faultline.account.CurrentPerson;
import io.faultline.account.access.ForSignedIn;
import io.faultline.coordination.gate.WorkGate;
import io.faultline.coordination.gate.WorkKind;
import io.faultline.coordination.gate.WorkOwner;
import io.faultline.coordination.gate.WorkRequest;
import io.faultline.fabric.state.FabricState;
import io.faultline.lab.course.FinalExamPlan;
import io.faultline.lab.reader.LabFolder;
import io.faultline.rehearsal.Play;
import io.faultline.rehearsal.SolutionPlayer;
import io.faultline.workbench.library.Labs;
import io.faultline.workbench.model.Purpose;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.springframework.stereotype.Service;

/// Provides the state that the reference solution of a build lab reaches in the variant of an attempt. A build lab
/// is one of the catalog that has acceptance tests. Nothing is stored or calculated in advance.
@Service
public class ReferenceDesigns {

    private static final String SOLUTION = "golden";

    /// What a result can show.
    public sealed interface Reference {

        /// The attempt is not submitted, or its lab is not a build lab.
        record None() implements Reference {}

        record Withheld(String reason) implements Reference {}

        /// The solutions are not stored with a revision, so only the current one has any.
        record OtherRevision() implements Reference {}

        /// The solution is being played.
        ///
        /// @param state fails if the server is busy or the solution is not valid
        /// @param scenario the same requirements as a scenario file for the advisor, if the lab has one
        record Available(CompletableFuture<FabricState> state, Optional<String> scenario) implements Reference {}
    }

    private final Labs labs;
    private final Workbench workbench;
    private final WorkGate gate;
    private final CurrentPerson current;

    ReferenceDesigns(Labs labs, Workbench workbench, WorkGate gate, CurrentPerson current) {
        this.labs = labs;
        this.workbench = workbench;
        this.gate = gate;
        this.current = current;
    }

    /// Returns the reference for an attempt that the caller has entered, and starts to calculate it if it may be shown.
    @ForSignedIn
    public Reference of(Attempt attempt) {
        Optional<Play> built = attempt.play()
                .filter(play -> play.lab().hasAcceptanceTests() && !play.lab().isIncident())
                .filter(play -> labs.folder(play.lab().id()).isPresent()
                        || play.lab().id().equals(FinalExamPlan.BUILD_ID));
        if (built.isEmpty() || attempt.handedIn().isEmpty()) {
            return new Reference.None();
        }
        Optional<String> withheld = withheldBecause(attempt);
        if (withheld.isPresent()) {
            return new Reference.Withheld(withheld.get());
        }
        Play play = built.get();
        Optional<LabFolder> folder = labs.folderOf(play.lab(), play.variant().seed());
        if (folder.isEmpty()) {
            return new Reference.OtherRevision();
        }
        var request = WorkRequest.of(
                WorkKind.TRY_COMPARISON, WorkOwner.account(current.require().id()));
        return new Reference.Available(
                gate.submit(request, _ -> SolutionPlayer.finalState(folder.get(), play, SOLUTION)),
                folder.get().read("scenario.yaml").map(play.variant()::text));
    }

    private Optional<String> withheldBecause(Attempt attempt) {
        if (attempt.isReadOnly()) {
            return Optional.empty();
        }
        if (attempt.purpose() == Purpose.WITHHELD || attempt.purpose() == Purpose.UNRELEASED) {
            return Optional.of("It appears when your instructor releases the grades.");
        }
        if (!attempt.disclosure(true).showsAnswers()) {
            return Optional.of("It is hidden while you have a graded attempt left.");
        }
        // A learner can view earlier attempts after submitting an exam that others still take.
        return workbench
                .restrictions()
                .ofPractice(attempt.task())
                .map(_ -> "It is hidden while this lab is reserved for graded work.");
    }
}
