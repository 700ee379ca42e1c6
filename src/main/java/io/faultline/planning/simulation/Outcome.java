package io.faultline.planning.simulation;

import io.faultline.kernel.SimTime;
import io.faultline.source.Quantity;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// What came of something that happened to a fabric.
///
/// @param vm      the VM that was hit worst
/// @param rto     the longest time for which a VM did not answer; none when one never came back
/// @param rpo     the most acknowledged writes that a VM lost, as time; zero when nothing was
/// @param done    all that was typed, and when
/// @param moments at which VMs went away or came back
public record Outcome(String vm, Optional<Duration> rto, Duration rpo, List<Line> done, List<SimTime> moments) {

    private static final Duration FOR_EVER = Duration.ofDays(36_500);

    /// @param text a line of the console
    public record Line(SimTime at, String text) {

        /// Returns the line as an entry of `script:` in a file for `simulate`.
        public String timed() {
            return "at " + Quantity.print(Duration.ofNanos(at.micros() * 1_000)) + " " + text;
        }
    }

    public Outcome {
        done = List.copyOf(done);
        moments = List.copyOf(moments);
    }

    /// Returns the longest outage and the greatest data loss among some VMs.
    static Outcome worstOf(List<Services.Service> services, List<Line> done, List<SimTime> moments) {
        Optional<Services.Service> worst = services.stream()
                .max(Comparator.comparing((Services.Service one) -> one.outage().orElse(FOR_EVER))
                        .thenComparing(Services.Service::lost));
        return new Outcome(
                worst.map(one -> one.vm().title()).orElse(""),
                worst.map(Services.Service::outage).orElse(Optional.of(Duration.ZERO)),
                services.stream()
                        .map(Services.Service::lost)
                        .max(Comparator.naturalOrder())
                        .orElse(Duration.ZERO),
                done,
                moments);
    }
}
