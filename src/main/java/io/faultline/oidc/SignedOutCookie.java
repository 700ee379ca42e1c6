package io.faultline.oidc;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseCookie;
import org.springframework.security.core.Authentication;
import org.springframework.security.web.authentication.logout.LogoutHandler;
import org.springframework.web.util.WebUtils;

/// Marks a browser in which somebody signed out, so that the provider is asked to authenticate the next user again.
/// Its own session outlives ours, and would otherwise sign the next learner at this computer in as the previous
/// one.
public final class SignedOutCookie implements LogoutHandler {

    static final String NAME = "faultline-signed-out";

    private static final Duration LIFETIME = Duration.ofDays(90);

    @Override
    public void logout(
            HttpServletRequest request, HttpServletResponse response, @Nullable Authentication authentication) {
        set(request, response);
    }

    /// Makes the next sign-in in this browser ask for credentials.
    public static void set(HttpServletRequest request, HttpServletResponse response) {
        write(LIFETIME, request, response);
    }

    static boolean isSet(HttpServletRequest request) {
        return WebUtils.getCookie(request, NAME) != null;
    }

    static void clear(HttpServletRequest request, HttpServletResponse response) {
        if (isSet(request)) {
            write(Duration.ZERO, request, response);
        }
    }

    private static void write(Duration lifetime, HttpServletRequest request, HttpServletResponse response) {
        var cookie = ResponseCookie.from(NAME, "1")
                .path("/")
                .maxAge(lifetime)
                .httpOnly(true)
                .secure(request.isSecure())
                .sameSite("Lax")
                .build();
        response.addHeader(HttpHeaders.SET_COOKIE, cookie.toString());
    }
}
