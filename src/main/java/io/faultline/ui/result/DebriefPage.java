package io.faultline.ui.result;

import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Footer;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Header;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import io.faultline.course.incidents.IncidentProgress;
import io.faultline.course.incidents.IncidentStatus;
import io.faultline.course.incidents.Incidents;
import io.faultline.grading.AcceptanceReport;
import io.faultline.grading.HintBought;
import io.faultline.grading.TestResult;
import io.faultline.grading.WrongRepairs;
import io.faultline.kernel.SimTime;
import io.faultline.lab.incident.Incident;
import io.faultline.rehearsal.incident.EvidenceOutput;
import io.faultline.ui.shell.progress.NextStep;
import io.faultline.ui.shell.start.IncidentMeter;
import io.faultline.ui.verdict.AcceptanceList;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.library.RelatedLabs;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.ConsoleEntry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The result of an incident: the verdict, the tests, the cause and what to do next. Until the grades of an exam
/// are released, it is only a receipt.
@StyleSheet("incident.css")
final class DebriefPage extends Div {
    private final Result result;

    /// What the services know about the reader.
    ///
    /// @param repeated the learner had already seen the debrief of the same incident
    /// @param next what follows the incident of a unit in the course
    /// @param grade empty for practice, and while the result is withheld
    record ReaderContext(
            RelatedLabs related,
            IncidentProgress progress,
            boolean repeated,
            Optional<NextStep> next,
            Optional<AssignedResult> grade) {
        static ReaderContext of(
                RelatedLabs related,
                Incidents incidents,
                AttemptId attempt,
                Optional<NextStep> next,
                Optional<AssignedResult> grade) {
            return new ReaderContext(
                    related,
                    incidents.progress(),
                    incidents
                            .find(attempt)
                            .filter(found -> found.status() == IncidentStatus.REPEATED)
                            .isPresent(),
                    next,
                    grade);
        }
    }

    DebriefPage(Attempt attempt, BenchView view, List<List<EvidenceOutput>> evidence, ReaderContext reader) {
        result = Result.of(attempt, attempt.lab().orElseThrow(), Optional.empty());
        addClassName("debrief");
        var list = reader.next().isPresent() ? new Anchor("/", "Course") : new Anchor("/incidents", "Incidents");
        var trail = new Div(
                result.isPractice() ? list : new Span(attempt.title()),
                new Span("/"),
                new Span(result.lab().title()));
        attempt.otherOwner().ifPresent(name -> trail.add(new Span("/"), new Span(name)));
        trail.addClassName("trail");
        var header = new Header(trail);
        add(header);
        Optional<Incident> incident =
                attempt.debrief().flatMap(play -> play.lab().incident());
        if (incident.isEmpty()) {
            header.add(
                    new H1("Your incident is submitted."),
                    new Paragraph("The result and the debrief appear when your instructor releases the grades."));
            receipt().ifPresent(header::add);
            Anchor next = button(
                    "/",
                    reader.next()
                            .filter(NextStep.NEXT_PART::equals)
                            .map(NextStep::label)
                            .orElse("Back to start page"));
            next.addClassName("primary");
            header.add(next);
            return;
        }
        var work = new Div();
        if (result.isOver()) {
            var report = result.view().totals().acceptance().orElseThrow();
            header.add(new H1(headline(report, reader.repeated())), new Paragraph(summary(report, reader.repeated())));
            work.add(new Section(new H2("Acceptance tests"), new AcceptanceList(report)));
            reader.grade().ifPresent(grade -> {
                GradeFigure.sentence(grade.report()).ifPresent(header::add);
                GradeFigure.assignmentGrade(grade.report()).ifPresent(header::add);
                grade.calculation(result.lab()).ifPresent(work::add);
            });
        } else {
            header.add(
                    new H1("This incident is in progress."),
                    new Paragraph("The learner cannot see this page yet. The acceptance tests run at submission."));
        }
        work.add(activity(view, attempt.setupEnd()));
        var columns = new Div(work, new RootCauseCards(incident.orElseThrow(), evidence, reader.related()));
        columns.addClassName("columns");
        add(columns, footer(reader.progress(), reader.next()));
    }

