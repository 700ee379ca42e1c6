package io.faultline.bench.learners;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A learner behind a load balancer, who enters unique commands. When the page loses its server or refuses a command,
/// it is reloaded with the browser's cookies as soon as a server is ready. The learner never signs in again and never
/// repeats a command.
public final class ReconnectingLearner {
    private static final String LAB = "patch-a-host-without-downtime";
    private static final String STICKY_COOKIE = "faultline-server";
    private static final int PAUSE_MILLIS = 5_000;
    /// The real page also waits between one and two of these before it tries again.
    private static final int RETRY_MILLIS = 500;

    private final String name;
    private final Browser browser;
    private final Duration timeout;
    private final Consumer<String> problems;
    private final Random random;
    private final List<TypedCommand> commands = new CopyOnWriteArrayList<>();
    private final Semaphore wakeUp = new Semaphore(0);
    private final Thread thread = Thread.ofVirtual().unstarted(this::work);
    private LabPage page;
    private boolean mustReload;
    private final AtomicInteger reloads = new AtomicInteger();
    private volatile boolean signedOut;
    private volatile boolean stopping;
    private volatile @Nullable Probe probe;

    private record Probe(Predicate<String> counts, CompletableFuture<Long> acknowledgedAt) {}

    /// Joins the class and opens the lab.
    ///
    /// @param timeout how long the learner waits for an answer before reloading the page
    /// @param problems receives the reason for each command and each reload that failed
    public ReconnectingLearner(
            URI server, String classCode, String name, long seed, Duration timeout, Consumer<String> problems)
            throws IOException, InterruptedException {
        this.name = name;
        this.timeout = timeout;
        this.problems = problems;
        this.random = new Random(seed);
        browser = Learner.joinClass(server, classCode, name);
        page = new LabPage(browser, "", "lab=" + LAB);
        page.whenClosed(wakeUp::release);
    }

    /// Starts entering a command every 5 s on average.
    public void start() {
        thread.start();
    }

    /// Makes the learner enter a command now, unless one is under way.
    public void hurry() {
        wakeUp.release();
    }

    /// Makes the learner enter commands with short pauses until one is acknowledged.
    ///
    /// @param counts given the name of the server, whether its acknowledgement ends the probe
    /// @return the [System#nanoTime] of that acknowledgement
    public CompletableFuture<Long> probe(Predicate<String> counts) {
        var next = new Probe(counts, new CompletableFuture<>());
        probe = next;
        hurry();
        return next.acknowledgedAt();
    }

    /// Makes the learner stop after the current command.
    public void stop() {
        stopping = true;
        hurry();
    }

    /// Waits until the learner has stopped, but not beyond the given [System#nanoTime].
    public void awaitStop(long deadline) throws InterruptedException {
        var _ = thread.join(Duration.ofNanos(Math.max(1, deadline - System.nanoTime())));
    }

    public String name() {
        return name;
    }

    /// Returns the load balancer's name for the server that has the learner's page.
    public String server() {
        return browser.cookie(STICKY_COOKIE);
    }

    /// Returns all commands so far, in the order in which they were sent.
    public List<TypedCommand> commands() {
        return List.copyOf(commands);
    }

    public int reloads() {
        return reloads.get();
    }

    /// Returns whether a reload has ever led to the sign-in page.
    public boolean wasSignedOut() {
        return signedOut;
    }

    private void work() {
        try {
            pause(random.nextInt(PAUSE_MILLIS));
            while (!stopping) {
                if (!step()) {
                    Thread.sleep(RETRY_MILLIS + random.nextInt(RETRY_MILLIS));
                } else if (isProbing()) {
                    pause(RETRY_MILLIS);
                } else {
                    pause(PAUSE_MILLIS / 2 + random.nextInt(PAUSE_MILLIS));
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void pause(int millis) throws InterruptedException {
        var _ = wakeUp.tryAcquire(millis, TimeUnit.MILLISECONDS);
        wakeUp.drainPermits();
    }

    private boolean isProbing() {
        Probe current = probe;
        return current != null && !current.acknowledgedAt().isDone();
    }

    /// Reloads the page if necessary, enters one command, and returns whether it was acknowledged.
    private boolean step() throws InterruptedException {
        try {
            if (mustReload || !page.isConnected()) {
                reload();
            }
            mustReload = !enterCommand();
        } catch (Browser.SignedOutException refused) {
            signedOut = true;
            fail(refused);
        } catch (IOException | RuntimeException failure) {
            fail(failure);
        }
        return !mustReload;
    }

    private void fail(Exception failure) {
        mustReload = true;
        problems.accept(failure.toString());
    }

    private void reload() throws IOException, InterruptedException {
        browser.get("/actuator/health/readiness");
        page.close();
        page = new LabPage(browser, page.route(), "");
        page.whenClosed(wakeUp::release);
        reloads.incrementAndGet();
    }

    private boolean enterCommand() throws IOException, InterruptedException {
        int index = commands.size();
        String line = "Set-VM -Name WEB01 -Notes '" + name + ", command " + (index + 1) + "'";
        commands.add(new TypedCommand(line, false));
        ConsoleAnswer answer = page.enter(line, timeout);
        if (!answer.isAcknowledged()) {
            problems.accept(answer.problem());
            return false;
        }
        commands.set(index, new TypedCommand(line, true));
        Probe current = probe;
        if (current != null && current.counts().test(server())) {
            current.acknowledgedAt().complete(System.nanoTime());
        }
        return true;
    }
}
