package io.faultline.ui.course.mine;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Article;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.course.assignments.ClassState;
import io.faultline.course.assignments.MyAssignment;
import io.faultline.course.assignments.MyAttempt;
import io.faultline.course.assignments.StartResult;
import io.faultline.course.grades.GradeCell;
import io.faultline.course.grades.ReportCard;
import io.faultline.lab.Mode;
import io.faultline.ui.course.Count;
import io.faultline.ui.course.DateLine;
import io.faultline.ui.course.DatePicture;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.GivenWords;
import io.faultline.ui.course.Question;
import io.faultline.ui.course.Told;
import io.faultline.ui.exam.DurationText;
import io.faultline.ui.fabric.Glyph;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.units.Plural;
import io.faultline.workbench.model.AttemptRow;
import io.faultline.workbench.model.Receipt;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// One assignment of a learner: until when, how it stands, and the one thing to do next.
final class YourCard extends Article {

    private final MyAssignment given;
    private final Optional<ReportCard.Entry> entry;
    private final MineServices services;
    private final LocalTimes times;
    private final Instant now;
    private final Told told = new Told();

    YourCard(MyAssignment given, List<ReportCard.Entry> grades, MineServices services, LocalTimes times, Instant now) {
        this.given = given;
        this.entry = grades.stream()
                .filter(one -> one.column().assignment().id().equals(given.id()))
                .findFirst();
        this.services = services;
        this.times = times;
        this.now = now;
        addClassName("your-card");
        var state = MineState.of(given, times, now);
        boolean ended = MineState.isEndedByClass(given);
        var due = new Span(
                !ended
                        ? GivenWords.due(given.dates(), given.late(), now)
                        : given.classState() == ClassState.ARCHIVED ? "class archived" : "class closed");
        String limit = given.exam()
                .timeLimit()
                .map(time -> " · time limit " + GivenWords.exactTime(time))
                .orElse("");
        due.addClassName("due");
        var terms = new Paragraph(given.mode().shown().toLowerCase(Locale.ROOT) + limit + " · " + state.left() + " · "
                + GivenWords.late(given.late()) + " · " + given.className());
        terms.addClassNames("dim", "s");
        var about = new Div(new H3(given.title()), terms);
        about.addClassName("about");
        var line = new Div(due);
        if (!ended) {
            line.add(new DatePicture(DateLine.of(given.dates(), given.late(), times, now)));
        }
        line.addClassName("when");
        var side = new Div(standing(), acts(state));
        side.addClassName("your-side");
        add(about, line, side, told);
    }

    private Div standing() {
        var standing = new Div();
        standing.addClassName("your-standing");
        var grade = entry.flatMap(ReportCard.Entry::cell).flatMap(GradeCell::points);
        if (grade.isPresent()) {
            var figure = new Span(Count.points(grade.get()));
            figure.addClassName("count");
            var words = new Span("of " + entry.orElseThrow().column().maximum() + " points, released");
            words.addClassNames("dim", "s");
            standing.add(figure, words);
        } else {
            standing.add(state());
        }
        MineState.lastHandedIn(given).flatMap(this::receipt).ifPresent(receipt -> {
            String prefix = grade.isEmpty() && given.open().isEmpty() ? "" : "submitted ";
            var words = new Span(prefix + times.words(receipt.at(), now) + ", receipt ");
            var code = new Span(receipt.code());
            code.addClassNames("num", "code");
            var both = new Span(words, code);
            both.addClassNames("dim", "xs");
            standing.add(both);
        });
        return standing;
    }

    private Span state() {
        var state = new Span();
        state.addClassName("st");
        if (given.open().isPresent()) {
            String left = given.exam()
                    .remaining()
                    .filter(_ -> given.exam().timeLimit().isPresent() && given.classState() != ClassState.ARCHIVED)
                    .map(time -> ", " + DurationText.of(time) + " left")
                    .orElse("");
            state.add(new Glyph(Mark.BOOTING), new Span((given.exam().paused() ? "Paused" : "In progress") + left));
        } else if (!given.tried().isEmpty()) {
            state.add(new Glyph(Mark.DONE), new Span("Submitted"));
        } else {
            state.addClassName("faint");
            state.add(new Glyph(Mark.OPEN), new Span("Not started"));
        }
        return state;
    }

    private Div acts(MineState state) {
        var acts = new Div();
        acts.addClassName("act");
        state.act()
                .ifPresentOrElse(
                        words -> {
                            var start = new NativeButton(words, _ -> begin(state));
                            start.addClassNames("btn", "primary");
                            start.setAriaLabel(words + ": " + given.title());
                            acts.add(start);
                        },
                        () -> {
                            var why = new Span(state.why());
                            why.addClassNames("dim", "s");
                            acts.add(why);
                        });
        MineState.lastHandedIn(given).ifPresent(attempt -> {
            var counting = entry.stream()
                    .flatMap(one -> one.submissions().stream())
                    .filter(ReportCard.SubmittedAttempt::counts)
                    .map(ReportCard.SubmittedAttempt::id)
                    .findFirst();
            var sheet = new Anchor(
                    "/result/" + counting.orElse(attempt.id()),
                    given.released() ? "View grade and feedback" : "View result");
            sheet.addClassName("btn");
            sheet.getElement().setAttribute("aria-label", sheet.getText() + ": " + given.title());
            acts.add(sheet);
        });
        return acts;
    }

    /// An exam asks first.
    private void begin(MineState state) {
        if (given.mode() != Mode.EXAM || given.open().isPresent()) {
            start();
            return;
        }
        var lab = services.labs().offered().stream()
                .filter(one -> one.id().equals(given.lab()))
                .findFirst();
        // The page may have been open for a long time, and the limit is a promise.
        var current = services.assignments().mine().stream()
                .filter(one -> one.id().equals(given.id()))
                .findFirst()
                .orElse(given);
        String facts = ExamBriefing.of(current, lab, services.clock().instant());
        new Question(
                        "Start the exam “" + given.title() + "”?",
                        facts + " You have " + state.left() + ".",
                        "Cancel",
                        "Start exam",
                        this::start)
                .open();
    }

    private void start() {
        switch (services.assignments().start(given.id())) {
            case StartResult.At at -> Desk.go("/bench/" + at.attempt());
            case StartResult.NotYet(var opens) ->
                told.refuse("This assignment is not open yet.", "It opens " + times.words(opens, now) + ".");
            case StartResult.Closed(var since) ->
                told.refuse("This assignment is closed.", "It closed " + times.words(since, now) + ".");
            case StartResult.Unavailable(var why) -> told.refuse("This assignment is not available.", why);
            case StartResult.NoneLeft(int most) ->
                told.refuse(
                        "You have no attempts left.", "The limit is " + Plural.of(most, "attempt", "attempts") + ".");
            case StartResult.OurFault(var why) ->
                told.note(
                        "The lab cannot be opened because of an internal error. This does not affect your grade.", why);
        }
    }

    private Optional<Receipt> receipt(MyAttempt attempt) {
        return services.workbench().mine().stream()
                .filter(row -> row.id().equals(attempt.id()))
                .findFirst()
                .flatMap(AttemptRow::handedIn);
    }
}
