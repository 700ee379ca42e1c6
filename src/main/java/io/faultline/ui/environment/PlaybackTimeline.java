package io.faultline.ui.environment;

import io.faultline.planning.result.failure.FailureResult;
import java.time.Duration;
import java.util.List;

/// Maps simulated time after a failure to the time of its playback, equally for all subjects.
///
/// @param span          the simulated time that is played
/// @param elapsedMillis how much of the playback has passed
record PlaybackTimeline(Duration span, long elapsedMillis) {

    /// The healthy state is shown for so long before the failure.
    static final long LEAD_MILLIS = 1_500;

    static final int FRAMES = 40;
    static final long FRAME_MILLIS = 400;
    static final long END_MILLIS = LEAD_MILLIS + FRAMES * FRAME_MILLIS;

    private static final long SHORTEST_FRAME_SECONDS = 2;

    /// Returns a timeline that includes the last change of any VM, with whole seconds in each frame.
    static PlaybackTimeline of(List<FailureResult> results, Duration elapsed) {
        long seconds = results.stream()
                .flatMap(result -> result.interrupted().stream())
                .mapToLong(vm -> vm.recovery().orElse(vm.offline()).toSeconds() + 1)
                .max()
                .orElse(0);
        long perFrame = Math.max(SHORTEST_FRAME_SECONDS, Math.ceilDiv(seconds, FRAMES - 1));
        return new PlaybackTimeline(
                Duration.ofSeconds(perFrame * FRAMES), Math.clamp(elapsed.toMillis(), 0, END_MILLIS));
    }

    boolean isPlaying() {
        return elapsedMillis < END_MILLIS;
    }

    /// Returns the simulated time that a frame shows; frame [#FRAMES] is the end.
    Duration timeOf(int frame) {
        return span.multipliedBy(frame).dividedBy(FRAMES);
    }

    /// Returns when the first frame that includes a simulated time begins.
    long millisOf(Duration simulated) {
        return LEAD_MILLIS + Math.ceilDiv(simulated.toMillis() * FRAMES, span.toMillis()) * FRAME_MILLIS;
    }
}
