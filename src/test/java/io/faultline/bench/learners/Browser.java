package io.faultline.bench.learners;

import java.io.IOException;
import java.net.HttpCookie;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// What a learner's browser asks for over HTTP, and its cookies.
final class Browser {
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final URI server;
    private final Map<String, String> cookies = new ConcurrentHashMap<>();

    /// The server has redirected to its sign-in page.
    static final class SignedOutException extends IOException {
        private static final long serialVersionUID = 1L;

        SignedOutException() {
            super("redirected to the sign-in page");
        }
    }

    /// The server has answered with its busy page.
    static final class BusyException extends IOException {
        private static final long serialVersionUID = 1L;
        private final Duration retryAfter;

        BusyException(String seconds) {
            super("the server is busy");
            retryAfter = Duration.ofSeconds(Long.parseLong(seconds));
        }

        Duration retryAfter() {
            return retryAfter;
        }
    }

    Browser(URI server) {
        this.server = server;
    }

    URI server() {
        return server;
    }

    /// Returns the value of the `Cookie` header.
    String cookie() {
        return cookies.entrySet().stream()
                .map(cookie -> cookie.getKey() + "=" + cookie.getValue())
                .collect(Collectors.joining("; "));
    }

    /// Returns the value of one cookie; empty if there is none.
    String cookie(String name) {
        return cookies.getOrDefault(name, "");
    }

    /// Requests a page, which is when the server resumes a sign-in.
    void load(String path) throws IOException, InterruptedException {
        send(request(path).header("Accept", "text/html").GET());
    }

    String get(String path) throws IOException, InterruptedException {
        return send(request(path).GET());
    }

    String post(String path, String json) throws IOException, InterruptedException {
        return send(request(path)
                .header("Content-Type", "application/json; charset=UTF-8")
                .POST(BodyPublishers.ofString(json)));
    }

    private HttpRequest.Builder request(String path) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(server.resolve(path)).timeout(Duration.ofMinutes(1));
        return cookies.isEmpty() ? request : request.header("Cookie", cookie());
    }

    private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> answer = CLIENT.send(request.build(), BodyHandlers.ofString());
        answer.headers().allValues("Set-Cookie").forEach(this::store);
        if (answer.headers().firstValue("Location").orElse("").contains("/sign-in")) {
            throw new SignedOutException();
        }
        Optional<String> retryAfter = answer.headers().firstValue("Retry-After");
        if (answer.statusCode() == 503 && retryAfter.isPresent()) {
            throw new BusyException(retryAfter.get());
        }
        if (answer.statusCode() != 200) {
            throw new IOException(answer.uri() + " answered " + answer.statusCode() + ".");
        }
        return answer.body();
    }

    private void store(String header) {
        for (HttpCookie cookie : HttpCookie.parse(header)) {
            if (cookie.hasExpired()) {
                cookies.remove(cookie.getName());
            } else {
                cookies.put(cookie.getName(), cookie.getValue());
            }
        }
    }
}
