package io.faultline.workbench;

import io.faultline.console.ConsoleOptions;
import io.faultline.fabric.state.FabricState;
import io.faultline.grading.AcceptanceReport;
import io.faultline.grading.HealthResult;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Snapshot;
import io.faultline.lab.Allow;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.Variant;
import io.faultline.rehearsal.Play;
import io.faultline.rehearsal.incident.EvidenceOutput;
import io.faultline.workbench.live.LiveAttempt;
import io.faultline.workbench.live.Surroundings;
import io.faultline.workbench.model.AttemptAccess;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Beginning;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.CheckStanding;
import io.faultline.workbench.model.Closed;
import io.faultline.workbench.model.Opening;
import io.faultline.workbench.model.Outcome;
import io.faultline.workbench.model.Pace;
import io.faultline.workbench.model.Purpose;
import io.faultline.workbench.model.Receipt;
import io.faultline.workbench.model.RestrictedException;
import io.faultline.workbench.model.Restrictions;
import io.faultline.workbench.model.Speed;
import io.faultline.workbench.model.Stretch;
import io.faultline.workbench.model.Subscription;
import io.faultline.workbench.model.Task;
import io.faultline.workbench.model.UndoPoint;
import io.faultline.workbench.tries.DeadEndAdvice;
import io.faultline.workbench.view.LearnerView;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.springframework.security.access.AccessDeniedException;

/// A place in front of an attempt, given by [Workbench#enter] to its owner, or read-only to an instructor. It may
/// be kept and used from any thread: whoever holds it was let in. The attempt behind it may leave memory and come
/// back. Everything that it hands out is limited to what its [Disclosure] allows.
public final class Attempt {
    private final OpenAttempts attempts;
    private final Opening opening;
    private final Optional<Beginning> beginning;
    private final Optional<Closed> closed;
    private final Optional<String> otherOwner;
    private final Purpose purpose;
    private final String title;
    private final boolean gradedRetry;
    private final Optional<DisclosedAttempt> disclosed;

    Attempt(
            OpenAttempts attempts,
            Opening opening,
            Optional<Beginning> beginning,
            Optional<Closed> closed,
            Optional<String> otherOwner,
            Purpose purpose) {
        this(attempts, opening, beginning, closed, otherOwner, purpose, opening.title());
    }

    Attempt(
            OpenAttempts attempts,
            Opening opening,
            Optional<Beginning> beginning,
            Optional<Closed> closed,
            Optional<String> otherOwner,
            Purpose purpose,
            String title) {
        this.title = title;
        this.purpose = purpose;
        this.attempts = attempts;
        this.opening = opening;
        this.beginning = beginning;
        this.closed = closed;
        this.otherOwner = otherOwner;
        this.gradedRetry = otherOwner.isEmpty()
                && purpose != Purpose.WITHHELD
                && play().filter(play -> play.lab().isIncident()).isEmpty()
                && opening.task() instanceof Task.OfLab(var lab)
                && attempts.monitor().policy().hasGradedRetry(opening.owner(), lab, opening.id());
        this.disclosed = beginning
                .flatMap(Beginning::play)
                .map(play -> new DisclosedAttempt(
                        play.lab().filled(play.variant()), opening.handedIn().isPresent(), this::disclosure));
    }

    public AttemptId id() {
        return opening.id();
    }

    public Task task() {
        return opening.task();
    }

    /// Returns the title of the assignment, or else that of the lab or sandbox.
    public String title() {
        return title;
    }

    public Purpose purpose() {
        return purpose;
    }

    /// Somebody else's: it can be watched, and nothing more.
    public boolean isReadOnly() {
        return otherOwner.isPresent();
    }

    /// Returns the name of the owner if the attempt is not the caller's.
    public Optional<String> otherOwner() {
        return otherOwner;
    }

    /// Returns what the caller may see before or after the attempt is submitted.
    public Disclosure disclosure(boolean submitted) {
        return new Disclosure(
                mode(),
                isReadOnly() || (submitted && purpose != Purpose.WITHHELD),
                isReadOnly(),
                gradedRetry,
                play().map(play -> play.lab().allow()).orElse(Allow.ALL));
    }

    /// Returns the complete lab of an incident, once a view has shown that its debrief is available.
    public Optional<Play> debrief() {
        return play().filter(play -> play.lab().isIncident() && disclosure().showsDebrief());
    }

    /// Returns the output of each cause's evidence at the time of the ticket; empty whenever [#debrief] is.
    public CompletableFuture<List<List<EvidenceOutput>>> evidence() {
        return debrief().isPresent() ? visible().evidence() : CompletableFuture.completedFuture(List.of());
    }

