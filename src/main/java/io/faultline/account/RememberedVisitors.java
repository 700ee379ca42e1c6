package io.faultline.account;

import io.faultline.coordination.Deployment;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.dao.DataAccessException;
import org.springframework.http.HttpHeaders;
import org.springframework.security.core.context.SecurityContextHolderStrategy;
import org.springframework.web.filter.OncePerRequestFilter;

/// A page that is loaded on a remembered computer is loaded by its owner. Only pages: what they fetch comes with the
/// session that they were given.
final class RememberedVisitors extends OncePerRequestFilter {

    private final Door door;
    private final SecurityContextHolderStrategy contexts;
    private final Deployment deployment;

    RememberedVisitors(Door door, SecurityContextHolderStrategy contexts, Deployment deployment) {
        this.door = door;
        this.contexts = contexts;
        this.deployment = deployment;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain rest)
            throws ServletException, IOException {
        door.confirm(request);
        if (isPage(request) && contexts.getContext().getAuthentication() == null) {
            try {
                door.open(request, response);
            } catch (DataAccessException unavailable) {
                // The cookie stays, so the visitor is recognized once the database is back.
                if (deployment.shared()) {
                    // The outage page keeps the address. Going on would lead to the sign-in page.
                    throw unavailable;
                }
                logger.warn("Automatic sign-in failed: " + unavailable.getMessage());
            }
        }
        rest.doFilter(request, response);
    }

    /// Vaadin's request that builds the page counts too, because a late response to an older page can replace the
    /// session cookie in between.
    private static boolean isPage(HttpServletRequest request) {
        var wanted = request.getHeader(HttpHeaders.ACCEPT);
        return request.getMethod().equals("GET")
                && ((wanted != null && wanted.contains("text/html")) || "init".equals(request.getParameter("v-r")));
    }
}
