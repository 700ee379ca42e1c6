package io.faultline.ui.admission;

import io.faultline.ui.error.StandalonePage;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;

/// The texts of the busy page, and its plain HTML form, which needs no session and no further request.
public final class BusyPage {
    public static final String TITLE = "The server is busy";
    public static final String TEXT =
            "Exams and open labs go first. Your work is saved. Keep this page open: it tries again automatically.";
    public static final String EXAM = "Taking or supervising an exam? Sign in to continue without waiting.";
    public static final String RETRY = "Try again now";
    public static final List<SignInLink> SIGN_IN_LINKS = List.of(
            new SignInLink("Sign in as a learner", "/join?way=back"),
            new SignInLink("Join a class", "/join"),
            new SignInLink("Sign in as an instructor", "/sign-in?way=password"));

    private static final String HTML = StandalonePage.of(TITLE, """
            <p>%s</p><a href="">%s</a>{exam}
            <script nonce="{nonce}">setTimeout(() => location.reload(), {seconds}000)</script>""".formatted(TEXT, RETRY));

    private static final String EXAM_HTML = SIGN_IN_LINKS.stream()
            .map(link -> "<a href=\"" + link.path() + "\">" + link.label() + "</a>")
            .collect(Collectors.joining("", "<section><p>" + EXAM + "</p>", "</section>"));

    /// A page that stays open on a busy server.
    public record SignInLink(String label, String path) {}

    private BusyPage() {}

    /// Returns 10 to 20 seconds: time to read the page, and random so that refused pages do not return together.
    public static int drawRetrySeconds() {
        return ThreadLocalRandom.current().nextInt(10, 21);
    }

    static void send(HttpServletResponse response) throws IOException {
        int seconds = drawRetrySeconds();
        String nonce = UUID.randomUUID().toString();
        byte[] page = HTML.replace("{exam}", EXAM_HTML)
                .replace("{nonce}", nonce)
                .replace("{seconds}", Integer.toString(seconds))
                .getBytes(StandardCharsets.UTF_8);
        response.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
        response.setIntHeader("Retry-After", seconds);
        // A script retries, because the Refresh header does not reload an address that has a fragment.
        response.setHeader(
                "Content-Security-Policy",
                "default-src 'none'; style-src 'unsafe-inline'; img-src data:; frame-ancestors 'self';"
                        + " script-src 'nonce-" + nonce + "'");
        response.setContentType("text/html;charset=UTF-8");
        response.setContentLength(page.length);
        response.getOutputStream().write(page);
    }
}
