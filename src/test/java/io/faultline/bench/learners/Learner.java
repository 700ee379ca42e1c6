package io.faultline.bench.learners;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.MatchResult;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/// Somebody who has joined the class and sits in front of a lab.
public final class Learner {
    private static final long PATIENCE_SECONDS = 30;

    /// Answers that say that a command changed nothing. Such a command is not added to the journal.
    private static final List<String> NOT_RUN = List.of("The command was not run", "already in the specified state");

    private final String name;
    private final Queue<String> acknowledged = new ConcurrentLinkedQueue<>();
    private final Page page;
    private final PushSocket socket;
    private final int console;
    private volatile String attemptRoute = "";
    private volatile @Nullable Awaited awaited;

    private record Awaited(String text, CompletableFuture<Answer> shown) {}

    private record Answer(long nanos, String message) {}

    /// Loads a page, and presses the buttons that lead from there to a lab.
    Learner(Browser browser, String name, String route, String query, String... buttons)
            throws IOException, InterruptedException {
        this.name = name;
        page = new Page(browser, route, this::hear);
        socket = page.listen();
        try {
            page.goTo(route, query);
            for (String button : buttons) {
                page.click(button);
            }
            console = page.elements().tagged("command-line");
        } catch (IOException | RuntimeException failure) {
            socket.close();
            throw failure;
        }
    }

    /// @param code of the class
    public static Learner join(URI server, String code, String name, String lab)
            throws IOException, InterruptedException {
        return new Learner(joinClass(server, code, name), name, "", "lab=" + lab);
    }

    static Learner joinSandbox(URI server, String code, String name) throws IOException, InterruptedException {
        return new Learner(joinClass(server, code, name), name, "", "free");
    }

    void showPanel(boolean shown) throws IOException, InterruptedException {
        page.click(shown ? "Expand the panel" : "Collapse the panel");
    }

    /// Returns a browser in which a new learner is signed in.
    static Browser joinClass(URI server, String code, String name) throws IOException, InterruptedException {
        return joinClass(new Browser(server), "", code, name);
    }

    /// Joins a class, after loading the page of the given route.
    static Browser joinClass(Browser browser, String route, String code, String name)
            throws IOException, InterruptedException {
        Page door = new Page(browser, route.isEmpty() ? "" : route + "?code=" + code, message -> {});
        door.goTo("join", "code=" + code);
        door.fill("Your name", name);
        door.click("Join");
        if (door.elements().texts().contains("The server is busy")) {
            door.leave();
            throw new Browser.BusyException("15");
        }
        door.click("I have written it down");
        door.leave();
        return browser;
    }

    /// Types a line into the console.
    ///
    /// @return the time until the page shows it with its answer
    /// @throws TimeoutException when it has not done so after half a minute
    public Duration type(String line) throws IOException, InterruptedException, TimeoutException {
        return type(line, PATIENCE_SECONDS);
    }

    Duration type(String line, long patienceSeconds) throws IOException, InterruptedException, TimeoutException {
        page.keepAlive();
        CompletableFuture<Answer> shown = new CompletableFuture<>();
        awaited = new Awaited("\"text\":\"" + line + "\"", shown);
        long start = System.nanoTime();
        page.enter(console, line);
        try {
            Answer answer = shown.get(patienceSeconds, TimeUnit.SECONDS);
            if (NOT_RUN.stream().noneMatch(answer.message()::contains)) {
                acknowledged.add(line);
            }
            return Duration.ofNanos(answer.nanos() - start);
        } catch (ExecutionException never) {
            throw new IllegalStateException(never);
        }
    }

    void skipFirstQuestion() throws IOException, InterruptedException {
        page.awaitText("Skip this task");
        page.click("Skip this task");
        page.click("Skip question");
    }

    /// Presses Undo, and returns the time until the page has moved to the new try.
    Duration undo() throws IOException, InterruptedException, ExecutionException, TimeoutException {
        CompletableFuture<Answer> shown = new CompletableFuture<>();
        awaited = new Awaited("bench/", shown);
        long start = System.nanoTime();
        page.click("Undo");
        return Duration.ofNanos(shown.get(PATIENCE_SECONDS, TimeUnit.SECONDS).nanos() - start);
    }

    /// Presses Ctrl+C in the console.
    void interrupt() throws IOException, InterruptedException {
        page.event(console, "fl-stop", JsonMapper.shared().createObjectNode());
    }

    String name() {
        return name;
    }

    /// Returns the lines that the page has shown with their answers, except those that it reported as not run.
    List<String> acknowledged() {
        return List.copyOf(acknowledged);
    }

    public boolean isConnected() {
        return socket.isOpen();
    }

    /// Returns the address of the attempt.
    String route() {
        return attemptRoute;
    }

    void close() throws IOException, InterruptedException {
        page.leave();
        socket.close();
    }

    private void hear(String message) {
        if (attemptRoute.isEmpty()) {
            attemptRoute = LabPage.ROUTE
                    .matcher(message)
                    .results()
                    .findFirst()
                    .map(MatchResult::group)
                    .orElse("");
        }
        Awaited now = awaited;
        // A frame is a string with escaped quotes, except on a baseline of 0.6.0 or earlier.
        if (now != null && message.replace("\\\"", "\"").contains(now.text())) {
            awaited = null;
            now.shown().complete(new Answer(System.nanoTime(), message));
        }
    }
}