    /// Returns what the caller may see as of the latest view.
    public Disclosure disclosure() {
        return disclosed
                .map(DisclosedAttempt::disclosure)
                .orElseGet(() -> disclosure(handedIn().isPresent()));
    }

    Optional<Play> play() {
        return beginning.flatMap(Beginning::play);
    }

    /// Returns what the caller may see of the tasks and results, as of the latest view of [#subscribe] or [#look].
    public LearnerView view() {
        return disclosed.map(DisclosedAttempt::view).orElse(LearnerView.SANDBOX);
    }

    /// Returns whether the caller sees the result, or the debrief, once the attempt is submitted.
    public boolean showsResultWhenSubmitted() {
        return disclosure(true).resultsVisible();
    }

    /// The lab as it is read in this attempt; none in a sandbox, and none of a closed attempt. It reveals its
    /// tasks as the views of [#subscribe] and [#look] show progress, so ask again after each view. The instance
    /// changes only when its content does.
    public Optional<Lab> lab() {
        return disclosed.map(DisclosedAttempt::lab);
    }

    /// Returns whether the lab has a `::panel` directive, even in text that is not shown yet.
    public boolean labOpensPanels() {
        return play().filter(play -> play.lab().opensPanels()).isPresent();
    }

    /// What was drawn for it; nothing in a sandbox, and no values during an exam.
    public Variant variant() {
        return play().flatMap(play -> disclosed.map(of -> of.variant(play.variant())))
                .orElse(Variant.NONE);
    }

    public ConsoleOptions consoleOptions() {
        return play().map(Play::consoleOptions).orElse(ConsoleOptions.INTERACTIVE);
    }

    /// Returns when a hidden setup ended, also for staff. It is zero without one, and before the first view.
    public SimTime setupEnd() {
        return disclosed.map(DisclosedAttempt::setupEnd).orElse(SimTime.ZERO);
    }

    public Mode mode() {
        return opening.mode();
    }

    /// Present when it was handed in before whoever looks came in.
    public Optional<Receipt> handedIn() {
        return opening.handedIn();
    }

    /// What the clocks on the wall show at virtual time zero.
    public LocalTime startsAt() {
        return beginning.map(Beginning::startsAt).orElse(LocalTime.MIDNIGHT);
    }

    /// Returns the environment before any setup or command; none for a closed attempt.
    public Optional<FabricState> initialState() {
        return beginning.map(Beginning::state);
    }

    /// Present when nothing more can be done in it; then everything below throws.
    public Optional<Closed> closed() {
        return closed;
    }

    /// Returns whether the owner may work in it now, and for how long.
    public AttemptAccess access() {
        return attempts.inMemory(opening.id())
                .map(live -> live.presence().gate().current())
                .orElse(AttemptAccess.UNRESTRICTED);
    }

    /// Returns why the caller could not see this attempt under the given restrictions, if so.
    public Optional<String> withheldBy(Restrictions restrictions) {
        if (isReadOnly()) {
            return Optional.empty();
        }
        return restrictions.ofAttempt(opening, purpose != Purpose.PRACTICE);
    }

    /// Runs the command of a menu or form. It does not wait for the prompt, block or ask for confirmation.
    ///
    /// @return completed once what the line did is in the journal; at once when it did nothing
    public CompletableFuture<Outcome> submit(String line) {
        return mine().submit(line);
    }

    /// Runs a line at the prompt, or queues it while an earlier one holds the prompt.
    ///
    /// @return completed like that of [#submit]; at once if the line was queued
    public CompletableFuture<Outcome> enter(String line) {
        return mine().enter(line);
    }

    /// Answers the confirmation at the prompt. An empty answer selects the default.
    public CompletableFuture<Outcome> reply(String answer) {
        return mine().reply(answer);
    }

    /// Ends the line that has not come back yet and clears the queue, as Ctrl+C does.
    public CompletableFuture<Void> interrupt() {
        return ifAccepted(LiveAttempt::interrupt);
    }

    /// Answers a question of the lab.
    public CompletableFuture<Void> answer(String check, String value) {
        return ifAccepted(live -> live.answer(check, value));
    }

    /// Reads a hint of the lab, which may cost points.
    ///
    /// @return fails with an [IllegalStateException] in an exam, and for a hint that is not offered yet
    public CompletableFuture<Void> hint(String step, int number) {
        return ifAccepted(live -> look().thenCompose(_ -> {
            if (!view().mayRead(step, number, timeAt(step))) {
                throw new IllegalStateException("Hint " + number + " of step '" + step + "' is not available.");
            }
            return live.hint(step, number);
        }));
    }

