package io.faultline.ui.lab;

import com.vaadin.flow.component.AttachEvent;
import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.DetachEvent;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.page.PageVisibility;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.HasDynamicTitle;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.signals.Signal;
import io.faultline.authoring.SolutionRecordings;
import io.faultline.grading.task.TaskList;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Mode;
import io.faultline.planning.runbook.Runbook;
import io.faultline.planning.workshop.RunbookRehearsals;
import io.faultline.planning.workshop.SandboxAdvice;
import io.faultline.planning.workshop.SandboxDesigns;
import io.faultline.planning.workshop.WorkshopSandboxes;
import io.faultline.ui.authoring.RecordingBar;
import io.faultline.ui.exam.ExamBanner;
import io.faultline.ui.lab.pane.TitleBar;
import io.faultline.ui.lab.sandbox.RehearsalSession;
import io.faultline.ui.lab.sandbox.RehearsalStorage;
import io.faultline.ui.lab.sandbox.RunbookPane;
import io.faultline.ui.lab.sandbox.SandboxTools;
import io.faultline.ui.lab.sandbox.ShareDialog;
import io.faultline.ui.lab.status.ResiliencePanel;
import io.faultline.ui.lab.status.StatusServices;
import io.faultline.ui.lab.tour.TourPage;
import io.faultline.ui.lab.tries.RetryDialogs;
import io.faultline.ui.lab.tries.UndoButton;
import io.faultline.ui.manual.link.ManualLink;
import io.faultline.ui.manual.link.ManualSections;
import io.faultline.ui.shell.HasHead;
import io.faultline.ui.shell.Later;
import io.faultline.ui.shell.MainLayout;
import io.faultline.ui.shell.PageGuard;
import io.faultline.ui.shell.signin.TourLink;
import io.faultline.ui.workshop.flow.Projector;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.Drafts;
import io.faultline.workbench.SandboxShares;
import io.faultline.workbench.SavedEnvironments;
import io.faultline.workbench.TourProgress;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.library.Advisors;
import io.faultline.workbench.library.Labs;
import io.faultline.workbench.model.AttemptAccess;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.Purpose;
import io.faultline.workbench.model.RestrictedException;
import io.faultline.workbench.model.Task;
import jakarta.annotation.security.RolesAllowed;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.security.access.AccessDeniedException;

/// The lab bench: one attempt, live; with `?at=SECONDS` as it was at the end of that second of its own time.
@Route(value = "bench/:attempt", layout = MainLayout.class)
@RolesAllowed({"LEARNER", "INSTRUCTOR"})
public class BenchScreen extends Div implements BeforeEnterObserver, HasDynamicTitle, HasHead.WithMenu {
    private final Workbench workbench;
    private final SavedEnvironments environments;
    private final StatusServices status;
    private final Labs labs;

    private final Drafts drafts;
    private final RunbookRehearsals rehearsals;
    private final WorkshopSandboxes workshopSandboxes;
    private final SolutionRecordings recordings;
    private final TourProgress tour;
    private final InstantSource clock;
    private final Div head = new Div();
    private final Div act = new Div();
    /// Outlives a try, so that Undo does not end the presentation.
    private final Projector present = new Projector("Present");
    private final Div actions = new Div(present, act);
    private final SandboxShares shares;
    private @Nullable BenchFace open;
    private @Nullable BenchFace shown;
    private @Nullable Feed feed;
    private @Nullable ExamBanner banner;
    private @Nullable UndoButton undo;
    private Optional<TourLink> chapter = Optional.empty();
    private String title = "Lab";
    private long visits;
    private boolean emptiedByDetach;

    BenchScreen(
            Workbench workbench,
            SavedEnvironments environments,
            Advisors advisors,
            SandboxAdvice advice,
            SandboxDesigns designs,
            SandboxShares shares,
            Labs labs,
            Drafts drafts,
            RunbookRehearsals rehearsals,
            WorkshopSandboxes workshopSandboxes,
            SolutionRecordings recordings,
            TourProgress tour,
            InstantSource clock) {
        this.rehearsals = rehearsals;
        this.workshopSandboxes = workshopSandboxes;
        this.recordings = recordings;
        this.tour = tour;
        this.clock = clock;
        this.workbench = workbench;
        this.drafts = drafts;
        this.environments = environments;
        this.status = new StatusServices(advisors, workbench, advice, designs);
        this.shares = shares;
        this.labs = labs;

        addClassName("bench-screen");
        head.addClassName("grow");
        actions.addClassName("bench-actions");
    }

    @Override
    public Component head() {
        return head;
    }

    @Override
    public Component act() {
        return actions;
    }

