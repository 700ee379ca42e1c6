package io.faultline.ui.workshop;

import com.vaadin.flow.server.VaadinRequest;
import com.vaadin.flow.server.VaadinServletResponse;
import io.faultline.planning.workshop.BrowserToken;
import jakarta.servlet.http.Cookie;
import java.time.Duration;
import java.util.stream.Stream;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseCookie;

/// Keeps a participant's token in the browser, so that it outlives the session and a restart of the server.
final class ParticipantCookie {

    private static final String NAME = "faultline-participant";
    private static final Duration KEPT = Duration.ofDays(180);

    private ParticipantCookie() {}

    static BrowserToken read() {
        return Stream.ofNullable(VaadinRequest.getCurrent())
                .flatMap(request -> Stream.ofNullable(request.getCookies()))
                .flatMap(Stream::of)
                .filter(cookie -> cookie.getName().equals(NAME))
                .map(Cookie::getValue)
                .map(BrowserToken::parse)
                .findFirst()
                .orElse(BrowserToken.NONE);
    }

    /// Returns the browser's token, or a new one, and renews the cookie. Call it from a request, not from a push.
    static BrowserToken renew() {
        BrowserToken token = read().equals(BrowserToken.NONE) ? BrowserToken.create() : read();
        var cookie = ResponseCookie.from(NAME, token.value())
                .path("/")
                .maxAge(KEPT)
                .httpOnly(true)
                .secure(VaadinRequest.getCurrent().isSecure())
                .sameSite("Lax")
                .build();
        VaadinServletResponse.getCurrent()
                .getHttpServletResponse()
                .addHeader(HttpHeaders.SET_COOKIE, cookie.toString());
        return token;
    }
}
