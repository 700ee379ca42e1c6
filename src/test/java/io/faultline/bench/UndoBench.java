package io.faultline.bench;

import io.faultline.bench.learners.UndoTiming;
import io.faultline.journeys.FaultlineServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.NullMarked;
import org.springframework.util.FileSystemUtils;

/// Compares Undo with opening the same lab, on a real server over Vaadin's protocol.
@NullMarked
final class UndoBench {
    private static final int LEARNERS = 80;

    private UndoBench() {}

    static void run() throws IOException, InterruptedException {
        List<UndoTiming> timings = new ArrayList<>();
        Path data = Files.createTempDirectory("faultline-undo");
        try (FaultlineServer server = FaultlineServer.with(LearnersBench.SERVER, data)) {
            for (int i = 0; i < LEARNERS; i++) {
                timings.add(UndoTiming.measure(server, "Learner " + i));
            }
        } finally {
            FileSystemUtils.deleteRecursively(data);
        }
        List<UndoTiming> warm = timings.subList(LEARNERS / 2, LEARNERS);
        double opening = median(warm, UndoTiming::openingMillis);
        double undo = median(warm, UndoTiming::undoMillis);
        Goal.report("opening the lab, ms", opening);
        Goal.report("Undo, ms", undo);
        Goal.atMost("time of Undo, to opening", undo / opening, 1);
    }

    private static double median(List<UndoTiming> timings, ToDoubleFunction<UndoTiming> figure) {
        return timings.stream().mapToDouble(figure).sorted().toArray()[timings.size() / 2];
    }
}