    @Override
    public List<List<Component>> menuGroups() {
        return shown == null ? List.of() : new LabMenu(shown, status).groups();
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        leave();
        emptiedByDetach = false;
        Optional<AttemptId> id = event.getRouteParameters().get("attempt").flatMap(AttemptId::read);
        try {
            if (id.isEmpty()) {
                add(ClosedBench.unknown());
            } else {
                AttemptId visible = workbench.storedTries(id.get()).visibleFor(id.get());
                if (!visible.equals(id.get())) {
                    event.forwardTo("bench/" + visible, event.getLocation().getQueryParameters());
                    return;
                }
                chapter = TourLink.of(event.getLocation().getQueryParameters());
                enter(event.getUI(), workbench.enter(id.get()), at(event));
            }
        } catch (RestrictedException withheld) {
            event.rerouteToError(withheld, withheld.getMessage());
        } catch (AccessDeniedException notTheirs) {
            add(ClosedBench.unknown());
        }
    }

    /// What came to pass within a second is seen at its end.
    private static Optional<SimTime> at(BeforeEnterEvent event) {
        return event.getLocation()
                .getQueryParameters()
                .getSingleParameter("at")
                .filter(seconds -> seconds.matches("\\d{1,9}"))
                .map(seconds -> new SimTime((Long.parseLong(seconds) + 1) * 1_000_000 - 1));
    }

    private void enter(UI ui, Attempt attempt, Optional<SimTime> at) {
        title = attempt.title();
        ManualLink.assign(
                this,
                attempt.lab()
                        .map(lab -> lab.isIncident() ? ManualSections.INCIDENT : ManualSections.LAB)
                        .orElse(ManualSections.SANDBOX));
        PageGuard.closeWhen(ui, workbench, attempt::withheldBy);
        if (attempt.closed().isPresent()) {
            add(ClosedBench.of(attempt, attempt.closed().get(), () -> workbench.goOnFrom(attempt.id())));
        } else if (attempt.task().equals(Task.FreeBench.TOUR)) {
            showTour(attempt);
        } else if (attempt.lab().filter(lab -> !lab.hasFabric()).isPresent()) {
            open(ui, new SituationBench(attempt));
        } else if (IncidentPage.isUsedFor(attempt, at.isPresent())) {
            open(ui, new IncidentPage(attempt));
        } else if (at.isPresent() && (attempt.isReadOnly() || attempt.access().state() != AttemptAccess.State.PAUSED)) {
            lookBack(ui, attempt, at.get());
        } else {
            open(ui, new OpenBench(attempt));
        }
    }

    private void showTour(Attempt attempt) {
        ManualLink.assign(this, ManualSections.TOUR);
        head.add(new LabPosition(attempt, labs), new TitleBar(attempt, attempt.title()));
        add(new TourPage(attempt.id(), tour, labs.course(), chapter));
    }

    private void open(UI ui, BenchFace bench) {
        if (!bench.attempt().isReadOnly()) {
            bench.resume(new Typing(drafts, bench.attempt().id()));
        }
        Attempt attempt = bench.attempt();
        Optional<RetryDialogs> retries = RetryDialogs.of(workbench, attempt);
        retries.ifPresent(bench::offerRetries);
        if (attempt.purpose() != Purpose.PRACTICE) {
            bench.exclude(workbench.excludedChecks(attempt.id()));
        }
        new CommandsSoFarOffer(workbench, labs).addTo(bench);
        if (bench.hasClock() && workbench.hasUndo(attempt.id())) {
            undo = new UndoButton(
                    workbench, attempt, next -> replaceWith(ui, next).ifPresent(UndoButton::focus));
            bench.offerUndo(undo);
        }
        if (attempt.lab().isEmpty()) {
            addSandboxPanes(bench, retries);
        }
        open = bench;
        if (recordings.canRecord(attempt)) {
            add(bench.slot(new RecordingBar(recordings, attempt.id())));
        }
        if (attempt.purpose() != Purpose.PRACTICE) {
            banner = new ExamBanner(attempt, clock);
            add(banner);
        }
        show(bench);
        if (isAttached()) {
            listen(ui, bench);
        }
    }

    /// Shows the try that Undo has started, in the same entry of the browser's history, and returns its button.
    private Optional<UndoButton> replaceWith(UI ui, AttemptId next) {
        if (open != null && isAttached()) {
            TaskList.Count before = open.attempt().view().progress();
            leave();
            Attempt attempt = workbench.enter(next);
            enter(ui, attempt, Optional.empty());
            Later.show(
                    ui,
                    attempt.look(),
                    _ -> UndoButton.report(before, attempt.view().progress()));
            ui.getPage().getHistory().replaceState(null, "bench/" + next);
        }
        return Optional.ofNullable(undo);
    }

