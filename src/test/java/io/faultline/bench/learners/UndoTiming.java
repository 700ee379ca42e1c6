package io.faultline.bench.learners;

import io.faultline.journeys.FaultlineServer;
import java.io.IOException;
import java.net.URI;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.NullMarked;

/// The times that one learner waits for a lab to open, and for Undo after twelve commands.
@NullMarked
public record UndoTiming(double openingMillis, double undoMillis) {

    public static UndoTiming measure(FaultlineServer server, String name) throws IOException, InterruptedException {
        Browser browser = Learner.joinClass(URI.create(server.url()), server.classCode(), name);
        long start = System.nanoTime();
        var learner = new Learner(browser, name, "", "lab=" + Lesson.LAB);
        double opening = (System.nanoTime() - start) / 1e6;
        try {
            for (String line : LessonCommands.LINES) {
                // No command may hold the prompt in real time.
                learner.type(
                        line + (line.startsWith("Move-") ? " -Wait 0" : line.startsWith("Stop-") ? " -TurnOff" : ""));
            }
            return new UndoTiming(opening, learner.undo().toNanos() / 1e6);
        } catch (ExecutionException | TimeoutException unanswered) {
            throw new IOException("The page did not answer.", unanswered);
        } finally {
            learner.close();
        }
    }
}