    private String headline(AcceptanceReport report, boolean repeated) {
        if (report.isSolved() && repeated) {
            return "Solved after its debrief.";
        }
        if (report.isSolved()) {
            return result.view().hintsRead().isEmpty() ? "Solved unaided." : "Solved with help.";
        }
        if (!report.finished()) {
            return "The check could not finish.";
        }
        if (report.tests().stream().anyMatch(test -> test.outcome() != TestResult.Outcome.PASSED)) {
            return "Not solved: the ticket's requirements are not met.";
        }
        return report.violations().isEmpty()
                ? "Not solved: the fix works, but it caused damage."
                : "Not solved: the fix works, but a constraint was violated.";
    }

    private String summary(AcceptanceReport report, boolean repeated) {
        long guesses = WrongRepairs.count(result.view().hintsRead());
        boolean undone = result.view().hintsRead().stream().anyMatch(HintBought::isUndo);
        long hints = result.view().hintsRead().size() - guesses - (undone ? 1 : 0);
        return (report.finished() ? AcceptanceList.summarize(report) : "The submission is saved.")
                + (report.isSolved() && !report.isFlawless() ? " Points were deducted for what was left behind." : "")
                + (guesses == 0
                        ? ""
                        : " The technician found nothing to repair on " + Plural.of(guesses, "visit") + ".")
                + (undone ? " Undo was used." : "")
                + (hints == 0 ? "" : " " + Plural.of(hints, "hint was", "hints were") + " used.")
                + (repeated
                        ? " It does not count toward progress, because the same incident was explained before."
                        : "");
    }

    private Optional<ReceiptLine> receipt() {
        return result.receipt().map(receipt -> new ReceiptLine(receipt, Optional.empty(), result.purpose()));
    }

    private Section activity(BenchView view, SimTime opened) {
        var card = new Section(new H2(result.own() ? "Your work" : "The learner's work"));

        List<ConsoleEntry> console = view.newConsole();
        // The console keeps only its latest entries.
        boolean complete = console.isEmpty() || console.getFirst().number() == 1;
        long commands =
                console.stream().filter(entry -> !entry.typed().isBlank()).count();
        card.add(new Paragraph((complete ? "" : "At least ")
                + Plural.of(commands, "command") + " in "
                + Units.elapsed(Duration.ofSeconds(view.now().microsSince(opened) / 1_000_000))
                + " of simulated time."));
        if (!result.isPractice()) {
            receipt().ifPresent(card::add);
        }
        String page = "/bench/" + result.attempt();
        // The replay opens just before the ticket, with the fault in place.
        var links = new Div(
                button(page, "View ticket and console"),
                button(page + "?at=" + Math.max(0, opened.micros() / 1_000_000 - 1), "Replay on the map"));
        links.addClassName("links");
        card.add(links);
        return card;
    }

    private Footer footer(IncidentProgress progress, Optional<NextStep> inCourse) {
        var links = new Div();
        links.addClassName("links");
        if (!result.isPractice() && result.isOver()) {
            links.add(button("/result/" + result.attempt() + "/grade", "View grade"));
        }
        if (!result.own()) {
            links.add(button("/teach", "Back to classes"));
            return new Footer(links);
        }
        Anchor next = result.isPractice()
                ? button(
                        "/?lab=" + result.lab().id(),
                        inCourse.isPresent() ? "Try another incident" : "Start next incident")
                : button("/", "Back to assignments");
        if (inCourse.isPresent()) {
            links.add(next);
            next = button(inCourse.get().path(), inCourse.get().label());
        } else {
            links.add(button("/incidents", "All incidents"));
        }
        next.addClassName("primary");
        links.add(next);
        return new Footer(new IncidentMeter(progress.solved(), progress.total()), links);
    }

    private static Anchor button(String address, String label) {
        var link = new Anchor(address, label);
        link.addClassName("btn");
        return link;
    }
}