    private void addSandboxPanes(BenchFace bench, Optional<RetryDialogs> retries) {
        Attempt attempt = bench.attempt();
        Optional<Runbook> stored = rehearsals.find(attempt.id());
        stored.ifPresent(runbook -> bench.markPrepared(preparedCommands(runbook)));
        Optional<RunbookPane> rehearsal = stored.flatMap(runbook -> workshopSandboxes
                .findWorkshop(attempt.id())
                .map(workshop -> new RunbookPane(
                        new RehearsalSession(runbook, attempt, workbench.sandboxHistory(attempt.id())),
                        new RehearsalStorage(rehearsals, workshop, attempt.id()),
                        bench,
                        retries)));
        if (rehearsal.isPresent()) {
            ManualLink.assign(this, ManualSections.REHEARSAL);
            bench.layout().text(bench.slot(rehearsal.get()));
        } else {
            bench.layout()
                    .aroundText(
                            bench.slot(ResiliencePanel.forSandbox(bench, attempt, status)),
                            bench.slot(new SandboxTools(workbench, environments, attempt, bench, retries)));
        }
    }

    private static int preparedCommands(Runbook runbook) {
        return runbook.procedures()
                .getFirst()
                .recording()
                .map(recording -> recording.before().size())
                .orElse(0);
    }

    private void lookBack(UI ui, Attempt attempt, SimTime time) {
        Optional<Integer> prepared = attempt.lab().isPresent()
                ? Optional.empty()
                : rehearsals.find(attempt.id()).map(BenchScreen::preparedCommands);
        long visit = visits;
        Optional<RetryDialogs> retries = RetryDialogs.of(workbench, attempt);
        Later.show(ui, attempt.viewAt(time).thenCombine(attempt.look(), Looked::new), looked -> {
            if (visit == visits) {
                if (attempt.purpose() != Purpose.PRACTICE && attempt.mode() == Mode.EXAM) {
                    add(ExamBanner.following(attempt, clock));
                }
                var past = new PastBench(attempt, looked.past(), looked.now(), retries);
                prepared.ifPresent(past::markPrepared);
                show(past);
            }
        });
    }

    private record Looked(BenchView past, BenchView now) {}

    private void show(BenchFace bench) {
        shown = bench;
        head.removeAll();
        act.removeAll();
        head.add(new LabPosition(bench.attempt(), labs), bench.head());
        present.setVisible(bench instanceof BenchPage && bench.attempt().mode() != Mode.EXAM);
        if (bench instanceof OpenBench
                && !bench.attempt().isReadOnly()
                && SandboxShares.isShareable(bench.attempt().task())) {
            act.add(ShareDialog.button(shares, bench.attempt()));
        }
        act.add(bench.act());
        add(bench);
    }

    @Override
    protected void onAttach(AttachEvent event) {
        super.onAttach(event);
        UI ui = event.getUI();
        if (emptiedByDetach) {
            // Vaadin resynchronizes a page that has lost a message by detaching it and attaching it again.
            ui.getPage().reload();
        }
        if (open != null && feed == null) {
            listen(ui, open);
        }
        Signal.effect(this, () -> {
            boolean hidden = ui.getPage().pageVisibilitySignal().get() == PageVisibility.HIDDEN;
            Feed now = feed;
            if (now != null) {
                now.hide(hidden);
            }
        });
    }

    private void listen(UI ui, BenchFace bench) {
        ExamBanner above = banner;
        long visit = visits;
        feed = Feed.of(ui, bench.attempt(), view -> {
            if (visit != visits) {
                return;
            }
            if (view.isReplaced() && followUndo(ui, bench.attempt().id())) {
                return;
            }
            bench.show(view);
            if (above != null) {
                above.show(view);
                cover(bench, above.isPaused());
            }
        });
    }

    /// Returns whether Undo has replaced a try, here or on another page. The next try is then shown, or about to be.
    private boolean followUndo(UI ui, AttemptId replaced) {
        if (undo != null && undo.isWorking()) {
            return true;
        }
        AttemptId next = workbench.storedTries(replaced).visibleFor(replaced);
        if (!next.equals(replaced)) {
            replaceWith(ui, next);
        }
        return !next.equals(replaced);
    }

    /// A paused exam cannot be read either, because that would be free time.
    private static void cover(BenchFace bench, boolean paused) {
        if (paused != bench.getElement().hasAttribute("inert")) {
            bench.getElement().setAttribute("inert", paused);
            bench.act().getElement().setAttribute("inert", paused);
        }
    }

    @Override
    protected void onDetach(DetachEvent event) {
        leave();
        emptiedByDetach = true;
        super.onDetach(event);
    }

    /// Nothing of the last visit stays.
    private void leave() {
        Feed last = feed;
        if (last != null) {
            last.close();
        }
        feed = null;
        open = null;
        shown = null;
        banner = null;
        undo = null;
        visits++;
        present.setVisible(false);
        removeAll();
        head.removeAll();
        act.removeAll();
    }

    @Override
    public String getPageTitle() {
        return title + " · Faultline";
    }
}
