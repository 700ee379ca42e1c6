package io.faultline.ui.lab.tour;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.lab.course.CoursePlan;
import io.faultline.lab.course.CourseUnit;
import io.faultline.ui.shell.signin.TourLink;
import io.faultline.workbench.TourProgress;
import io.faultline.workbench.model.AttemptId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Shows the tour one step at a time, and stores the position after each click.
@StyleSheet("tour.css")
public final class TourPage extends Div {

    private static final List<TourStep> STEPS = TourStep.all();

    private final TourProgress progress;
    private final AttemptId attempt;
    private final Map<String, String> answers;
    private final Paragraph place = new Paragraph();
    private final H2 title = new H2();
    private final Paragraph text = new Paragraph();
    private final NativeButton back = new NativeButton("Back", _ -> move(-1));
    private final NativeButton next = new NativeButton("Next", _ -> move(1));
    private final Anchor onward;
    private final Div body = new Div();
    private final ScenePlayer player = new ScenePlayer();
    private final ResultStrip strip = new ResultStrip(STEPS, this::jump);
    private final String outlook;
    private final boolean storesPosition;
    private int index;

    /// Opens the tour where the attempt stands. Nothing is stored in the attempt of another person.
    ///
    /// @param chapter opens there instead, and leaves the stored position as it is
    public TourPage(AttemptId attempt, TourProgress progress, CoursePlan course, Optional<TourLink> chapter) {
        this.attempt = attempt;
        this.progress = progress;
        TourProgress.Position position = progress.position(attempt);
        answers = new HashMap<>(position.answers());
        Optional<TourStep> linked = chapter.flatMap(link -> STEPS.stream()
                .filter(step -> step instanceof TourStep.OfScene scene
                        && scene.chapter().technology().id.equals(link.chapter()))
                .findFirst());
        storesPosition = linked.isEmpty();
        index = Math.max(
                0,
                STEPS.stream()
                        .map(TourStep::id)
                        .toList()
                        .indexOf(linked.map(TourStep::id).orElse(position.step())));

        Optional<CourseUnit> following = course.tour()
                .flatMap(tour -> course.units().stream().skip(tour.number()).findFirst());
        onward = following
                .flatMap(unit -> unit.lab().map(lab -> new Anchor("/?lab=" + lab, "Start unit " + unit.number())))
                .orElseGet(() -> new Anchor("/", "Choose a lab"));
        outlook = following
                .map(unit -> "Next is **" + unit.title() + "**, where you do it yourself.")
                .orElse("In the labs, you do it yourself.");

        addClassName("tour");
        back.addClassNames("btn", "big");
        next.addClassNames("btn", "big", "primary");
        onward.addClassNames("btn", "big", "primary");
        var narration = new Div(new Div(place, title), text);
        narration.addClassName("tour-narration");
        narration.getElement().setAttribute("aria-live", "polite");
        var controls = new Div(back, next, onward);
        controls.addClassName("tour-controls");
        var top = new Div(narration, controls);
        top.addClassName("tour-top");
        body.addClassName("tour-body");
        add(top, body, strip);
        show();
    }

    private void move(int distance) {
        boolean atEnd = onward.isVisible();
        open(Math.clamp(index + distance, 0, STEPS.size() - 1));
        // The control that had the focus may be gone or disabled now.
        if (onward.isVisible()) {
            onward.focus();
        } else if (atEnd || index == 0) {
            next.focus();
        }
    }

    private void jump(TourStep step) {
        open(STEPS.indexOf(step));
        next.focus();
    }

    private void open(int step) {
        index = step;
        if (storesPosition) {
            progress.saveStep(attempt, STEPS.get(index).id());
        }
        if (STEPS.get(index) == TourStep.Summary.END) {
            progress.finish(attempt);
        }
        show();
        getElement().executeJs("this.scrollTop = 0");
    }

    private void show() {
        TourStep step = STEPS.get(index);
        switch (step) {
            case TourStep.OfScene(var chapter, var scene) -> showScene(chapter, scene);
            case TourStep.OfQuestion question -> showQuestion(question);
            case TourStep.Summary summary -> showSummary(summary);
        }
        boolean end = step == TourStep.Summary.END;
        back.setEnabled(index > 0);
        next.setVisible(!end);
        onward.setVisible(end);
        // The cards have the same figures, and need the space.
        setClassName("with-cards", end || step == TourStep.Summary.COMPARISON);
        strip.show(step);
    }

    private void showScene(Chapter chapter, TourScene scene) {
        ChapterRecording recording = ChapterRecording.of(chapter);
        narrate("Chapter " + chapter.number() + " of " + Chapters.ALL.size(), chapter.title(), recording.text(scene));
        if (player.getParent().isEmpty()) {
            setBody(player);
        }
        player.play(recording.frames(scene));
    }

    private void showQuestion(TourStep.OfQuestion step) {
        narrate(
                "Question " + step.number() + " of " + TourQuestion.ALL.size(),
                "Which one?",
                step.question().situation());
        setBody(new QuestionPanel(step.question(), answers.getOrDefault(step.id(), ""), option -> {
            answers.put(step.id(), option);
            progress.saveAnswer(attempt, step.id(), option);
        }));
    }

    private void showSummary(TourStep.Summary summary) {
        switch (summary) {
            case COMPARISON -> {
                narrate("Summary", "Which one when", """
                        Each technology answers a different problem, and most companies combine several. **None of them \
                        is a backup:** none brings back a file that was deleted last week. The figures are from the \
                        simulations that you just saw.""");
                setBody(Comparison.cards());
            }
            case DIFFERENCES -> {
                narrate("Summary", "Easily confused", """
                        Four pairs sound alike, and one question tells each pair apart. Next, try them on five new \
                        situations.""");
                setBody(Comparison.differences());
            }
            case END -> {
                narrate(
                        "Finished",
                        "End of the tour",
                        "You have seen which technology answers which problem, and that you still need backups. "
                                + outlook);
                setBody(Comparison.cards());
            }
        }
    }

    private void narrate(String where, String heading, String words) {
        if (!heading.equals(title.getText()) || !where.equals(place.getText())) {
            place.setText(where);
            title.setText(heading);
        }
        text.removeAll();
        text.add(BoldTerms.mark(words));
    }

    private void setBody(Component content) {
        body.removeAll();
        body.add(content);
    }
}
