package io.faultline.bench;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Scenario;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Assesses a scenario file for a number of rounds, and prints the warm median in milliseconds of CPU time.
///
/// It also runs on the classes of the last release, so it may call only what that release has.
public final class AssessmentRun {
    private AssessmentRun() {}

    public static void main(String[] args) throws IOException, ReflectiveOperationException {
        Scenario scenario = Scenario.of(args[0], Files.readString(Path.of(args[0])));
        Advisor advisor = Advisor.shipped().warm();
        Class<?> assessor = assessorClass();
        Method assess = assessor.getMethod("assess", Scenario.class);
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        double[] millis = new double[Integer.parseInt(args[1])];
        for (int round = 0; round < millis.length; round++) {
            long start = threads.getCurrentThreadCpuTime();
            Object assessment =
                    assess.invoke(assessor.getConstructor(Advisor.class).newInstance(advisor), scenario);
            if (((List<?>) assessment.getClass().getMethod("designs").invoke(assessment)).isEmpty()) {
                throw new IllegalStateException(args[0] + " has no design.");
            }
            millis[round] = (threads.getCurrentThreadCpuTime() - start) / 1e6;
        }
        System.out.println(Rounds.warm(millis));
    }

    /// The release has the class in another package.
    private static Class<?> assessorClass() throws ClassNotFoundException {
        try {
            return Class.forName("io.faultline.planning.search" + ".Assessor");
        } catch (ClassNotFoundException inRelease) {
            return Class.forName("io.faultline.assessment" + ".Assessor");
        }
    }
}
