package io.faultline.ui.error;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.regex.Pattern;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;

/// Redirects a typed link such as `?changes=5%` to its encoded form. It precedes every filter that reads a parameter.
@Component
@Order(Ordered.HIGHEST_PRECEDENCE + 1)
final class PercentSignFilter extends OncePerRequestFilter {
    private static final Pattern PERCENT_SIGN = Pattern.compile("%(?!\\p{XDigit}{2})");

    /// The encoded query must fit into the 8 KB of a response header.
    private static final int LONGEST_QUERY = 2_000;

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        String query = request.getQueryString();
        if (query != null
                && query.length() <= LONGEST_QUERY
                && PERCENT_SIGN.matcher(query).find()) {
            response.setStatus(HttpServletResponse.SC_TEMPORARY_REDIRECT);
            response.setHeader("Location", "?" + PERCENT_SIGN.matcher(query).replaceAll("%25"));
        } else {
            chain.doFilter(request, response);
        }
    }
}
