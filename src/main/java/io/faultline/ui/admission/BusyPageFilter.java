package io.faultline.ui.admission;

import com.vaadin.flow.router.QueryParameters;
import io.faultline.coordination.gate.ServerBusyException;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.regex.Pattern;
import org.springframework.web.filter.OncePerRequestFilter;

/// Answers a refused page load with the busy page, before Vaadin creates a session for it.
final class BusyPageFilter extends OncePerRequestFilter {
    /// Files, the manual, health checks, and the steps of a sign-in that cannot be repeated.
    private static final Pattern NEVER_REFUSED =
            Pattern.compile("/(VAADIN|actuator|help|lti|oidc|demo)(/.*)?|.*\\.\\w+");

    private final PageAdmission admission;
    private final boolean withCookies;

    /// Creates a filter for either the requests with cookies or those without.
    BusyPageFilter(PageAdmission admission, boolean withCookies) {
        this.withCookies = withCookies;
        this.admission = admission;
    }

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        return !request.getMethod().equals("GET")
                || (request.getHeader("Cookie") != null) != withCookies
                || NEVER_REFUSED.matcher(request.getRequestURI()).matches()
                || request.getParameter("v-r") != null;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        PageType type =
                admission.typeOf(request.getRequestURI().substring(1), QueryParameters.full(request.getParameterMap()));
        try {
            admission.admit(admission.requestFor(type));
        } catch (ServerBusyException busy) {
            BusyPage.send(response);
            return;
        }
        chain.doFilter(request, response);
    }
}
