package io.faultline.ui.authoring;

import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Aside;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.OrderedList;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.NotFoundException;
import com.vaadin.flow.router.PageTitle;
import com.vaadin.flow.router.Route;
import io.faultline.account.person.Role;
import io.faultline.authoring.RecordedExercises;
import io.faultline.authoring.SolutionRecording;
import io.faultline.authoring.SolutionRecordings;
import io.faultline.blueprint.ScriptFile.TimedCommand;
import io.faultline.rehearsal.exercise.Demonstration;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.Told;
import io.faultline.ui.shell.MainLayout;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;

/// The page on which a stopped recording becomes a lab.
@Route(value = ExerciseView.ROUTE + "/:recording", layout = MainLayout.class)
@PageTitle("Recorded exercise · Faultline")
@RolesAllowed(Role.INSTRUCTORS)
@StyleSheet("lab-editor.css")
class ExerciseView extends Div implements BeforeEnterObserver {

    static final String ROUTE = OwnLabsView.ROUTE + "/recordings";
    private static final int MAX_SHOWN_COMMANDS = 100;

    private final ExerciseServices services;
    private final SolutionRecordings recordings;
    private final RecordedExercises exercises;

    ExerciseView(ExerciseServices services) {
        this.services = services;
        this.recordings = services.recordings();
        this.exercises = services.exercises();
        addClassNames("own-labs", "exercise-page");
    }

    /// Returns where the work on a recording continues: in its sandbox while it runs, and else on this page.
    static String pathOf(SolutionRecording recording) {
        return recording.isRunning() ? sandboxPath(recording) : "/" + ROUTE + "/" + recording.id();
    }

    private static String sandboxPath(SolutionRecording recording) {
        return "/bench/" + recording.sandbox();
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        removeAll();
        event.getRouteParameters()
                .get("recording")
                .filter(id -> id.matches("\\d{1,18}") && services.drafts().isAuthor())
                .flatMap(id -> recordings.find(Long.parseLong(id)))
                .ifPresentOrElse(this::show, () -> event.rerouteToError(NotFoundException.class));
    }

    private void show(SolutionRecording recording) {
        var back = new Anchor("/" + OwnLabsView.ROUTE, "‹ Own labs");
        back.addClassName("back");
        add(back, new H1("Recorded exercise"));
        if (recording.isRunning()) {
            add(new Paragraph("The recording is running. Stop it to choose the checks."));
            add(new Anchor(sandboxPath(recording), "Open the sandbox"));
            return;
        }
        var status = new Told();

        var main = new Div(status);
        add(Controls.note("Learners see the exercise, and any later change to it, only when you assign it."));
        add(Controls.box("exercise-columns", main, describe(recording)));
        Controls.analyze(
                status,
                () -> {
                    status.note("Comparing the environment before and after your solution…", "");
                    return exercises.propose(recording.id());
                },
                status::hush,
                proposal -> main.add(new ExercisePanel(services, recording, proposal)),
                reason -> {
                    status.refuse("No checks can be proposed.", reason);
                    exercises
                            .findLab(recording.id())
                            .ifPresent(lab -> main.add(new Anchor(OwnLabsView.pathOf(lab.id()), "Edit files")));
                });
    }

    private Aside describe(SolutionRecording recording) {
        Demonstration demonstration = exercises.demonstration(recording.id());
        var aside = new Aside(new H2("Recording"), Controls.note(recording.environment()));
        aside.getElement().setAttribute("aria-label", "Recording");
        aside.add(listCommands("Setup before learners start", demonstration.setup()));
        aside.add(listCommands("Your solution", demonstration.solution()));
        if (recording.lab().isEmpty()) {
            Runnable openSandbox = () -> Desk.go(sandboxPath(recording));
            Runnable resume = () -> {
                recordings.resume(recording.id());
                openSandbox.run();
            };
            aside.add(Controls.box(
                    "lab-actions",
                    Controls.button("Continue recording", resume, "small"),
                    Controls.button(
                            "Discard…",
                            () -> RecordingList.confirmDiscard(recordings, recording, openSandbox),
                            "small")));
        }
        return aside;
    }

    private static Div listCommands(String title, List<TimedCommand> commands) {
        var list = new OrderedList();
        commands.stream()
                .limit(MAX_SHOWN_COMMANDS)
                .forEach(command -> list.add(new ListItem(new Code(command.text()))));
        var box = new Div(new H3(title), commands.isEmpty() ? Controls.note("No commands.") : list);
        if (commands.size() > MAX_SHOWN_COMMANDS) {
            box.add(Controls.note("And " + (commands.size() - MAX_SHOWN_COMMANDS) + " more."));
        }
        return box;
    }
}
