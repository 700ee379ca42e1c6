package io.faultline.bench.learners;

import io.faultline.journeys.FaultlineServer;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/// A class at one lab. Each learner types a line every 20 seconds, at their own moment.
public final class Lesson implements AutoCloseable {
    static final String LAB = "patch-a-host-without-downtime";
    static final long EVERY_MILLIS = 20_000;
    private static final Duration LONGEST_FILL = Duration.ofMinutes(15);
    /// So many come in at once.
    private static final int DOORS = 3;

    private static final int LINES_PER_MISTAKE = 5;
    private static final long COSTLY_PATIENCE_SECONDS = 600;

    private final FaultlineServer server;

    private final Set<Learner> scripters = ConcurrentHashMap.newKeySet();
    private final int scripterSeats;
    private final AtomicInteger costlyScripts = new AtomicInteger();
    private volatile boolean costly;
    private volatile boolean mistakes;
    private volatile List<String> lines = LessonCommands.LINES;
    private volatile boolean sandboxes;
    private final List<Learner> learners = new ArrayList<>();
    private final ExecutorService typists = Executors.newVirtualThreadPerTaskExecutor();
    private final ConcurrentLinkedQueue<Duration> answers = new ConcurrentLinkedQueue<>();
    private final AtomicInteger unanswered = new AtomicInteger();
    private final Random phases = new Random(15);

    /// @param scripterSeats how many of the first learners run costly scripts when told to; their answers are not
    ///     timed
    public Lesson(FaultlineServer server, int scripterSeats) {
        this.server = server;

        this.scripterSeats = scripterSeats;
    }

    /// Makes those who join from now on skip the first question, and then mistype one line in five. No dead end is
    /// searched for while a question is open.
    public void makeMistakes() {
        mistakes = true;
    }

    /// Makes those who join from now on open the sandbox, and change it with every line.
    public void useSandboxes() {
        sandboxes = true;
        lines = LessonCommands.LINES.stream()
                .filter(line -> !line.startsWith("Get-"))
                .toList();
    }

    /// Expands or collapses the panel of every sandbox. A collapsed one assesses nothing.
    public void showPanels(boolean shown) throws IOException, InterruptedException {
        for (Learner learner : learners) {
            learner.showPanel(shown);
        }
    }

    /// Makes the scripters run costly scripts without a pause, or stops them with Ctrl+C.
    public void runCostlyScripts(boolean on) throws IOException, InterruptedException {
        costly = on;
        for (Learner scripter : on ? Set.<Learner>of() : scripters) {
            scripter.interrupt();
        }
    }

    /// Returns how many costly scripts have ended.
    public int costlyScripts() {
        return costlyScripts.get();
    }

    /// Returns the commands that each learner has seen acknowledged, by the learner's name.
    public Map<String, List<String>> acknowledgedCommands() {
        return learners.stream()
                .collect(Collectors.toMap(
                        Learner::name,
                        learner -> learner.acknowledged().stream()
                                .filter(line -> LessonCommands.LINES.contains(line) && !line.startsWith("Get-"))
                                .toList()));
    }

    /// Lets learners in until there are so many, up to a full class.
    public void fill(int wanted) throws InterruptedException, ExecutionException {

        try (ExecutorService doors = Executors.newFixedThreadPool(DOORS)) {
            List<Future<Learner>> coming = new ArrayList<>();
            for (int number = learners.size(); number < wanted; number++) {
                String name = "Learner " + number;
                int seat = number;
                String code = server.classCode();
                coming.add(doors.submit(() -> {
                    URI address = URI.create(server.url());
                    Learner learner = sandboxes
                            ? Learner.joinSandbox(address, code, name)
                            : Learner.join(address, code, name, LAB);
                    if (mistakes) {
                        learner.skipFirstQuestion();
                    }
                    long phase;
                    synchronized (phases) {
                        phase = phases.nextLong(EVERY_MILLIS);
                    }
                    typists.submit(() -> seat < scripterSeats ? script(learner, seat) : work(learner, seat, phase));
                    return learner;
                }));
            }
            long deadline = System.nanoTime() + LONGEST_FILL.toNanos();
            try {
                for (Future<Learner> learner : coming) {
                    learners.add(learner.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
                }
            } catch (TimeoutException late) {
                throw new ExecutionException("Joining took more than " + LONGEST_FILL.toMinutes() + " min.", late);
            } finally {
                doors.shutdownNow();
            }
        }
    }

    /// Types an ordinary line after each costly script, and otherwise as often as the others.
    private Void script(Learner learner, int seat) throws IOException, InterruptedException {
        scripters.add(learner);
        for (int line = seat; ; line++) {
            for (long waited = 0; waited < EVERY_MILLIS && !costly; waited += 100) {
                Thread.sleep(100);
            }
            try {
                if (costly) {
                    learner.type(
                            LessonCommands.COSTLY.get(line % LessonCommands.COSTLY.size()), COSTLY_PATIENCE_SECONDS);
                    costlyScripts.incrementAndGet();
                }
                learner.type(LessonCommands.LINES.get(line % LessonCommands.LINES.size()));
            } catch (TimeoutException never) {
                unanswered.incrementAndGet();
            }
        }
    }

    private Void work(Learner learner, int seat, long phase) throws IOException, InterruptedException {
        Thread.sleep(phase);
        for (int line = seat; ; line++) {
            long start = System.nanoTime();
            try {
                boolean wrong = mistakes && line % LINES_PER_MISTAKE == 0;
                answers.add(learner.type(wrong ? LessonCommands.MISTAKE : lines.get(line % lines.size())));
            } catch (TimeoutException never) {
                unanswered.incrementAndGet();
            }
            Thread.sleep(Math.max(0, EVERY_MILLIS - (System.nanoTime() - start) / 1_000_000));
        }
    }

    /// What one saw while they worked for so long.
    public Observed observe(Duration length) throws InterruptedException {
        Footprint theirs = new Footprint(server.process());
        Footprint ours = new Footprint(ProcessHandle.current());
        Duration server = theirs.processorTime();
        Duration own = ours.processorTime();
        answers.clear();
        unanswered.set(0);
        long start = System.nanoTime();
        Thread.sleep(length);
        double seconds = (System.nanoTime() - start) / 1e9;
        return new Observed(
                answers.stream()
                        .mapToDouble(answer -> answer.toNanos() / 1e6)
                        .sorted()
                        .toArray(),
                unanswered.get(),
                (int) learners.stream()
                        .filter(learner -> !learner.isConnected())
                        .count(),
                theirs.processorTime().minus(server).toMillis() / 1e3 / seconds,
                ours.processorTime().minus(own).toMillis() / 1e3 / seconds);
    }

    @Override
    public void close() {
        typists.shutdownNow();
    }
}
