package io.faultline.ui.environment;

import com.vaadin.flow.component.AttachEvent;
import com.vaadin.flow.component.DetachEvent;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import io.faultline.coordination.gate.ServerBusyException;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.simulation.sweep.AnalysisSubject;
import io.faultline.planning.simulation.sweep.EquivalentFailures;
import io.faultline.planning.workshop.analysis.FailureSweeps;
import io.faultline.planning.workshop.analysis.SweepProgress;
import io.faultline.ui.advisor.element.Pieces;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Plays one failure in all subjects side by side, in accelerated time. The browser runs the animation; the server
/// only says how much of it has passed, so all viewers are in step and a late one sees the end.
public final class FailurePlayback extends Section {

    /// Stands for the host of each subject whose failure has the worst result. No host can have this name.
    static final SingleFailure WORST_HOST = new SingleFailure(SingleFailure.Kind.HOST, "Worst of all hosts");

    /// If the simulation takes longer than this, the group has moved on and gets only the result.
    private static final Duration LONGEST_DELAY = Duration.ofMinutes(2);

    private final List<AnalysisSubject> subjects;
    private final SingleFailure failure;
    private final Instant injectedAt;
    private final InstantSource time;
    private final FailureSweeps sweeps;
    private final SweepFollower follower;
    private final Paragraph waiting = Pieces.in(new Paragraph(), "explanation");
    private final Div stage = Pieces.div("playback-stage");
    private boolean waited;

    /// @param failure a failure of any of the subjects; the others use their equivalent, or their worst host
    public FailurePlayback(
            List<AnalysisSubject> subjects,
            SingleFailure failure,
            Instant injectedAt,
            InstantSource time,
            FailureSweeps sweeps) {
        this.subjects = List.copyOf(subjects);
        this.failure = failure;
        this.injectedAt = injectedAt;
        this.time = time;
        this.sweeps = sweeps;
        follower = new SweepFollower(this.subjects, sweeps, this::refresh);
        addClassName("failure-playback");
        add(new H2(failure.title()), stage);
        subjects.stream()
                .flatMap(subject -> subject.environment().platformNotice().stream())
                .findFirst()
                .ifPresent(notice -> add(Pieces.in(new Paragraph(notice), "explanation")));
    }

    @Override
    protected void onAttach(AttachEvent event) {
        waited = false;
        follower.start(event.getUI(), failure.kind() == SingleFailure.Kind.HOST);
    }

    @Override
    protected void onDetach(DetachEvent event) {
        follower.stop();
    }

    private void refresh() {
        List<SweepProgress> prepared = follower.progress();
        if (!prepared.stream().allMatch(SweepProgress::isPrepared)) {
            showWaiting();
            return;
        }
        List<Optional<SingleFailure>> own =
                EquivalentFailures.align(
                                prepared.stream().map(SweepProgress::failures).toList())
                        .stream()
                        .map(EquivalentFailures::bySubject)
                        .filter(row -> row.contains(Optional.of(failure)))
                        .findFirst()
                        .orElseGet(() -> Collections.nCopies(subjects.size(), Optional.empty()));
        for (int index = 0; index < subjects.size(); index++) {
            int subject = index;
            own.get(subject).ifPresent(one -> follower.request(subject, one));
        }
        List<SweepProgress> progress = follower.progress();
        boolean host = failure.kind() == SingleFailure.Kind.HOST;
        List<Optional<FailureResult>> results = IntStream.range(0, subjects.size())
                .mapToObj(subject -> host && own.get(subject).isEmpty()
                        ? worstHost(progress.get(subject))
                        : own.get(subject).flatMap(progress.get(subject)::result))
                .toList();
        boolean complete = IntStream.range(0, subjects.size())
                .allMatch(subject -> (!host && own.get(subject).isEmpty())
                        || results.get(subject).isPresent()
                        || progress.get(subject).problem().isPresent());
        if (complete) {
            follower.stop();
            play(results, progress);
        } else {
            showWaiting();
        }
    }

    /// Returns the worst result of a host failure, once every host has been simulated.
    static Optional<FailureResult> worstHost(SweepProgress progress) {
        List<Optional<FailureResult>> results = progress.failures().stream()
                .filter(failure -> failure.kind() == SingleFailure.Kind.HOST)
                .map(progress::result)
                .toList();
        return results.stream()
                .flatMap(Optional::stream)
                .max(ResultTone.SEVERITY)
                .filter(_ -> results.stream().allMatch(Optional::isPresent));
    }

    private void showWaiting() {
        waiting.setText(follower.isRefused() ? ServerBusyException.MESSAGE : "Simulating this failure…");
        if (!waited) {
            waited = true;
            waiting.getElement().setAttribute("role", "status");
            stage.removeAll();
            stage.add(waiting);
        }
    }

    private void play(List<Optional<FailureResult>> results, List<SweepProgress> progress) {
        Instant now = time.instant();
        // A group that had to wait for the simulation must not miss the beginning.
        boolean delayed = waited && now.isBefore(injectedAt.plus(LONGEST_DELAY));
        Instant start = sweeps.playbackStart(injectedAt, delayed ? now : injectedAt);
        var timeline =
                PlaybackTimeline.of(results.stream().flatMap(Optional::stream).toList(), Duration.between(start, now));
        stage.removeAll();
        stage.setClassName("playing", timeline.isPlaying());
        stage.getStyle().set("--elapsed", timeline.elapsedMillis() + "ms");
        stage.getStyle().set("--end", PlaybackTimeline.END_MILLIS + "ms");
        Div panels = Pieces.div("playback-panels");
        for (int index = 0; index < subjects.size(); index++) {
            AnalysisSubject subject = subjects.get(index);
            String absence = progress.get(index)
                    .problem()
                    .map(why -> "Not simulated: " + why)
                    .orElseGet(() -> subject.whyWithout(failure));
            panels.add(results.get(index)
                    .map(result -> new PlaybackPanel(subject, failure, result, timeline))
                    .orElseGet(() -> new PlaybackPanel(subject, absence)));
        }
        stage.add(panels, PlaybackPanel.legend());
    }
}
