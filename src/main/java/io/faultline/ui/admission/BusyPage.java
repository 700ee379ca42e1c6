package io.faultline.ui.admission;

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

    private static final String HTML =
            """
            <!doctype html>
            <html lang="en"><head><meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <link rel="icon" href="data:,"><title>{title} · Faultline</title>
            <style>
            :root { color-scheme: light dark; background: light-dark(#f0f0eb, #121618);
              color: light-dark(#14181a, #eceeeb); font: 16px/1.5 "IBM Plex Sans", system-ui, sans-serif; }
            main { max-width: 38rem; margin: 12vh auto 0; padding: 0 16px; }
            b { border-left: 3px solid #d63f17; padding-left: 10px; }
            h1 { margin: 32px 0 0; font-size: 2rem; line-height: 1.15; letter-spacing: -.02em; }
            a { display: inline-block; margin: 0 8px 8px 0; padding: 8px 14px; border: 1px solid;
              border-radius: 4px; color: inherit; text-decoration: none; }
            a:hover { text-decoration: underline; }
            section { margin-top: 24px; border-top: 1px solid light-dark(#bfc1bb, #3b444a); }
            </style></head>
            <body><main><b>Faultline</b><h1>{title}</h1><p>{text}</p><a href="">{retry}</a>{exam}</main>
            <script nonce="{nonce}">setTimeout(() => location.reload(), {seconds}000)</script></body></html>
            """.replace("{title}", TITLE).replace("{text}", TEXT).replace("{retry}", RETRY);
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
