package io.faultline.ui.lab.time;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.NativeButton;
import io.faultline.fabric.event.Timer;
import io.faultline.rehearsal.guidance.NotableTimers;
import io.faultline.ui.fabric.TimeControls;
import io.faultline.ui.fabric.text.DisplayNames;
import io.faultline.ui.fabric.view.TimeView;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.Pane;
import io.faultline.ui.lab.words.Moments;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.Notice;
import io.faultline.workbench.model.Speed;
import io.faultline.workbench.view.Aid;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The clock of the attempt and what moves it.
public final class TimeBar implements Pane {
    private final TimeControls controls = new TimeControls();
    private final Attempt attempt;
    private final Bench bench;
    private final String standing;
    private final FastForward fastForward;
    private boolean announces = true;
    private boolean inMenu;

    private boolean running;
    private boolean waiting;

    /// @param standing what is said while the clock stands for no other reason
    public TimeBar(Attempt attempt, Bench bench, String standing) {
        this.attempt = attempt;
        this.bench = bench;
        this.standing = standing;
        controls.onPlay(this::play);
        controls.onPace(this::pace);
        controls.onStep(this::step);
        controls.onSkip(this::skipWait);
        fastForward = new FastForward(controls, attempt);
    }

    /// Hides what is due next, which would help with a diagnosis. Only a waiting command can then be skipped.
    public TimeBar withoutAnnouncements() {
        announces = false;
        return this;
    }

    /// Moves Step and Speed to [#menuItems].
    ///
    /// @param guided whether the lab's text has Skip wait instead
    public void fitToLab(boolean guided) {
        inMenu = true;
        controls.getElement().setProperty("compact", true).setProperty("noSkip", guided);
    }

    public List<Component> menuItems() {
        if (!inMenu || bench.isReadOnly()) {
            return List.of();
        }
        List<Component> items = new ArrayList<>(List.of(new NativeButton("Step to the next event", _ -> step())));
        Stream.of(Speed.values())
                .forEach(other ->
                        items.add(new NativeButton("Run at speed ×" + other.factor(), _ -> pace(other.factor()))));
        return items;
    }

    /// Waits as [Bench#waitForTask] says.
    public void waitForTask(boolean untilResult, Runnable ended) {
        fastForward.startForTask(untilResult, ended);
    }

    /// Advances the clock to the end of the current wait. Does nothing if there is none.
    private void skipWait() {
        if (waiting && !bench.isReadOnly()) {
            fastForward.start(() -> {});
        }
    }

    public TimeControls component() {
        return controls;
    }

    public void toggle() {
        play(!running);
    }

    private void play(boolean on) {
        if (bench.isReadOnly()) {
            return;
        }
        if (on) {
            attempt.start();
        } else {
            attempt.pause();
        }
    }

    public void step() {
        if (!bench.isReadOnly()) {
            attempt.step();
        }
    }

    private void pace(int factor) {
        for (Speed wanted : Speed.values()) {
            if (wanted.factor() == factor && !bench.isReadOnly()) {
                attempt.speed(wanted);
            }
        }
    }

    @Override
    public void show(Glance glance) {
        BenchView view = glance.view();
        running = view.pace().running();

        boolean announced = announces && bench.allows(Aid.SIMULATOR_HELP);
        // In an exam, the presence of Skip wait must not tell whether something is due.
        Optional<Long> due = announced
                ? stepTime(view)
                : Optional.of(view.now().micros()).filter(_ -> announces || isCommandWaiting(view));
        waiting = due.isPresent();
        controls.show(new TimeView(
                Moments.clock(view, attempt.startsAt()),
                view.pace().speed().factor(),
                running,
                note(view),
                announced ? nextEvent(view).map(NextEvent::text).orElse(null) : null,
                due.orElse(null),
                bench.isReadOnly()));
    }

    /// Returns the time of the announced event, or else the present while a script waits. Empty hides Step.
    static Optional<Long> stepTime(BenchView view) {
        return nextEvent(view)
                .map(NextEvent::micros)
                .or(() -> Optional.of(view.now().micros()).filter(_ -> isCommandWaiting(view)));
    }

    private static boolean isCommandWaiting(BenchView view) {
        return view.notices().stream().anyMatch(notice -> notice.kind() == Notice.Kind.WAITING);
    }

    /// What the bar announces.
    record NextEvent(String text, long micros) {}

    /// Returns the earlier of the next notable timer and the lab's next fault, without saying what will fail.
    static Optional<NextEvent> nextEvent(BenchView view) {
        Optional<NextEvent> timer = NotableTimers.first(view.pending())
                .map(pending -> new NextEvent(
                        DisplayNames.of(view.state()).withVmTitles(Due.words(view.state(), (Timer) pending.what())),
                        pending.dueAt()));
        Optional<NextEvent> fault =
                view.nextFault().map(at -> new NextEvent("the next change in this lab", at.micros()));
        return Stream.concat(timer.stream(), fault.stream()).min(Comparator.comparingLong(NextEvent::micros));
    }

    @Override
    public void pass(Glance later) {
        show(later);
    }

    private String note(BenchView view) {
        if (view.pace().running()) {
            return "Running";
        }
        boolean unwatched = view.notices().stream().anyMatch(n -> n.kind() == Notice.Kind.PAUSED_UNWATCHED);
        if (unwatched) {
            return "Paused: the page was inactive";
        }
        return isCommandWaiting(view) ? "Paused: a command is waiting" : standing;
    }
}