    /// Reads the next hint about a cause of an incident that is not repaired yet, as [#hint] does.
    ///
    /// @return false if there is none; nothing is charged then
    public CompletableFuture<Boolean> readCauseHint() {
        return ifAccepted(LiveAttempt::selectCauseHint)
                .thenCompose(next -> next.map(
                                hint -> hint(hint.step(), hint.number()).thenApply(_ -> true))
                        .orElseGet(() -> CompletableFuture.completedFuture(false)));
    }

    /// How long the learner has been at a step of the lab by their own clock: since it opened, or since the attempt
    /// came back into memory.
    public Duration timeAt(String step) {
        return live().timeAt(step);
    }

    /// Passes a check that an upgrade has made impossible; see [io.faultline.grading.Sheet#passable]. Others stay
    /// as they are.
    public CompletableFuture<Void> pass(String check) {
        return ifAccepted(live -> live.pass(check));
    }

    /// Skips a task; see [io.faultline.grading.Grader#skip].
    public CompletableFuture<Void> skip(String check) {
        return ifAccepted(live -> live.skip(check));
    }

    /// Where upgrades led it elsewhere, in order.
    public List<Stretch> stretches() {
        return live().stretches();
    }

    /// Returns what the health check would find in a submission now. An exam reveals nothing.
    public CompletableFuture<HealthResult> previewHealth() {
        return disclosure(false).showsPoints()
                ? visible().checkHealth()
                : CompletableFuture.completedFuture(HealthResult.NONE);
    }

    /// Returns whether the acceptance tests can run before submission. In an exam they cannot.
    public boolean canPreviewAcceptance() {
        return disclosure(false).showsPoints();
    }

    /// Returns the verdict that a submission would get now. It changes nothing.
    public CompletableFuture<AcceptanceReport> previewAcceptance() {
        return canPreviewAcceptance()
                ? visible().previewAcceptance()
                : CompletableFuture.failedFuture(new RestrictedException("An exam is checked only at submission."));
    }

    /// Hands the lab in. Nothing can be changed in it from then on.
    ///
    /// @return completed once that is in the journal; the same receipt each time
    public CompletableFuture<Receipt> handIn() {
        return access().state() == AttemptAccess.State.TIME_UP ? mine().handIn() : ifAccepted(LiveAttempt::handIn);
    }

    /// Stores the current simulated time, after all earlier commands. The clock keeps its pace.
    public CompletableFuture<Void> storeClock() {
        return ifAccepted(live -> live.change(pace -> pace));
    }

    public CompletableFuture<Void> pause() {
        return ifAccepted(live -> live.change(Pace::paused));
    }

    public CompletableFuture<Void> start() {
        return ifAccepted(live -> live.change(Pace::started));
    }

    /// Runs the clock at this speed, also if it was paused.
    public CompletableFuture<Void> speed(Speed speed) {
        return ifAccepted(live -> live.change(pace -> pace.at(speed).started()));
    }

    /// Stops the clock and moves to the next event.
    public CompletableFuture<Void> step() {
        return step(false, Optional.empty());
    }

    /// Takes one [#step] of a wait.
    ///
    /// @param continuesWait whether Undo takes it back together with the step before it
    /// @param limit a time that it does not pass
    public CompletableFuture<Void> step(boolean continuesWait, Optional<SimTime> limit) {
        return ifAccepted(live -> live.step(continuesWait, limit));
    }

    /// Stops the clock of a sandbox and moves to a later time. A lab has deadlines, which only [#step] stops at.
    ///
    /// @param continuesWait as for [#step]
    public CompletableFuture<Void> skipTo(boolean continuesWait, SimTime target) {
        return play().isPresent()
                ? CompletableFuture.failedFuture(new RestrictedException("Only a sandbox can skip ahead."))
                : ifAccepted(live -> live.skipTo(continuesWait, target));
    }

    /// Returns the moment to undo to if the instructions no longer lead to the goal of a task. It replays the attempt
    /// several times, on the calling thread.
    ///
    /// @param check an action or a condition of the task
    /// @param remaining the commands of its step that the page does not show as run
    /// @param checkpoint is called between replays, and throws if the work must stop
    /// @return empty if they do, if that is undecided, and outside guided labs
    public Optional<DeadEndAdvice> findWayBack(String check, List<String> remaining, Runnable checkpoint) {
        if (beginning.filter(Beginning::isGuidedLab).isEmpty()
                || view().check(check).hidden()) {
            return Optional.empty();
        }
        Surroundings around = attempts.around();
        return mine().wayBack()
                .join()
                .flatMap(search -> search.find(check, remaining, around.replay(), around.tasks(), checkpoint));
    }

