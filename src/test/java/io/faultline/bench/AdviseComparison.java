package io.faultline.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Times a whole assessment and a cold `advise` process, in turns with a built checkout of the last release.
final class AdviseComparison {

    private static final int ROUNDS = 400;
    private static final int PROCESSES_PER_TURN = 3;
    private static final String HOW_TO_GET_A_BASELINE = """
            To build the baseline and compare with it:
              git worktree add ../baseline 0b365305
              (cd ../baseline && ./faultline advise --help)
              ./faultline bench advise --baseline ../baseline""";

    /// The median times of both builds, in milliseconds.
    record Medians(double current, double baseline) {
        double ratio() {
            return current / baseline;
        }
    }

    private interface TimedRun {
        double millis() throws IOException, InterruptedException;
    }

    private AdviseComparison() {}

    static void run(Options options) throws IOException, InterruptedException {
        Optional<String> folder = options.value("--baseline");
        if (folder.isEmpty()) {
            System.out.println("The goals against the last release are not checked. " + HOW_TO_GET_A_BASELINE);
            return;
        }
        Path baseline = Path.of(folder.get()).toAbsolutePath();
        Path current = Path.of("").toAbsolutePath();
        String baselineClassPath = FabricBench.classPathOf(baseline, HOW_TO_GET_A_BASELINE);
        int turns = Math.max(1, options.number("--times", FreshJvm.TIMES));
        int rounds = Math.max(1, options.number("--rounds", ROUNDS));
        // Both builds read the baseline's scenarios, because it may not know the keys of later ones.
        Path scenario = baseline.resolve(AdviseBench.SCENARIO);
        Medians assessment = inTurns(
                turns,
                () -> assess(System.getProperty("java.class.path"), scenario, rounds),
                () -> assess(baselineClassPath, scenario, rounds));
        TimedRun currentProcess = () -> StartBench.timeCommand(current, "advise", baseline) * 1e3;
        TimedRun baselineProcess = () -> StartBench.timeCommand(baseline, "advise", baseline) * 1e3;
        baselineProcess.millis(); // The first start builds what is missing.
        currentProcess.millis();
        report(assessment, inTurns(turns * PROCESSES_PER_TURN, currentProcess, baselineProcess));
    }

    static void report(Medians assessment, Medians process) {
        Table table = new Table("median, ms", "this build", "baseline", "ratio");
        table.row("whole assessment, warm CPU time", assessment.current(), assessment.baseline(), assessment.ratio());
        table.row("cold advise process, elapsed", process.current(), process.baseline(), process.ratio());
        table.print();
        Goal.noRegression("whole assessment, to the baseline", assessment.ratio());
        Goal.noRegression("cold advise process, to the baseline", process.ratio());
    }

    private static Medians inTurns(int turns, TimedRun current, TimedRun baseline)
            throws IOException, InterruptedException {
        double[] currentMillis = new double[turns];
        double[] baselineMillis = new double[turns];
        for (int turn = 0; turn < turns; turn++) {
            baselineMillis[turn] = baseline.millis();
            currentMillis[turn] = current.millis();
        }
        return new Medians(StartBench.median(currentMillis), StartBench.median(baselineMillis));
    }

    private static double assess(String classPath, Path scenario, int rounds) throws IOException, InterruptedException {
        List<String> lines = FreshJvm.output(List.of(), classPath, AssessmentRun.class, scenario, rounds);
        return Double.parseDouble(lines.getLast());
    }
}
