package io.faultline.ui.result;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.notification.Notification;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.HasDynamicTitle;
import com.vaadin.flow.router.NotFoundException;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.router.RouteAlias;
import io.faultline.course.AttemptReports;
import io.faultline.course.Rubrics;
import io.faultline.course.incidents.Incidents;
import io.faultline.lab.AuthoredLabIds;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.course.CourseUnit;
import io.faultline.lab.course.FinalExamPlan;
import io.faultline.lab.course.WhatIfLink;
import io.faultline.ui.admission.PageAdmission;
import io.faultline.ui.course.grades.AttemptLabs;
import io.faultline.ui.shell.AssignedLabs;
import io.faultline.ui.shell.Later;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.ui.shell.MainLayout;
import io.faultline.ui.shell.PageGuard;
import io.faultline.ui.shell.Wish;
import io.faultline.ui.shell.progress.NextStep;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.ReferenceDesigns;
import io.faultline.workbench.Standings;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.library.Labs;
import io.faultline.workbench.library.LearningPath;
import io.faultline.workbench.library.RelatedLabs;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Closed;
import io.faultline.workbench.model.OpenExam;
import io.faultline.workbench.model.Purpose;
import io.faultline.workbench.model.Restrictions;
import io.faultline.workbench.model.Task;
import jakarta.annotation.security.RolesAllowed;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What came of an attempt at a lab, for whoever did it and for an instructor who may look at it.
@Route(value = "result/:attempt", layout = MainLayout.class)
@RouteAlias(value = "result/:attempt/grade", layout = MainLayout.class)
@RolesAllowed({"LEARNER", "INSTRUCTOR"})
class ResultView extends Div implements BeforeEnterObserver, HasDynamicTitle {
    private final Workbench workbench;
    private final Standings standings;
    private final Labs labs;
    private final Rubrics rubrics;
    private final AssignedLabs assignedLabs;
    private final AttemptReports reports;
    private final AttemptLabs attemptLabs;
    private final Incidents incidents;
    private final ReferenceDesigns references;
    private final InstantSource clock;
    private String title = "Result";
    private long visits;

    ResultView(
            Workbench workbench,
            Rubrics rubrics,
            Standings standings,
            Labs labs,
            AssignedLabs assignedLabs,
            AttemptReports reports,
            AttemptLabs attemptLabs,
            Incidents incidents,
            ReferenceDesigns references,
            InstantSource clock) {
        this.references = references;
        this.incidents = incidents;
        this.workbench = workbench;
        this.standings = standings;
        this.labs = labs;
        this.rubrics = rubrics;
        this.assignedLabs = assignedLabs;
        this.reports = reports;
        this.attemptLabs = attemptLabs;
        this.clock = clock;
        addClassName("result-screen");
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        visits++;
        removeAll();
        Optional<AttemptId> id = event.getRouteParameters().get("attempt").flatMap(AttemptId::read);
        if (id.isEmpty()) {
            event.rerouteToError(NotFoundException.class);
            return;
        }
        Attempt attempt = workbench.enter(id.get());
        title = attempt.title();
        boolean incident = attempt.lab().filter(Lab::isIncident).isPresent();
        boolean inCourse =
                attempt.lab().flatMap(lab -> labs.course().unitOf(lab.id())).isPresent();
        getElement().setProperty("section", incident && !inCourse ? "incidents" : "result");
        PageGuard.closeWhen(event.getUI(), workbench, attempt::withheldBy);
        if (attempt.task() instanceof Task.FreeBench) {
            event.forwardTo("bench/" + attempt.id());
        } else if (attempt.closed().isPresent()) {
            add(closed(attempt, attempt.closed().get()));
        } else if (incident) {
            showIncident(event, attempt);
        } else {
            show(event.getUI(), attempt);
        }
    }

    private void showIncident(BeforeEnterEvent event, Attempt attempt) {
        if (attempt.handedIn().isEmpty() && !attempt.isReadOnly()) {
            event.forwardTo("bench/" + attempt.id());
        } else if (event.getLocation().getSegments().contains("grade") && attempt.showsResultWhenSubmitted()) {
            show(event.getUI(), attempt);
        } else {
            long visit = visits;
            var next = nextPartOfFinalExam().or(() -> attempt.lab().flatMap(lab -> NextStep.inCourse(labs, lab.id())));
            Optional<AssignedResult> grade =
                    attempt.showsResultWhenSubmitted() ? assignedResult(attempt) : Optional.empty();
            var reader = DebriefPage.ReaderContext.of(RelatedLabs.of(labs), incidents, attempt.id(), next, grade);
            UI ui = event.getUI();
            Later.show(
                    ui,
                    attempt.look(),
                    view -> Later.show(ui, attempt.evidence(), evidence -> {
                        if (visit == visits) {
                            add(new DebriefPage(attempt, view, evidence, reader));
                        }
                    }));
        }
    }

