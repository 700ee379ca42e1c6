package io.faultline.ui.lab;

import com.vaadin.flow.component.Component;
import io.faultline.coordination.gate.BudgetExceededException;
import io.faultline.coordination.gate.WorkKind;
import io.faultline.lab.Mode;
import io.faultline.lab.Step;
import io.faultline.ui.lab.console.ConsoleFeed;
import io.faultline.ui.lab.menus.FailureWatcher;
import io.faultline.ui.lab.pane.Decision;
import io.faultline.ui.lab.text.LabText;
import io.faultline.ui.lab.time.TimeBar;
import io.faultline.ui.work.PageTask;
import io.faultline.ui.work.PageWork;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.tries.DeadEndAdvice;
import java.util.List;
import java.util.function.Consumer;

/// The bench as it is now, at which something can be done until it is handed in.
final class OpenBench extends BenchPage {
    private final BenchHead head;
    private final TimeBar time;
    private final ConsoleFeed console;
    private final FailureWatcher failures;
    private final PageTask deadEndSearch = new PageTask(this);

    OpenBench(Attempt attempt) {
        this(attempt, new Notices(attempt));
    }

    private OpenBench(Attempt attempt, Notices notices) {
        super(attempt, notices, _ -> Decision.of(attempt.view()));
        slot(notices);
        head = slot(new BenchHead(attempt));
        time = slot(new TimeBar(attempt, this, "Paused"));
        attempt.lab().ifPresent(_ -> time.fitToLab(attempt.mode() == Mode.GUIDED));
        console = slot(new ConsoleFeed(this, attempt));
        failures = slot(new FailureWatcher(() -> openPanel(Step.Panel.EVENTS)));
        Announcer announcer = slot(new Announcer(attempt));
        layout().clock(time.component());
        layout().console(console.component());
        layout().text(slot(new LabText(this, attempt)));
        add(announcer);
        Keys.listen(this, this::press);
    }

    @Override
    Component head() {
        return head;
    }

    @Override
    Component act() {
        return head.act();
    }

    private void press(Keys.Key key) {
        switch (key) {
            case PLAY -> time.toggle();
            case STEP -> time.step();
            case LIST -> map().swap();
        }
    }

    /// Once it is handed in the workbench refuses a line, with words that belong into the console.
    @Override
    public void type(String line) {
        if (!attempt().isReadOnly()) {
            failures.watch(line);
            attempt().submit(line);
        }
    }

    @Override
    public void runScript(String lines) {
        failures.watch(lines);
        enter(lines);
    }

    @Override
    public void waitForTask(boolean untilResult, Runnable ended) {
        time.waitForTask(untilResult, ended);
    }

    /// A search that is refused, or takes too long, is undecided.
    @Override
    public void findWayBack(String check, List<String> remaining, Consumer<DeadEndAdvice> found) {
        deadEndSearch.start(
                () -> PageWork.gate()
                        .submit(
                                PageWork.request(WorkKind.DEAD_END_SEARCH),
                                permit -> attempt().findWayBack(check, remaining, permit::checkpoint)),
                _ -> {},
                search -> {
                    if (BudgetExceededException.messageOf(search).isEmpty()) {
                        search.join().ifPresent(found);
                    }
                });
    }

    @Override
    List<Component> clockMenuItems() {
        return time.menuItems();
    }

    @Override
    public void resume() {
        if (!attempt().isReadOnly()) {
            var _ = attempt().start();
        }
    }

    @Override
    public void enter(String line) {
        if (!attempt().isReadOnly()) {
            attempt().enter(line);
        }
    }

    @Override
    public void copy(String line) {
        console.write(line);
    }
}
