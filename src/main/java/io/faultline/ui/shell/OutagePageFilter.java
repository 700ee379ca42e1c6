package io.faultline.ui.shell;

import io.faultline.database.DatabaseUnavailableException;
import io.faultline.database.OutageNotice;
import io.faultline.database.PostgresDatabase;
import io.faultline.database.ServerDatabase;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.util.HtmlUtils;

/// Answers page loads with status 503 while PostgreSQL is unavailable, and any request that an outage
/// interrupts.
///
/// It runs before the security filters, which cannot recognize a signed-in user without the database and would
/// ask for a sign-in. The page reloads itself at the same address.
@Component
@ConditionalOnProperty(name = "faultline.storage", havingValue = "postgresql")
@Order(Ordered.HIGHEST_PRECEDENCE + 10)
final class OutagePageFilter extends OncePerRequestFilter {
    private static final String RETRY_SECONDS = "5";

    /// Static files, probes, and LTI, which has an error page that a platform can frame.
    private static final Pattern NOT_A_PAGE =
            Pattern.compile("/(VAADIN|actuator|lti)/.*|.*\\.(css|js|txt|svg|png|ico|woff2)");

    private final Supplier<Optional<OutageNotice>> outage;

    @Autowired
    OutagePageFilter(ServerDatabase database) {
        this(() -> database instanceof PostgresDatabase postgres ? postgres.notice() : Optional.empty());
    }

    OutagePageFilter(Supplier<Optional<OutageNotice>> outage) {
        this.outage = outage;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain rest)
            throws ServletException, IOException {
        Optional<OutageNotice> current = outage.get();
        if (current.isPresent() && isPageLoad(request)) {
            response.setHeader("Refresh", RETRY_SECONDS);
            send(response, current.get());
            return;
        }
        try {
            rest.doFilter(request, response);
        } catch (ServletException | RuntimeException failure) {
            Optional<OutageNotice> notice = DatabaseUnavailableException.notice(failure);
            if (notice.isEmpty() || response.isCommitted()) {
                throw failure;
            }
            send(response, notice.get());
        }
    }

    private static boolean isPageLoad(HttpServletRequest request) {
        return request.getMethod().equals("GET")
                && request.getParameter("v-r") == null
                && !NOT_A_PAGE.matcher(request.getRequestURI()).matches();
    }

    private static void send(HttpServletResponse response, OutageNotice notice) throws IOException {
        response.resetBuffer();
        response.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
        response.setHeader(HttpHeaders.RETRY_AFTER, RETRY_SECONDS);
        response.setHeader(HttpHeaders.CACHE_CONTROL, "no-store");
        response.setContentType("text/html;charset=UTF-8");
        String page = """
                <!doctype html>
                <html lang="en"><head><meta charset="utf-8">
                <meta name="viewport" content="width=device-width, initial-scale=1">
                <link rel="icon" href="data:,"><link rel="stylesheet" href="/styles.css">
                <title>%1$s · Faultline</title></head>
                <body><main class="lti-page"><p class="brand">Faultline</p><h1>%1$s</h1>
                <div class="told error" role="alert"><p>%2$s</p></div>
                <p><a class="btn primary" href="">Try again</a></p></main></body></html>
                """.formatted(HtmlUtils.htmlEscape(notice.title()), HtmlUtils.htmlEscape(notice.text()));
        response.getOutputStream().write(page.getBytes(StandardCharsets.UTF_8));
    }
}
