package io.faultline.ui.lab.incident;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.Pane;
import io.faultline.ui.lab.pane.Segments;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.model.Pace;
import io.faultline.workbench.model.Speed;

/// The simulated clock with its speed. Unlike the lab's time bar, it does not announce the next event.
public final class ClockControls extends Div implements Pane {
    /// An idle page gets a view only every few seconds, so the browser counts in between.
    private static final String TICK = """
            clearInterval(this.ticker);
            const since = Date.now();
            const show = () => {
              if (!this.isConnected) clearInterval(this.ticker);
              const passed = Math.min(Date.now() - since, 15000);
              this.textContent = new Date($0 + passed * $1).toISOString().slice(11, 19);
            };
            show();
            if ($1) this.ticker = setInterval(show, 250);""";

    private final Attempt attempt;
    private final Bench bench;
    private final NativeButton play = new NativeButton("Pause", _ -> toggle());
    private final Segments<Speed> speeds = new Segments<>("Clock speed", this::runAt);
    private final Span clock = new Span();
    private boolean running;

    public ClockControls(Attempt attempt, Bench bench) {
        this.attempt = attempt;
        this.bench = bench;
        addClassName("clock-controls");
        for (Speed speed : Speed.values()) {
            speeds.with(speed, speed.toString());
        }
        play.addClassNames("btn", "small", "quiet");
        clock.addClassName("num");
        clock.getElement().setAttribute("role", "timer").setAttribute("aria-label", "Simulated time");
        add(play, speeds, clock);
    }

    /// Pauses or resumes the clock.
    public void toggle() {
        if (!bench.isReadOnly()) {
            var _ = running ? attempt.pause() : attempt.start();
        }
    }

    /// Advances to the next event.
    public void step() {
        if (!bench.isReadOnly()) {
            var _ = attempt.step();
        }
    }

    private void runAt(Speed speed) {
        if (!bench.isReadOnly()) {
            var _ = attempt.speed(speed);
            var _ = attempt.start();
        }
    }

    @Override
    public void show(Glance glance) {
        Pace pace = glance.view().pace();
        running = pace.running();
        play.setText(running ? "Pause" : "Play");
        speeds.mark(pace.speed());
        play.setVisible(!bench.isReadOnly());
        speeds.setVisible(!bench.isReadOnly());
        pass(glance);
    }

    @Override
    public void pass(Glance later) {
        double millis =
                attempt.startsAt().toSecondOfDay() * 1e3 + later.view().now().micros() / 1e3;
        clock.getElement()
                .executeJs(TICK, millis, running ? later.view().pace().speed().factor() : 0);
    }
}
