package io.faultline.ui.course.marking;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Nav;
import com.vaadin.flow.component.html.OrderedList;
import com.vaadin.flow.component.html.Span;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.marks.MarkingQueue;
import io.faultline.lab.Lab;
import io.faultline.ui.course.Count;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.grades.CheckNames;
import io.faultline.ui.fabric.Glyph;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.verdict.Asking;
import io.faultline.units.Plural;
import java.util.List;
import java.util.Optional;

/// The questions, and the answers to the chosen one in the order in which they are read.
final class QueueList extends Nav {

    QueueList(CourseClass one, Assignment given, List<MarkingQueue> queues, QueuePlace at, Optional<Lab> lab) {
        addClassName("queue-list");
        setAriaLabel("Answers");
        if (queues.size() > 1) {
            var questions = new Div();
            questions.addClassName("questions");
            for (var queue : queues) {
                var left = new Span(left(queue));
                left.addClassNames("xs", "dim");
                var ask = new Span(
                        lab.map(of -> Asking.where(of, queue.check())).orElse("") + CheckNames.plain(queue.ask()));
                ask.addClassName("queue-ask");
                var link = new Anchor(Desk.path(one, "marking", given.id(), queue.check()), ask, left);
                if (queue.check().equals(at.queue().check())) {
                    link.getElement().setAttribute("aria-current", "true");
                }
                questions.add(link);
            }
            add(questions);
        }
        var count = new Span(at.queue().items().size() - at.queue().unmarked() + " of "
                + Plural.of(at.queue().items().size(), "answer", "answers") + " graded"
                + (at.queue().toReview() == 0 ? "" : ", " + at.queue().toReview() + " to review"));
        count.addClassNames("xs", "dim", "queue-count");
        var list = new OrderedList();
        at.queue().items().forEach(item -> list.add(new ListItem(link(one, given, at, item))));
        add(count, list);
    }

    private static String left(MarkingQueue queue) {
        if (queue.items().isEmpty()) {
            return "no answers";
        }
        if (queue.unmarked() > 0) {
            return queue.unmarked() + " to grade";
        }
        return queue.toReview() > 0 ? queue.toReview() + " to review" : "all graded";
    }

    private static Anchor link(CourseClass one, Assignment given, QueuePlace at, MarkingQueue.Item item) {
        var link = new Anchor(Desk.path(one, "marking", given.id(), at.queue().check(), item.attempt()));
        var name = new Span(QueuePlace.name(item));
        name.addClassName("who");
        var state = new Span();
        state.addClassNames("st", "xs");
        item.mark()
                .ifPresentOrElse(
                        mark -> {
                            boolean review = at.queue().needsReview(item);
                            state.add(
                                    new Glyph(review ? Mark.OPEN : Mark.DONE),
                                    new Span(review ? "review" : Count.points(mark.points())));
                            link.setTitle("Graded by " + mark.grader());
                            state.addClassName("num");
                        },
                        () -> {
                            state.add(new Glyph(Mark.OPEN), new Span("to grade"));
                            state.addClassName("faint");
                        });
        link.add(name, state);
        if (item.attempt().equals(at.item().attempt())) {
            link.getElement().setAttribute("aria-current", "true");
        }
        return link;
    }
}
