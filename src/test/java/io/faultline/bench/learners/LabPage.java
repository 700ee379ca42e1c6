package io.faultline.bench.learners;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// One load of a lab's page, which may lose its server at any time.
final class LabPage {
    static final Pattern ROUTE = Pattern.compile("bench/\\d+");
    private static final ConsoleAnswer DISCONNECTED = new ConsoleAnswer("the connection was closed");

    private final Page page;
    private final PushSocket socket;
    private final int console;
    private volatile String route;
    private volatile boolean expired;
    private volatile @Nullable Awaited awaited;

    private record Awaited(String line, CompletableFuture<ConsoleAnswer> answer) {}

    /// Loads a route that shows an attempt, or that forwards to one.
    LabPage(Browser browser, String route, String query) throws IOException, InterruptedException {
        this.route = route;
        page = new Page(browser, route, this::hear);
        socket = page.listen();
        socket.whenClosed(() -> answer(DISCONNECTED));
        try {
            page.goTo(route, query);
            console = page.elements().tagged("command-line");
        } catch (IOException | RuntimeException failure) {
            socket.close();
            throw failure;
        }
    }

    /// Returns the address of the attempt.
    String route() {
        return route;
    }

    boolean isConnected() {
        return socket.isOpen() && !expired;
    }

    /// Runs the action when the push connection ends.
    void whenClosed(Runnable action) {
        socket.whenClosed(action);
    }

    /// Enters a command that prints nothing, and waits for its answer.
    ConsoleAnswer enter(String line, Duration timeout) throws IOException, InterruptedException {
        var answer = new CompletableFuture<ConsoleAnswer>();
        awaited = new Awaited(line, answer);
        try {
            page.keepAlive();
            page.enter(console, line);
        } catch (IOException failure) {
            // The answer may have been pushed before the request failed.
            if (!answer.isDone()) {
                throw failure;
            }
        }
        if (!isConnected()) {
            answer.complete(DISCONNECTED);
        }
        return answer.completeOnTimeout(new ConsoleAnswer("no answer"), timeout.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /// Closes the page, as a reload does.
    void close() throws IOException, InterruptedException {
        try {
            if (isConnected()) {
                page.leave();
            }
        } finally {
            socket.close();
        }
    }

    private void hear(String message) {
        if (route.isEmpty()) {
            Matcher forwarded = ROUTE.matcher(message);
            if (forwarded.find()) {
                route = forwarded.group();
            }
        }
        Awaited now = awaited;
        if (now != null) {
            ConsoleAnswer.find(message, now.line()).ifPresent(now.answer()::complete);
        }
        if (message.contains("\"sessionExpired\":true")) {
            expired = true;
            answer(new ConsoleAnswer("the server does not know the page"));
        }
    }

    private void answer(ConsoleAnswer answer) {
        Awaited now = awaited;
        if (now != null) {
            now.answer().complete(answer);
        }
    }
}
