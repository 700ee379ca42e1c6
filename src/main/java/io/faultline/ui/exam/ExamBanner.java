package io.faultline.ui.exam;

import com.vaadin.flow.component.ClientCallable;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import io.faultline.grading.Sheet;
import io.faultline.lab.Mode;
import io.faultline.ui.shell.Later;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.model.AttemptAccess;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.Subscription;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Shows the remaining time of an attempt, or why it accepts nothing. The browser counts down from the duration
/// that it was sent, so its own clock may be wrong. Screen readers hear the two warnings and each change of state,
/// but not the seconds.
///
/// A message can arrive late, so the browser asks for the time again: until it gets a prompt answer, and every 30 s
/// in the last hour. Asking all the time would keep an idle session signed in.
public final class ExamBanner extends Div {

    private static final Duration SHOWN_IN_EXAM = Duration.ofHours(100);
    private static final Duration SHOWN_OTHERWISE = Duration.ofMinutes(15);
    private static final String CONNECTION_LOST = "Connection lost. If the server is down, this time is given back. "
            + "If only your connection is down, your time keeps running: tell your supervisor.";
    private static final String SHORTENED = "Your instructor has shortened the time for this attempt.";
    private static final String COUNT_DOWN = """
            const [time, warning, left, running, shownBelow, lostText] = [$0, $1, $2, $3, $4, $5];
            clearInterval(this.ticker);
            let end = Date.now() + left;
            let millis = left;
            let syncAt = Date.now() + 2000;
            let synced = false;
            const sync = () => {
              const sent = Date.now();
              syncAt = sent + 30000;
              this.$server.remainingMillis().then(remaining => {
                synced = remaining >= 0 && Date.now() - sent < 2000;
                if (synced) end = sent + remaining;
              }, () => {});
            };
            const two = number => String(number).padStart(2, '0');
            const show = () => {
              if (!this.isConnected) clearInterval(this.ticker);
              const offline = ['reconnecting', 'connection-lost'].includes(window.Vaadin?.connectionState?.state);
              const lost = running && offline && lostText !== '' && millis <= shownBelow;
              if (running && !lost) millis = Math.max(0, end - Date.now());
              const due = Date.now() >= syncAt && millis <= shownBelow && (!synced || millis < 3600000);
              if (running && due && !offline && this.isConnected) sync();
              const s = Math.ceil(millis / 1000);
              const minutes = s < 3600 ? Math.floor(s / 60) : Math.floor(s / 3600) + ':' + two(Math.floor(s / 60) % 60);
              time.textContent = left < 0 || millis > shownBelow ? '' : 'Time left: ' + minutes + ':' + two(s % 60);
              const text = lost ? lostText : !running || s > 300 || s === 0 ? ''
                : (s > 60 ? 'Less than 5 minutes' : 'Less than 1 minute') + ' left. '
                  + 'The attempt is submitted automatically, with the text that you have typed.';
              if (warning.textContent !== text) warning.textContent = text;
              this.toggleAttribute('data-warning', text !== '');
            };
            show();
            if (running) this.ticker = setInterval(show, 250);""";

    private final Attempt attempt;
    private final InstantSource clock;
    private final Span time = new Span();
    private final Span warning = new Span();
    private final Span state = new Span();
    private @Nullable AttemptAccess shown;
    private @Nullable Subscription views;

    public ExamBanner(Attempt attempt, InstantSource clock) {
        this.attempt = attempt;
        this.clock = clock;
        addClassName("exam-banner");
        time.addClassNames("time-left", "num");
        time.getElement().setAttribute("role", "timer");
        warning.getElement().setAttribute("role", "alert");
        state.getElement().setAttribute("role", "alert");
        add(time, warning, state);
    }

    /// Returns a banner that keeps itself up to date, for a page that does not follow the attempt otherwise.
    public static ExamBanner following(Attempt attempt, InstantSource clock) {
        var banner = new ExamBanner(attempt, clock);
        banner.addAttachListener(event -> {
            UI ui = event.getUI();
            banner.views =
                    attempt.observe(view -> Later.show(ui, CompletableFuture.completedFuture(view), banner::show));
        });
        banner.addDetachListener(_ -> Optional.ofNullable(banner.views).ifPresent(Subscription::close));
        return banner;
    }

    /// Updates the banner after a view of the attempt. It sends nothing unless the access has changed.
    public void show(BenchView view) {
        boolean submitted = view.sheet().filter(Sheet::handedIn).isPresent();
        AttemptAccess access = submitted ? AttemptAccess.UNRESTRICTED : attempt.access();
        if (access.equals(shown)) {
            return;
        }
        boolean first = shown == null;
        boolean timedOut =
                submitted && shown != null && shown.at(clock.instant()).equals(AttemptAccess.TIME_UP);
        String notice = shown != null && access.endsEarlierThan(shown)
                ? (access.reason() + " " + SHORTENED).strip()
                : access.reason();
        shown = access;
        state.setText(timedOut ? "Time is up. The attempt has been submitted." : notice);
        setClassName("paused", isPaused());
        setClassName("stopped", timedOut || access.refusal().isPresent());
        Optional<Duration> remaining = access.remaining(clock.instant());
        if (remaining.isPresent() || !first) {
            getElement()
                    .executeJs(
                            COUNT_DOWN,
                            time.getElement(),
                            warning.getElement(),
                            (double) remaining.map(Duration::toMillis).orElse(-1L),
                            access.endsAt().isPresent(),
                            (double) (attempt.mode() == Mode.EXAM ? SHOWN_IN_EXAM : SHOWN_OTHERWISE).toMillis(),
                            attempt.mode() == Mode.EXAM ? CONNECTION_LOST : "");
        }
    }

    /// Returns the time left, or -1 without a deadline.
    @ClientCallable
    double remainingMillis() {
        return (double) attempt.access()
                .remaining(clock.instant())
                .map(Duration::toMillis)
                .orElse(-1L);
    }

    /// Returns whether the learner's exam is paused.
    public boolean isPaused() {
        return !attempt.isReadOnly() && shown != null && shown.state() == AttemptAccess.State.PAUSED;
    }
}
