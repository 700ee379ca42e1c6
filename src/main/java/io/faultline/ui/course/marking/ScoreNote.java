package io.faultline.ui.course.marking;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.course.marks.ManualMark;
import io.faultline.course.marks.MarkingQueue;
import io.faultline.ui.course.Count;
import io.faultline.ui.course.Told;
import io.faultline.ui.shell.LocalTimes;
import java.util.stream.Collectors;

/// Says who graded an answer, and whether the score needs review because the rubric changed.
final class ScoreNote extends Div {

    ScoreNote(MarkingQueue queue, ManualMark mark) {
        addClassName("score-note");
        var grader = new Paragraph(
                "Graded by " + mark.grader() + ", " + LocalTimes.ofBrowser().inFull(mark.at()));
        grader.addClassNames("dim", "s");
        add(grader);
        if (queue.questionRubric().needsReview(mark.rubric())) {
            String earlier = queue.questionRubric().retired().stream()
                    .filter(item -> mark.rubric().contains(item.id()))
                    .map(item ->
                            "Changed or removed since: " + item.text() + " (" + Count.points(item.points()) + ")\n")
                    .collect(Collectors.joining());
            var flag = new Told();
            flag.note(
                    "This score was given with an earlier rubric.",
                    earlier + "The score still counts. Saving it again completes the review.");
            add(flag);
        }
    }
}
