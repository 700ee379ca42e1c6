package io.faultline.ui.admission;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.web.filter.OncePerRequestFilter;

/// Handles the events of one page in the order of their arrival, one request at a time.
///
/// Vaadin relies on the session's lock for that, which a [PageWait] releases. A browser repeats an unanswered request
/// after a few seconds, and reports when its page closes. Neither may overtake the request that is waiting.
final class PageRequestOrderFilter extends OncePerRequestFilter {
    /// The end of the latest unfinished request, by session and page.
    private final Map<String, CompletableFuture<Boolean>> latest = new ConcurrentHashMap<>();

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        // Asking for a parameter would read the body of a form or an upload.
        String query = request.getQueryString();
        return query == null || !query.contains("v-r=uidl") || request.getRequestedSessionId() == null;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        String page = request.getRequestedSessionId() + " " + request.getParameter("v-uiId");
        var ended = new CompletableFuture<Boolean>();
        CompletableFuture<Boolean> previous = latest.put(page, ended);
        try {
            if (previous != null) {
                previous.join();
            }
            chain.doFilter(request, response);
        } finally {
            latest.remove(page, ended);
            ended.complete(true);
        }
    }
}
