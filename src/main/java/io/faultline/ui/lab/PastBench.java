package io.faultline.ui.lab;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import io.faultline.ui.lab.console.PastConsole;
import io.faultline.ui.lab.pane.Decision;
import io.faultline.ui.lab.pane.TitleBar;
import io.faultline.ui.lab.text.PastText;
import io.faultline.ui.lab.time.TimeBar;
import io.faultline.ui.lab.tries.RetryDialogs;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.model.BenchView;
import java.util.List;
import java.util.Optional;

/// The bench as it was at a time that has passed, to be looked at. It is told once and subscribes to nothing.
final class PastBench extends BenchPage {
    private final TitleBar head;
    private final Div act = new Div();

    /// @param past what was then
    /// @param now  the attempt as it stands
    PastBench(Attempt attempt, BenchView past, BenchView now, Optional<RetryDialogs> retries) {
        this(attempt, past, now, Decision.of(attempt.view()), retries);
    }

    private PastBench(
            Attempt attempt, BenchView past, BenchView now, List<Decision> decisions, Optional<RetryDialogs> retries) {
        super(
                attempt,
                new PastBand(attempt, past.now(), retries),
                glance -> decisions.stream()
                        .filter(one -> !one.at().isAfter(past.now()))
                        .toList());
        addClassName("past-bench");
        TimeBar time = slot(new TimeBar(attempt, this, "History"));
        PastConsole console = slot(new PastConsole(attempt.startsAt()));
        layout().clock(time.component());
        layout().console(console.component());
        layout().text(new PastText(attempt, past.now(), decisions, now.newCommands()));
        head = new TitleBar(attempt, attempt.title());
        head.addTag("History");
        Anchor back = new Anchor("/bench/" + attempt.id(), "Return to current time");
        back.addClassNames("btn", "primary", "past-back"); // on a phone, whose map and its band may not be seen
        act.add(back);
        if (attempt.lab().isPresent()) {
            Anchor result = new Anchor("/result/" + attempt.id(), "Result");
            result.addClassName("btn");
            act.add(result);
        }
        Keys.listen(this, this::press);
        show(past);
    }

    private void press(Keys.Key key) {
        if (key == Keys.Key.LIST) {
            map().swap();
        }
    }

    @Override
    Component head() {
        return head;
    }

    @Override
    Component act() {
        return act;
    }

    @Override
    public void type(String line) {}

    @Override
    public void copy(String line) {}

    @Override
    public Optional<String> locked() {
        return Optional.of("The history is read-only. Return to the current time to make changes.");
    }
}
