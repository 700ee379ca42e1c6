package io.faultline.ui.authoring;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.dom.Element;
import com.vaadin.flow.shared.Registration;
import io.faultline.authoring.AuthoringException;
import io.faultline.authoring.LabPublishing.Target;
import io.faultline.authoring.PublicationRequest;
import io.faultline.course.classes.CourseClass;
import io.faultline.lab.Mode;
import io.faultline.rehearsal.exercise.ExerciseSelection;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.Question;
import io.faultline.ui.course.Told;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.security.access.AccessDeniedException;

/// The buttons that end a recording, and the classes that have its lab.
final class ExerciseActions extends Div {

    private static final int POLL_MILLIS = 700;

    private final ExerciseServices services;
    private final long recording;
    private final Supplier<Optional<ExerciseSelection>> validated;
    private final Component form;
    private final Told told = new Told();
    private final Element progress = new Element("progress");
    private final PublicationStatus classes = new PublicationStatus();
    private boolean busy;
    /// Runs at each poll until it returns true.
    private @Nullable BooleanSupplier waiting;

    /// Creates the buttons.
    ///
    /// @param validated returns the input, or shows its errors and returns empty
    /// @param form is locked while the lab is prepared
    ExerciseActions(
            ExerciseServices services,
            long recording,
            Supplier<Optional<ExerciseSelection>> validated,
            Component form,
            Component status) {
        this.services = services;
        this.recording = recording;
        this.validated = validated;
        this.form = form;

        progress.setAttribute("aria-label", "Preparing the exercise").setVisible(false);
        add(
                Controls.box(
                        "lab-actions",
                        Controls.button("Assign…", () -> confirm(this::chooseClass), "primary"),
                        Controls.button(
                                "Preview",
                                () -> confirm(selection -> generate(selection, "", _ -> {}, this::openPreview))),
                        status,
                        Controls.button("Edit files", () -> reportRefusal(this::editFiles), "quiet", "exercise-files")),
                told);
        getElement().appendChild(progress);
        add(classes);
        addAttachListener(attach -> {
            Registration polls = attach.getUI().addPollListener(_ -> reportRefusal(this::refresh));
            addDetachListener(detach -> {
                polls.remove();
                detach.getUI().setPollInterval(-1);
                detach.unregisterListener();
            });
            refresh();
        });
    }

    private void confirm(Consumer<ExerciseSelection> action) {
        if (busy) {
            return;
        }
        reportRefusal(() -> validated.get().ifPresent(selection -> {
            if (services.hasEditedFiles(recording)) {
                String text = "The files of the lab were edited, and this form replaces them. "
                        + "You can restore them for 24 hours under Own labs > Deleted. "
                        + "To use them as they are, select Edit files.";
                Runnable replace = () -> action.accept(selection);
                new Question("Replace the changes made in the editor?", text, "Cancel", "Replace files", replace)
                        .open();
            } else {
                action.accept(selection);
            }
        }));
    }

    private void editFiles() {
        services.exercises()
                .findLab(recording)
                .ifPresentOrElse(
                        lab -> openFiles(lab.id()),
                        () -> confirm(selection -> generate(selection, "", _ -> {}, ExerciseActions::openFiles)));
    }

    private void chooseClass(ExerciseSelection selection) {
        List<CourseClass> managed = services.publishing().classes();
        if (managed.isEmpty()) {
            told.refuse("You manage no class.", "Create one under Teach. Your input is saved.");
            return;
        }
        AssignExerciseDialog.open(
                managed,
                into -> generate(
                        selection,
                        "If you leave, publishing continues, and you can assign it later under Own labs.",
                        lab -> services.publish(lab, into),
                        lab -> openAssignment(lab, into)));
    }

    /// Generates the lab, runs `inBackground` with it, and then tries `open` until it is ready.
    private void generate(
            ExerciseSelection selection, String note, Consumer<String> inBackground, Predicate<String> open) {
        Supplier<CompletableFuture<String>> work = () -> {
            var request = services.saveLab(recording, selection, inBackground);
            setBusy(true);
            told.note("Testing the exercise with correct and wrong solutions…", note);
            // A note promises that the work outlasts the page, and cancelling a copy leaves it running.
            return note.isEmpty() ? request : request.copy();
        };
        Consumer<String> done = lab -> {
            setBusy(true);
            waiting = () -> open.test(lab);
            reportRefusal(this::refresh);
        };
        reportRefusal(() -> Controls.analyze(told, work, () -> setBusy(false), done, this::refuse));
        progress.scrollIntoView();
    }

    private static boolean openFiles(String lab) {
        Desk.go(OwnLabsView.pathOf(lab));
        return true;
    }

    private boolean openPreview(String lab) {
        boolean ready = !services.drafts().checks(lab).quick().isPending();
        if (ready) {
            Desk.go("/bench/" + services.drafts().preview(lab, Mode.CHALLENGE));
        }
        return ready;
    }

    private boolean openAssignment(String lab, CourseClass into) {
        Optional<PublicationRequest> request = services.findTarget(lab, into).flatMap(Target::request);
        if (request.isEmpty()) {
            Desk.go(PublishPanel.assignmentPath(into, lab));
        }
        return request.filter(PublicationRequest::isPending).isEmpty();
    }

    private void refresh() {
        if (waiting != null && waiting.getAsBoolean()) {
            setBusy(false);
            told.hush();
        }
        List<Target> targets = busy ? List.of() : services.findTargets(recording);
        boolean polling = busy
                || targets.stream()
                        .flatMap(target -> target.request().stream())
                        .anyMatch(PublicationRequest::isPending);
        getUI().ifPresent(ui -> ui.setPollInterval(polling ? POLL_MILLIS : -1));
        classes.show(targets);
    }

    private void setBusy(boolean running) {
        busy = running;
        waiting = null;
        form.getElement().setAttribute("inert", running);
        progress.setVisible(running);
    }

    private void reportRefusal(Runnable action) {
        try {
            action.run();
        } catch (AuthoringException refused) {
            refuse(refused.reason());
        } catch (AccessDeniedException gone) {
            refuse("Its lab was deleted. Try again.");
        }
    }

    private void refuse(String reason) {
        setBusy(false);
        told.refuse("The exercise is not ready.", reason);
    }
}
