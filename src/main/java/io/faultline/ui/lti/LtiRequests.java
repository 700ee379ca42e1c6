package io.faultline.ui.lti;

import io.faultline.lti.LaunchState;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseCookie;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;
import org.springframework.web.util.WebUtils;

/// The paths under `/lti`, and what their controllers read from a request and write to a response.
final class LtiRequests {

    static final String LOGIN = "/lti/login";
    static final String LAUNCH = "/lti/launch";
    static final String SELECT = "/lti/select";
    static final String KEY_SET = "/lti/jwks";
    static final String CANVAS_CONFIGURATION = "/lti/canvas.json";
    static final String CONTINUE = "/lti/continue";
    static final String CREATE_CLASS = "/lti/create-class";
    static final String LINK_CLASS = "/lti/link-class";
    static final String SIGN_IN = "/lti/sign-in";
    static final String PICKER = "/lti/picker";
    static final String SET_UP = "/lti/set-up";

    private static final String DESTINATION = "Sec-Fetch-Dest";

    private LtiRequests() {}

    /// Returns the URL of a path on this server, as the browser reaches it.
    static String url(HttpServletRequest request, String path) {
        return ServletUriComponentsBuilder.fromContextPath(request).path(path).toUriString();
    }

    static String parameter(HttpServletRequest request, String name) {
        return Objects.requireNonNullElse(request.getParameter(name), "");
    }

    /// Returns the values of a parameter that are IDs.
    static List<Long> ids(HttpServletRequest request, String name) {
        return Stream.ofNullable(request.getParameterValues(name))
                .flatMap(Stream::of)
                .filter(value -> value.matches("[1-9][0-9]{0,17}"))
                .map(Long::valueOf)
                .distinct()
                .toList();
    }

    static LaunchState state(HttpServletRequest request) {
        return new LaunchState(parameter(request, "state"));
    }

    /// Returns whether the browser says that it shows the response in a window of its own.
    static boolean isTopLevel(HttpServletRequest request) {
        return "document".equals(request.getHeader(DESTINATION));
    }

    static boolean isFramed(HttpServletRequest request) {
        return "iframe".equals(request.getHeader(DESTINATION)) || "frame".equals(request.getHeader(DESTINATION));
    }

    /// Returns the secret in the cookie of a state; empty if there is no such cookie, or it does not match.
    static String secret(HttpServletRequest request, LaunchState state) {
        return Optional.ofNullable(WebUtils.getCookie(request, state.cookieName()))
                .map(Cookie::getValue)
                .filter(state::matches)
                .orElse("");
    }

    static void writeSecret(HttpServletResponse response, LaunchState state, String secret) {
        writeCookie(response, state, secret, LaunchState.LIFETIME);
    }

    static void clearSecret(HttpServletResponse response, LaunchState state) {
        writeCookie(response, state, "", Duration.ZERO);
    }

    static void redirect(HttpServletResponse response, String location) {
        response.setStatus(HttpServletResponse.SC_SEE_OTHER);
        response.setHeader(HttpHeaders.LOCATION, location);
    }

    static void continueLaunch(HttpServletResponse response, LaunchState state) {
        redirect(response, CONTINUE + "?state=" + state.value());
    }

    /// The launch is a cross-site POST, which a browser sends only with `SameSite=None` cookies.
    private static void writeCookie(HttpServletResponse response, LaunchState state, String value, Duration lifetime) {
        var cookie = ResponseCookie.from(state.cookieName(), value)
                .path("/lti")
                .maxAge(lifetime)
                .httpOnly(true)
                .secure(true)
                .sameSite("None")
                .build();
        response.addHeader(HttpHeaders.SET_COOKIE, cookie.toString());
    }
}
