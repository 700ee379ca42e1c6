package io.faultline.ui.lab.status;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.coordination.gate.WorkKind;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.VerdictText;
import io.faultline.planning.simulation.FailureForecast;
import io.faultline.planning.status.ForecastText;
import io.faultline.planning.status.ResilienceTopic;
import io.faultline.source.Problem;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.shell.Later;
import io.faultline.ui.work.PageTask;
import io.faultline.ui.work.PageWork;
import io.faultline.ui.workshop.Controls;
import io.faultline.units.Units;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.model.UndoPoint;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/// Causes the failure that a row forecasts, and shows the forecast beside the result. **Take back** returns to the
/// moment before the first failure that was not kept.
final class ShowMeCard extends Div {
    /// How long each moment stays on the screen.
    private static final Duration PAUSE = Duration.ofMillis(900);

    /// What a leg of the playback has reached.
    private record Progress(ForecastPlayer player, Optional<UndoPoint> start, Optional<ObservedOutcome> result) {}

    private final Bench bench;
    private final Attempt attempt;
    private final PageTask task = new PageTask(this);
    private final H3 title = new H3();
    private final Paragraph message = new Paragraph();
    private final Div comparison = new Div();
    private final NativeButton failOver = Controls.button("", "small primary", this::failOver);
    private final NativeButton takeBack = Controls.button("Take back", "small", this::takeBack);
    private final NativeButton keep = Controls.button("Keep", "small", this::close);
    private Optional<UndoPoint> start = Optional.empty();
    private Optional<ForecastPlayer> playing = Optional.empty();

    ShowMeCard(Bench bench, Attempt attempt) {
        this.bench = bench;
        this.attempt = attempt;
        addClassName("show-me");
        title.getElement().setAttribute("tabindex", "-1");
        message.getElement().setAttribute("role", "status");
        add(title, message, comparison, Pieces.div("resilience-actions", failOver, takeBack, keep));
        setVisible(false);
    }

    /// Begins to play the worst failure of a topic, unless another is being played.
    ///
    /// @param scriptRunning whether a command holds the prompt; no forecast includes what it will do
    void play(StatusUpdater.Subject subject, ResilienceTopic topic, boolean scriptRunning) {
        setVisible(true);
        title.getElement().callJsFunction("focus");
        if (task.isActive() || playing.isPresent()) {
            return;
        }
        title.setText("Show me: " + Phrases.lowerFirst(topic.title()));
        comparison.removeAll();
        failOver.setVisible(false);
        if (scriptRunning) {
            end("A command is still running in the console. Wait for it, or stop it, and try again.");
            return;
        }
        takeBack.setVisible(false);
        keep.setVisible(false);
        message.setText("Simulating from this moment…");
        run(
                WorkKind.STATUS_SIMULATION,
                checkpoint -> ForecastPlayer.prepare(attempt, subject, topic, checkpoint),
                prepared -> prepared.ifPresentOrElse(this::begin, () -> end("There is nothing left to fail.")));
    }

    private void begin(ForecastPlayer player) {
        playing = Optional.of(player);
        message.setText("Forecast: " + ForecastText.describe(player.forecast()));
        advance(player);
    }

    private void advance(ForecastPlayer player) {
        run(
                WorkKind.FAST_FORWARD,
                checkpoint -> {
                    player.advance(checkpoint);
                    return new Progress(
                            player,
                            player.findStart(),
                            player.isOver() ? Optional.of(player.observe()) : Optional.empty());
                },
                this::show);
    }

    private void show(Progress progress) {
        ForecastPlayer player = progress.player();
        start = start.or(progress::start);
        takeBack.setVisible(start.isPresent());
        if (progress.result().isPresent()) {
            compare(player.forecast(), progress.result().get());
        } else if (player.awaitsFailover()) {
            FailureForecast forecast = player.forecast();
            long micros = forecast.failover().orElseThrow().microsSince(forecast.start());
            message.setText("The VMs do not return by themselves. An operator has to fail over.");
            failOver.setText("Fail over (after " + Units.duration(Duration.of(micros, ChronoUnit.MICROS)) + ")");
            failOver.setVisible(true);
            failOver.focus();
        } else {
            var timer =
                    new CompletableFuture<Boolean>().completeOnTimeout(true, PAUSE.toMillis(), TimeUnit.MILLISECONDS);
            Later.show(
                    UI.getCurrent(),
                    timer,
                    _ -> playing.filter(current -> isAttached() && current.equals(player))
                            .ifPresent(this::advance));
        }
    }

    private void failOver() {
        failOver.setVisible(false);
        title.getElement().callJsFunction("focus");
        message.setText("Failing over…");
        playing.filter(_ -> !task.isActive()).ifPresent(this::advance);
    }

    private void compare(FailureForecast forecast, ObservedOutcome result) {
        ObservedOutcome expected = ObservedOutcome.expectedBy(forecast);
        NativeTable table = Controls.table("Outcome", "Forecast", "Result");
        Controls.addRow(table, "Stays off", names(expected), names(result));
        boolean partial =
                !expected.offline().isEmpty() && expected.recoveryTime().isPositive();
        Controls.addRow(
                table, partial ? "Recovery time of the others" : "Recovery time", recovery(expected), recovery(result));
        Controls.addRow(table, "Data loss", time(expected.dataLoss()), time(result.dataLoss()));
        comparison.add(table);
        end(ForecastText.describe(forecast)
                + (expected.equals(result) ? "" : " The result differs from this forecast.")
                + " The clock is paused.");
    }

    private static String names(ObservedOutcome outcome) {
        return outcome.offline().isEmpty() ? "No VM" : Phrases.shortList(outcome.offline());
    }

    private static String recovery(ObservedOutcome outcome) {
        return outcome.recoveryTime().isZero() && !outcome.offline().isEmpty()
                ? "No recovery"
                : time(outcome.recoveryTime());
    }

    private static String time(Duration length) {
        return length.isZero() ? "None" : VerdictText.measured(length);
    }

    private void end(String text) {
        playing = Optional.empty();
        message.setText(text);
        takeBack.setVisible(start.isPresent());
        keep.setText(start.isPresent() ? "Keep" : "Close");
        keep.setVisible(true);
    }

    private void takeBack() {
        playing = Optional.empty();
        task.cancel();
        start.ifPresent(bench::undoTo);
    }

    private void close() {
        start = Optional.empty();
        setVisible(false);
        getElement().getParent().executeJs("this.querySelector('summary')?.focus()");
    }

    private <T> void run(WorkKind kind, Function<Runnable, T> work, Consumer<T> done) {
        task.start(
                () -> PageWork.gate().submit(PageWork.request(kind), permit -> work.apply(permit::checkpoint)),
                message::setText,
                ended -> {
                    List<String> problems = PageTask.problemsOf(ended, Problem::message);
                    if (ended.isCompletedExceptionally()) {
                        end(problems.isEmpty() ? "The failure could not be played." : problems.getFirst());
                    }
                    if (problems.isEmpty()) {
                        done.accept(ended.join());
                    }
                });
    }
}
