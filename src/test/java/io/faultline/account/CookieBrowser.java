package io.faultline.account;

import io.faultline.account.person.Person;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockHttpSession;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.web.context.HttpSessionSecurityContextRepository;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/// A browser that keeps its cookies. It has a session on each server that it has used, until that ends.
final class CookieBrowser {

    static final int IDLE_SECONDS = 3_600;

    private final Map<String, Cookie> cookies = new HashMap<>();
    private final Map<AccountRoom, MockHttpSession> sessions = new HashMap<>();

    /// Returns a browser with the present cookies and no session. What it receives does not reach this one.
    CookieBrowser copy() {
        var copy = new CookieBrowser();
        copy.cookies.putAll(cookies);
        return copy;
    }

    MockHttpSession session(AccountRoom server) {
        return sessions.computeIfAbsent(server, _ -> {
            var created = new MockHttpSession();
            created.setMaxInactiveInterval(IDLE_SECONDS);
            return created;
        });
    }

    /// Closes the browser, which drops the cookies that have no expiry.
    CookieBrowser restart() {
        var restarted = copy();
        restarted.cookies.values().removeIf(cookie -> cookie.getMaxAge() < 0);
        return restarted;
    }

    /// Loads a page and what it fetches, and returns who is signed in.
    Optional<Person> load(AccountRoom server) {
        send(server, (_, _) -> {});
        Optional<Person> person = send(server, (_, _) -> {});
        server.visits.completePendingWrites();
        return person;
    }

    /// Sends one request through the sign-in filter to the action, and returns who is then signed in.
    Optional<Person> send(AccountRoom server, BiConsumer<HttpServletRequest, HttpServletResponse> action) {
        sessions.values().removeIf(MockHttpSession::isInvalid);
        var request = new MockHttpServletRequest("GET", "/");
        request.addHeader("Accept", "text/html");
        request.setSession(session(server));
        request.setCookies(cookies.values().toArray(Cookie[]::new));
        var response = new MockHttpServletResponse();
        SecurityContextHolder.setContext(new HttpSessionSecurityContextRepository()
                .loadDeferredContext(request)
                .get());
        RequestContextHolder.setRequestAttributes(new ServletRequestAttributes(request));
        try {
            server.door.rememberedVisitors().doFilter(request, response, new MockFilterChain());
            action.accept(request, response);
            for (Cookie cookie : response.getCookies()) {
                cookies.put(cookie.getName(), cookie);
            }
            cookies.values().removeIf(cookie -> cookie.getMaxAge() == 0);
            return server.current.get();
        } catch (ServletException | IOException failure) {
            throw new IllegalStateException(failure);
        } finally {
            RequestContextHolder.resetRequestAttributes();
            server.actAsNobody();
        }
    }
}
