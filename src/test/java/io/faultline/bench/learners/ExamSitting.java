package io.faultline.bench.learners;

import io.faultline.journeys.FaultlineServer;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// A class that takes an assigned exam with a time limit. Nobody retries, so a refused page is a failure.
@NullMarked
public final class ExamSitting implements AutoCloseable {
    private final FaultlineServer server;
    private final Instructor instructor;
    private final Typists typists = new Typists();
    private final Set<Integer> reloading = ConcurrentHashMap.newKeySet();
    private final Queue<Duration> reloads = new ConcurrentLinkedQueue<>();

    public ExamSitting(FaultlineServer server) throws IOException, InterruptedException {
        this.server = server;
        instructor = new Instructor(server);
        instructor.assignExam(Lesson.LAB);
    }

    Instructor instructor() {
        return instructor;
    }

    /// Lets a learner join, open the start page and start the exam, and returns the time for all of that.
    public Duration start(int seat) {
        long begin = System.nanoTime();
        String name = "Candidate " + seat;
        try {
            Browser browser =
                    Learner.joinClass(new Browser(URI.create(server.url())), "join", server.classCode(), name);
            var learner = new Learner(browser, name, "", "", "Start", "Start exam");
            typists.add(learner, seat, current -> reloading.remove(seat) ? reload(browser, current) : current);
        } catch (IOException | InterruptedException | RuntimeException failure) {
            typists.fail(failure);
        }
        return Duration.ofNanos(System.nanoTime() - begin);
    }

    /// Lets the learners of the first seats [start][#start] at once, and returns their times in ascending order.
    public List<Duration> startTogether(int learners) {
        try (var arrivals = Executors.newVirtualThreadPerTaskExecutor()) {
            var starts = IntStream.range(0, learners)
                    .mapToObj(seat -> CompletableFuture.supplyAsync(() -> start(seat), arrivals))
                    .toList();
            return starts.stream().map(CompletableFuture::join).sorted().toList();
        }
    }

    /// Makes a learner reload the exam before their next command.
    public void requestReload(int seat) {
        reloading.add(seat);
    }

    private Learner reload(Browser browser, Learner current) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        current.close();
        var reloaded = new Learner(browser, current.name(), current.route(), "");
        reloads.add(Duration.ofNanos(System.nanoTime() - begin));
        return reloaded;
    }

    public List<Duration> reloads() {
        return List.copyOf(reloads);
    }

    public void supervise() throws IOException, InterruptedException {
        instructor.supervise();
    }

    public int failures() {
        return typists.failures();
    }

    /// Measures the commands that are answered during the given time.
    public Observed observe(Duration length) throws InterruptedException {
        var serverProcess = new Footprint(server.process());
        var ownProcess = new Footprint(ProcessHandle.current());
        Duration serverCpu = serverProcess.processorTime();
        Duration ownCpu = ownProcess.processorTime();
        typists.takeAnswers();
        Thread.sleep(length);
        double millis = (double) length.toMillis();
        return new Observed(
                typists.takeAnswers(),
                typists.failures(),
                0,
                serverProcess.processorTime().minus(serverCpu).toMillis() / millis,
                ownProcess.processorTime().minus(ownCpu).toMillis() / millis);
    }

    @Override
    public void close() {
        typists.close();
    }
}