    private void show(UI ui, Attempt attempt) {
        long visit = visits;
        // The services need the caller's identity, which the thread that shows the page does not have.
        String labId = attempt.lab().map(Lab::id).orElse("");
        var edited = rubrics.ofAttempt(attempt.id());
        Optional<AssignedResult> grade = assignedResult(attempt);
        var reference = references.of(attempt);
        LearningPath path = labs.path();
        Optional<NextStep> next = NextStep.inCourse(labs, labId)
                .or(() -> labId.equals(FinalExamPlan.BUILD_ID)
                        ? nextPartOfFinalExam()
                        : path.next(labId, submittedLabs()).map(NextStep::toLab));
        boolean assigned = assignedLabs.open().contains(labId)
                && path.items().stream().anyMatch(item -> item.lab().id().equals(labId));
        Restrictions restrictions = workbench.restrictions();
        Optional<WhatIfLink> whatIf = labs.course()
                .unitOf(labId)
                .filter(_ -> !assigned
                        && restrictions.advisor().isEmpty()
                        && restrictions.ofPractice(attempt.task()).isEmpty())
                .filter(unit -> unit.lab().equals(Optional.of(labId)))
                .flatMap(CourseUnit::whatIf);
        Later.show(ui, attempt.look(), view -> {
            if (visit == visits) {
                // Which steps an exam shows is known only after a view.
                Optional<Lab> lab = attempt.lab().map(edited::applyTo);
                lab.map(played -> Result.of(attempt, played, grade)).ifPresent(result -> {
                    removeAll();
                    var page = new ResultPage(result, () -> startAgain(attempt), next, assigned);
                    whatIf.ifPresent(link -> page.offerWhatIf(result, link));
                    ReferenceDesignSection.of(ui, reference, view.state(), result.own())
                            .ifPresent(page::addBelowChecks);
                    add(page);
                });
            }
        });
    }

    private Optional<NextStep> nextPartOfFinalExam() {
        return workbench.restrictions().openExams().stream()
                .filter(OpenExam::betweenParts)
                .findFirst()
                .map(_ -> NextStep.NEXT_PART);
    }

    private Optional<AssignedResult> assignedResult(Attempt attempt) {
        return reports.find(attempt.id())
                .map(report -> new AssignedResult(
                        report, attemptLabs.of(report.assignment().lab()), LocalTimes.ofBrowser(), clock.instant()));
    }

    private Set<String> submittedLabs() {
        return workbench.mine().stream()
                .filter(row -> row.handedIn().isPresent())
                .flatMap(row -> row.task() instanceof Task.OfLab(var id) ? Stream.of(id) : Stream.empty())
                .collect(Collectors.toSet());
    }

    /// Leaves an exam or an assigned lab to the start page, which asks before it starts one.
    private void startAgain(Attempt attempt) {
        if (!labs.isPublishedToCaller(attempt.lab().map(Lab::id).orElse(""))) {
            Notification.show("This lab is no longer offered for practice.");
            return;
        }
        Optional<Wish> askFirst = attempt.lab()
                .filter(lab -> AuthoredLabIds.findPreviewed(lab.id()).isEmpty())
                .filter(lab ->
                        attempt.mode() == Mode.EXAM || assignedLabs.open().contains(lab.id()))
                .map(lab -> Wish.of(lab, attempt.mode()));
        if (askFirst.isPresent()) {
            UI.getCurrent().navigate("", askFirst.get().parameters());
            return;
        }
        PageAdmission.requireCapacityForPractice();
        UI.getCurrent().navigate("bench/" + workbench.open(attempt.task(), attempt.mode()));
    }

    private ClosedResult closed(Attempt attempt, Closed closed) {
        boolean withheld = attempt.purpose() == Purpose.WITHHELD && !attempt.isReadOnly();
        List<AttemptId> one = withheld ? List.of() : List.of(attempt.id());
        return new ClosedResult(
                attempt,
                closed.why(),
                standings.of(one),
                attempt.disclose(standings.checks(one)),
                assignedResult(attempt));
    }

    @Override
    public String getPageTitle() {
        return title + ", result · Faultline";
    }
}
