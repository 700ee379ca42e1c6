package io.faultline.advisor;

import io.faultline.advisor.format.ScenarioReader;
import io.faultline.planning.search.Assessor;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.IntSupplier;

/// Reviews and assesses one scenario repeatedly. Prints the medians in
/// microseconds of CPU time, which other processes hardly affect: `review assessment`.
public final class ReviewRun {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final int WARM = 1_500;
    private static final int TIMES = 500;
    private static final int ASSESSMENTS = 21;

    private ReviewRun() {}

    public static void main(String[] args) throws IOException {
        Scenario scenario = ScenarioReader.read(args[0], Files.readString(Path.of(args[0])));
        Advisor advisor = Advisor.shipped().warm();
        double[] reviews = new double[TIMES];
        for (int i = -WARM; i < TIMES; i++) {
            int at = Math.max(0, i);
            reviews[at] = micros(() -> advisor.review(scenario).options().size());
        }
        double[] assessments = new double[ASSESSMENTS];
        Arrays.setAll(
                assessments,
                _ -> micros(
                        () -> new Assessor(advisor).assess(scenario).designs().size()));
        System.out.println(median(reviews) + " " + median(assessments));
    }

    private static double median(double[] times) {
        Arrays.sort(times);
        return times[times.length / 2];
    }

    private static double micros(IntSupplier work) {
        long start = THREADS.getCurrentThreadCpuTime();
        if (work.getAsInt() == 0) {
            throw new IllegalStateException("The review says nothing.");
        }
        return (THREADS.getCurrentThreadCpuTime() - start) / 1e3;
    }
}
