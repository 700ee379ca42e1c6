package io.faultline.ui.flows;

import com.vaadin.browserless.mocks.MockHttpSession;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.mock.web.MockCookie;

/// The cookies of one [SimulatedBrowser].
final class CookieJar {
    private final Map<String, Cookie> cookies = new TreeMap<>();

    /// Adds what signing in needs to a request of Vaadin's browserless tests.
    HttpServletRequest addTo(HttpServletRequest request) {
        Cookie[] sent = cookies.values().toArray(Cookie[]::new);
        return new HttpServletRequestWrapper(request) {
            @Override
            public Cookie[] getCookies() {
                return sent.clone();
            }

            @Override
            public @Nullable String getHeader(String name) {
                return name.equals(HttpHeaders.ACCEPT) ? "text/html" : super.getHeader(name);
            }

            @Override
            public @Nullable HttpSession getSession(boolean create) {
                HttpSession session = super.getSession(create);
                return session instanceof MockHttpSession mock && !mock.isValid() ? null : session;
            }

            // The mock session has a fixed ID.
            @Override
            public String changeSessionId() {
                return getSession().getId();
            }
        };
    }

    void readFrom(HttpServletResponse response) {
        for (String header : response.getHeaders(HttpHeaders.SET_COOKIE)) {
            Cookie cookie = MockCookie.parse(header);
            if (cookie.getMaxAge() == 0) {
                cookies.remove(cookie.getName());
            } else {
                cookies.put(cookie.getName(), cookie);
            }
        }
    }
}