    /// Returns what Undo can return to, the oldest first.
    public CompletableFuture<List<UndoPoint>> undoPoints() {
        return mine().undoPoints();
    }

    /// Returns whether a command or a wait has changed something that Undo could take back.
    public boolean canUndo() {
        return attempts.inMemory(opening.id()).filter(LiveAttempt::canUndo).isPresent();
    }

    /// Views from now on, the first one in full and at once. They come one after the other on a thread of the
    /// workbench: the screen takes them without delay. A read-only watcher does not keep the clock going.
    public Subscription subscribe(Consumer<BenchView> screen) {
        return subscribe(screen, () -> {});
    }

    /// Does the same as [#subscribe(Consumer)], and calls `deleted` if the attempt is deleted. No view follows
    /// that.
    public Subscription subscribe(Consumer<BenchView> screen, Runnable deleted) {
        return visible().subscribe(!isReadOnly(), view -> screen.accept(disclose(view)), deleted);
    }

    /// Passes on views as [#subscribe(Consumer)] does, but does not keep the clock going.
    public Subscription observe(Consumer<BenchView> screen) {
        return visible().subscribe(false, view -> screen.accept(disclose(view)));
    }

    /// The attempt as it stands now, in full. Looking is not watching: no clock goes on for it.
    public CompletableFuture<BenchView> look() {
        CompletableFuture<BenchView> seen = new CompletableFuture<>();
        Subscription once = visible().subscribe(false, view -> seen.complete(disclose(view)));
        return seen.whenComplete((view, fault) -> once.close());
    }

    /// The attempt as it was at a time that has passed, to be looked at. It never goes back into a hidden setup.
    public CompletableFuture<BenchView> viewAt(SimTime time) {
        LiveAttempt live = visible();
        return live.viewAt(time)
                .thenApply(this::disclosePast)
                .thenCompose(view -> view.hiddenSetup()
                        .filter(setup -> setup.end().isAfter(view.now()))
                        .map(setup -> live.viewAt(setup.end()).thenApply(this::disclosePast))
                        .orElseGet(() -> CompletableFuture.completedFuture(view)));
    }

    private BenchView disclosePast(BenchView view) {
        return disclosed.map(of -> of.past(view)).orElse(view);
    }

    /// Returns the stored results of this attempt as the caller may read them once it is closed.
    public List<CheckStanding> disclose(List<CheckStanding> checks) {
        return disclosure(true).showsAnswers()
                ? checks
                : checks.stream().map(AnswerRedaction::standing).toList();
    }

    private BenchView disclose(BenchView view) {
        return disclosed.map(of -> of.present(view)).orElse(view);
    }

    /// The whole simulation as it stands now, to be gone on with elsewhere.
    public CompletableFuture<Snapshot<FabricState>> snapshot() {
        return disclosure().windowsOnly()
                ? CompletableFuture.failedFuture(
                        new RestrictedException("An incident cannot be analyzed before its debrief."))
                : visible().snapshot();
    }

    /// Fails the request while the attempt accepts nothing. Commands are refused in the console instead.
    private <T> CompletableFuture<T> ifAccepted(Function<LiveAttempt, CompletableFuture<T>> request) {
        LiveAttempt live = mine();
        Optional<String> refusal = live.presence().gate().current().refusal();
        return refusal.isPresent()
                ? CompletableFuture.failedFuture(new RestrictedException(refusal.get()))
                : request.apply(live);
    }

    private LiveAttempt visible() {
        LiveAttempt live = live();
        AttemptAccess access = live.presence().gate().current();
        if (!isReadOnly() && purpose == Purpose.PRACTICE && access.state() == AttemptAccess.State.WITHHELD) {
            throw new RestrictedException(access.reason());
        }
        return live;
    }

    private LiveAttempt mine() {
        if (isReadOnly()) {
            throw new AccessDeniedException("You have read-only access to this attempt.");
        }
        return live();
    }

    private LiveAttempt live() {
        return attempts.find(opening.id())
                .orElseThrow(() -> new IllegalStateException("Attempt " + opening.id()
                        + " is closed.\nIf it was started before a simulator update, continue it in a new attempt."));
    }
}
