package io.faultline.bench;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Scenario;
import io.faultline.assessment.Assessor;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;

/// Assesses a scenario file for a number of rounds, and prints the warm median in milliseconds of CPU time.
///
/// It also runs on the classes of the last release, so it may call only what that release has.
public final class AssessmentRun {
    private AssessmentRun() {}

    public static void main(String[] args) throws IOException {
        Scenario scenario = Scenario.of(args[0], Files.readString(Path.of(args[0])));
        Advisor advisor = Advisor.shipped().warm();
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        double[] millis = new double[Integer.parseInt(args[1])];
        for (int round = 0; round < millis.length; round++) {
            long start = threads.getCurrentThreadCpuTime();
            if (new Assessor(advisor).assess(scenario).designs().isEmpty()) {
                throw new IllegalStateException(args[0] + " has no design.");
            }
            millis[round] = (threads.getCurrentThreadCpuTime() - start) / 1e6;
        }
        System.out.println(Rounds.warm(millis));
    }
}
