package io.faultline.ui.course.mine;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Article;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.ClassState;
import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.MyAssignment;
import io.faultline.course.grades.GradeCell;
import io.faultline.course.grades.ReportCard;
import io.faultline.ui.course.Count;
import io.faultline.ui.course.GivenWords;
import io.faultline.ui.course.StatusStyle;
import io.faultline.ui.course.Told;
import io.faultline.ui.exam.DurationText;
import io.faultline.ui.fabric.Glyph;
import io.faultline.ui.shell.LocalTimes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/// One assignment of a learner: until when, how it stands, and the one thing to do next.
final class YourCard extends Article {

    private final MyAssignment given;
    private final Optional<ReportCard.Entry> entry;
    private final MineServices services;
    private final LocalTimes times;
    private final Instant now;
    private final Told told = new Told();

    YourCard(
            MyAssignment given,
            List<ReportCard.Entry> grades,
            MineServices services,
            LocalTimes times,
            Instant now,
            boolean primary) {
        this.given = given;
        this.entry = grades.stream()
                .filter(one -> one.column().assignment().id().equals(given.id()))
                .findFirst();
        this.services = services;
        this.times = times;
        this.now = now;
        addClassName("your-card");
        var state = MineState.of(given, times, now);
        Optional<String> ended = MineState.endedBecause(given);
        var due = new Span(ended.orElseGet(() -> GivenWords.due(given.dates(), given.late(), now)));
        String limit = given.exam()
                .timeLimit()
                .filter(_ -> given.parts().isEmpty())
                .map(time -> " · time limit " + GivenWords.exactTime(time))
                .orElse("");
        due.addClassName("due");
        String attempts = MineState.isInSitting(given, now) ? "submit every part to finish this attempt" : state.left();
        var terms = new Paragraph(given.mode().shown().toLowerCase(Locale.ROOT) + limit + " · " + attempts + " · "
                + (given.dates().allowsLateWork() ? GivenWords.late(given.late()) + " · " : "") + given.className());
        terms.addClassNames("dim", "s");
        var about = new Div(new H3(given.title()), terms);
        about.addClassName("about");
        var line = new Div(due);
        if (ended.isEmpty()) {
            var dates = new Span(describeDates());
            dates.addClassNames("dim", "s");
            line.add(dates);
        }
        line.addClassName("when");
        var side = new Div(standing());
        side.addClassName("your-side");
        add(about, line, side);
        if (given.parts().isEmpty()) {
            side.add(acts(state, primary));
        } else {
            add(new ExamPartList(given, submissions(), services, times, primary, told));
            if (entry.flatMap(ReportCard.Entry::cell).isPresent()) {
                var result = new Anchor("/grades", "View result");
                result.addClassName("btn");
                result.setAriaLabel("View result: " + given.title());
                side.add(new Div(result));
            }
        }
        add(told);
    }

    private String describeDates() {
        Dates dates = given.dates();
        List<String> parts = new ArrayList<>();
        if (now.isBefore(dates.opensAt())) {
            parts.add("opens " + times.words(dates.opensAt(), now));
        }
        dates.dueAt().ifPresent(due -> parts.add("due " + times.words(due, now)));
        dates.closesAt()
                .filter(_ -> dates.dueAt().isEmpty() || dates.allowsLateWork())
                .ifPresent(close -> parts.add("closes " + times.words(close, now)));
        return String.join(" · ", parts);
    }

