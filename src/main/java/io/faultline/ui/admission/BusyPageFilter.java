package io.faultline.ui.admission;

import com.vaadin.flow.spring.annotation.SpringComponent;
import io.faultline.coordination.gate.ServerBusyException;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.regex.Pattern;
import org.springframework.core.annotation.Order;
import org.springframework.web.filter.OncePerRequestFilter;

/// Answers a refused page load with the busy page, before Vaadin creates a session for it. It runs after the security
/// filters, which recognize a learner who has an exam.
@SpringComponent
@Order(0)
final class BusyPageFilter extends OncePerRequestFilter {
    /// Files, the manual, health checks, and the steps of a sign-in that cannot be repeated.
    private static final Pattern NEVER_REFUSED =
            Pattern.compile("/(VAADIN|actuator|help|lti|oidc|demo)(/.*)?|.*\\.\\w+");

    private final PageAdmission admission;

    BusyPageFilter(PageAdmission admission) {
        this.admission = admission;
    }

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        return !request.getMethod().equals("GET")
                || NEVER_REFUSED.matcher(request.getRequestURI()).matches()
                || request.getParameter("v-r") != null;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        PageType type = PageType.of(
                request.getRequestURI().substring(1), request.getParameterMap().keySet());
        try {
            admission.admit(admission.requestFor(type));
        } catch (ServerBusyException busy) {
            BusyPage.send(response);
            return;
        }
        chain.doFilter(request, response);
    }
}
