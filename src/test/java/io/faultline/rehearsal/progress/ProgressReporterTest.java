package io.faultline.rehearsal.progress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.blueprint.Script;
import io.faultline.rehearsal.Rehearsal;
import io.faultline.rehearsal.Run;
import io.faultline.rehearsal.json.Outcomes;
import io.faultline.source.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The wall clock here advances with every call, so no test depends on the speed of the machine.
class ProgressReporterTest {
    private final List<String> reports = new ArrayList<>();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            script: [+3650d]                  | ' of 3650d'
            script: [+5d, at 3650d Get-VM]    | ' of 3650d'
            until: 3650d                      | ' of 3650d'
            script: [Start-Sleep 600000]      | ''
            """)
    void everyKindOfLongRunReportsWhileItRuns(String lines, String total) {
        Script script = script(lines);
        ProgressReporter reporter = reporter(script, 2_000);
        assertThatThrownBy(() -> Rehearsal.run(script, _ -> {}, reporter.of("simulating")))
                .isInstanceOf(CancellationException.class);
        assertThat(reports)
                .doesNotHaveDuplicates()
                .allMatch(line -> line.matches(
                        "Progress: simulating, at \\w+" + total + " of simulated time\\. Press Ctrl\\+C to stop\\."));
    }

    @Test
    void manyShortRunsReportWhichOneIsRunning() {
        Script script = script("script: []");
        ProgressReporter reporter = reporter(script, 2);
        assertThatThrownBy(() -> Outcomes.of(script, 11, 100_000, reporter.ofSeeds(11, 100_000)))
                .isInstanceOf(CancellationException.class);
        assertThat(reports.getLast()).startsWith("Progress: run 16 of 99990, ");
    }

    @Test
    void aSmallRunOnASlowMachineReportsNothingAndHasTheSameHistory() {
        Script script = script("script: [+30m]");
        Run run = Rehearsal.run(script, _ -> {}, reporter(script, 100).of("simulating"));
        assertThat(reports).isEmpty();
        assertThat(run.fingerprint()).isEqualTo(Rehearsal.run(script).fingerprint());
    }

    @Test
    void validationSkipsTheWaitsAfterTheLastCommand() {
        Script script = script("script: [+10s Get-VM, +3650d, settle]\nuntil: 4000d");
        Rehearsal.validate(script, (_, now) -> assertThat(now.seconds()).isLessThanOrEqualTo(10));
        assertThatThrownBy(() -> Rehearsal.validate(script("script: [+10s, at 5s, +3650d]"), RunProgress.NONE))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("'at 5s'");
    }

    @Test
    void waitsBeyondTheRangeOfTheClockAreRefused() {
        assertThatThrownBy(() -> script("script: [+999999999d]"))
                .hasMessageContaining("s.yaml:2: '999999999d' is too long for a wait.\nUse at most ");
        assertThatThrownBy(() ->
                        script("script:\n" + "  - +100000d\n".repeat(1_100)).plannedEnd())
                .hasMessageContaining("s.yaml:1061: The waits up to '+100000d' add up to more than 290,000 years.");
    }

    /// Cancels the run at its third report.
    private ProgressReporter reporter(Script script, int callsPerInterval) {
        AtomicLong clock = new AtomicLong();
        long step = ProgressReporter.INTERVAL.toNanos() / callsPerInterval;
        return new ProgressReporter(script, () -> clock.addAndGet(step), line -> {
            reports.add(line);
            if (reports.size() == 3) {
                throw new CancellationException();
            }
        });
    }

    private static Script script(String lines) {
        return Script.read("s.yaml", "blueprint: second-site\n" + lines);
    }
}