    private Div standing() {
        var standing = new Div();
        standing.addClassName("your-standing");
        var grade = entry.flatMap(ReportCard.Entry::cell).flatMap(GradeCell::points);
        if (grade.isPresent()) {
            int maximum = entry.orElseThrow().column().maximum();
            boolean practice = is(Assignment::isPractice);
            var figure = new Span(practice && grade.get().signum() > 0 ? "Done" : Count.points(grade.get()));
            figure.setClassName("count", !practice);
            var words = new Span(
                    practice
                            ? Count.pointsOf(grade.get(), maximum) + " points"
                            : "of " + maximum + " points, released");
            words.addClassNames("dim", "s");
            standing.add(figure, words);
            entry.flatMap(ReportCard.Entry::cell)
                    .ifPresent(cell -> cell.outcome()
                            .filter(_ -> cell.status() == GradeCell.Status.GRADED)
                            .ifPresent(outcome -> standing.add(
                                    marked(StatusStyle.of(cell.status(), cell.outcome()), outcome.shortLabel()))));
        }
        entry.filter(one -> grade.isEmpty()
                        || one.status() != GradeCell.Status.GRADED
                        || given.open().isPresent()
                        || MineState.isInSitting(given, now))
                .ifPresent(one -> standing.add(state(one)));
        shownSubmission().ifPresent(attempt -> {
            var receipt = attempt.receipt();
            String prefix = given.tried().size() > 1
                    ? "attempt " + attempt.number() + ", "
                    : grade.isEmpty() ? "" : "submitted ";
            var words = new Span(prefix + times.words(receipt.at(), now) + ", receipt ");
            var code = new Span(receipt.code());
            code.addClassNames("num", "code");
            var both = new Span(words, code);
            both.addClassNames("dim", "xs");
            standing.add(both);
        });
        return standing;
    }

    private boolean is(Predicate<Assignment> kind) {
        return entry.map(one -> one.column().assignment()).filter(kind).isPresent();
    }

    private Span state(ReportCard.Entry shown) {
        boolean inSitting = MineState.isInSitting(given, now);
        GradeCell.Status status = inSitting ? GradeCell.Status.IN_PROGRESS : shown.status();
        var parts = new ArrayList<>(List.of(inSitting ? status.label() : shown.statusLabel()));
        if (given.open().isPresent()) {
            if (status.hasPoints() && given.parts().isEmpty()) {
                parts.add("attempt " + given.tried().size() + " in progress");
            }
            if (given.exam().paused()) {
                parts.add("paused");
            }
            given.exam()
                    .remaining()
                    .filter(_ -> given.exam().timeLimit().isPresent() && given.classState() != ClassState.ARCHIVED)
                    .ifPresent(time -> parts.add(DurationText.of(time) + " left"));
        }
        if (status.countsAsZero() && (given.parts().isEmpty() || given.tried().isEmpty())) {
            parts.add("counts as 0");
        }
        return marked(StatusStyle.of(status), String.join(", ", parts));
    }

    private static Span marked(StatusStyle style, String text) {
        var state = new Span(new Glyph(style.mark()), new Span(text));
        state.setClassName("st " + style.tone());
        return state;
    }

    private Div acts(MineState state, boolean primary) {
        var acts = new Div();
        acts.addClassName("act");
        state.act()
                .ifPresentOrElse(
                        _ -> {
                            var start = new StartButton(given, state, services, times, told);
                            start.setClassName("primary", primary);
                            acts.add(start);
                        },
                        () -> {
                            var why = new Span(state.why());
                            why.addClassNames("dim", "s");
                            acts.add(why);
                        });
        shownSubmission().ifPresent(attempt -> {
            var sheet =
                    new Anchor("/result/" + attempt.id(), given.released() ? "View grade and feedback" : "View result");
            sheet.addClassName("btn");
            sheet.getElement().setAttribute("aria-label", sheet.getText() + ": " + given.title());
            acts.add(sheet);
        });
        return acts;
    }

    /// Returns the attempt that the shown grade comes from, or else the last one that was submitted.
    private Optional<ReportCard.SubmittedAttempt> shownSubmission() {
        return submissions().stream()
                .filter(_ -> given.parts().isEmpty())
                .reduce((earlier, later) -> earlier.counts() ? earlier : later);
    }

    private List<ReportCard.SubmittedAttempt> submissions() {
        return entry.map(ReportCard.Entry::submissions).orElse(List.of());
    }
}
