package io.faultline.ui.authoring;

import io.faultline.authoring.LabDrafts;
import io.faultline.authoring.LabPublication;
import io.faultline.authoring.LabPublishing;
import io.faultline.authoring.PublicationRequests;
import io.faultline.authoring.RecordedExercises;
import io.faultline.authoring.SolutionRecording;
import io.faultline.authoring.SolutionRecordings;
import io.faultline.coordination.gate.WorkFutures;
import io.faultline.course.classes.CourseClass;
import io.faultline.rehearsal.exercise.ExerciseSelection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.springframework.security.concurrent.DelegatingSecurityContextExecutor;
import org.springframework.security.core.context.SecurityContextHolderStrategy;
import org.springframework.stereotype.Component;

/// The services that take a recording to a preview or a class.
@Component
record ExerciseServices(
        SolutionRecordings recordings,
        RecordedExercises exercises,
        LabDrafts drafts,
        LabPublishing publishing,
        PublicationRequests requests,
        SecurityContextHolderStrategy contexts) {

    /// Generates and saves the lab, and passes its ID on. This continues as the caller unless it is cancelled.
    CompletableFuture<String> saveLab(long recording, ExerciseSelection selection, Consumer<String> next) {
        var asCaller = new DelegatingSecurityContextExecutor(Thread::startVirtualThread, contexts.getContext());
        asCaller.setSecurityContextHolderStrategy(contexts);
        var generated = exercises.generate(recording, selection);
        var saved = generated.thenApplyAsync(
                files -> {
                    String lab = exercises.saveLab(recording, files);
                    next.accept(lab);
                    return lab;
                },
                asCaller);
        return WorkFutures.cancelling(generated, saved);
    }

    /// Returns whether the recording's lab has been changed in the editor since it was generated.
    boolean hasEditedFiles(long recording) {
        long generated =
                recordings.find(recording).map(SolutionRecording::labVersion).orElse(0L);
        return exercises
                .findLab(recording)
                .filter(lab -> lab.draftVersion() != generated)
                .isPresent();
    }

    /// Requests the publication to a class, which keeps its choice of whether the lab is offered for practice.
    void publish(String lab, CourseClass into) {
        boolean practice = findTarget(lab, into)
                .flatMap(LabPublishing.Target::publication)
                .filter(LabPublication::practice)
                .isPresent();
        requests.submit(into.id(), lab, practice);
    }

    Optional<LabPublishing.Target> findTarget(String lab, CourseClass into) {
        return publishing.targets(lab).stream()
                .filter(target -> target.courseClass().id().equals(into.id()))
                .findFirst();
    }

    List<LabPublishing.Target> findTargets(long recording) {
        return exercises
                .findLab(recording)
                .map(lab -> publishing.targets(lab.id()))
                .orElse(List.of());
    }
}
