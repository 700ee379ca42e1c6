package io.faultline.oidc;

import io.faultline.account.person.Person;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.CookieManager;
import java.net.HttpCookie;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.springframework.core.Ordered;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.web.context.HttpSessionSecurityContextRepository;
import org.springframework.web.filter.OncePerRequestFilter;

/// An HTTP client with cookies that follows no redirect.
final class TestBrowser implements AutoCloseable {

    /// Runs a test's code inside a request, in place of a click in a view.
    static final class SessionAccess extends OncePerRequestFilter implements Ordered {

        private static final String PATH = "/session-access";

        private volatile BiConsumer<HttpServletRequest, HttpServletResponse> action = (_, _) -> {};

        @Override
        protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
                throws ServletException, IOException {
            if (!request.getRequestURI().equals(PATH)) {
                chain.doFilter(request, response);
                return;
            }
            try {
                action.accept(request, response);
            } finally {
                SecurityContextHolder.clearContext();
            }
        }

        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }
    }

    private final CookieManager cookies = new CookieManager();
    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .cookieHandler(cookies)
            .build();
    private final String server;
    private final SessionAccess access;

    TestBrowser(int port, SessionAccess access) {
        this.server = "http://127.0.0.1:" + port;
        this.access = access;
    }

    /// Loads a page and returns where it redirects to: a path on the server, another address, or "" for no
    /// redirect.
    String open(String address, String... headers) {
        String location = get(address, headers).headers().firstValue("Location").orElse("");
        return location.startsWith(server) ? location.substring(server.length()) : location;
    }

    HttpResponse<Void> get(String address, String... headers) {
        var request = HttpRequest.newBuilder(URI.create(address.startsWith("/") ? server + address : address))
                .header("Accept", "text/html");
        if (headers.length > 0) {
            request.headers(headers);
        }
        try {
            return client.send(request.build(), HttpResponse.BodyHandlers.discarding());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }

    void inRequest(BiConsumer<HttpServletRequest, HttpServletResponse> action) {
        access.action = action;
        int status = get(SessionAccess.PATH).statusCode();
        if (status != 200) {
            throw new AssertionError("The action failed with status " + status);
        }
    }

    <T> T fromRequest(Function<HttpServletRequest, T> query) {
        var result = new AtomicReference<T>();
        inRequest((request, _) -> result.set(query.apply(request)));
        return Objects.requireNonNull(result.get());
    }

    /// Returns the session's principal, and fails if that is not a [Person].
    Optional<Person> person() {
        return fromRequest(request -> Optional.ofNullable((SecurityContext) request.getSession()
                        .getAttribute(HttpSessionSecurityContextRepository.SPRING_SECURITY_CONTEXT_KEY))
                .map(SecurityContext::getAuthentication)
                .map(authentication -> (Person) authentication.getPrincipal()));
    }

    Optional<String> cookie(String name) {
        return cookies.getCookieStore().getCookies().stream()
                .filter(cookie -> cookie.getName().equals(name))
                .map(HttpCookie::getValue)
                .findFirst();
    }

    void deleteCookies() {
        cookies.getCookieStore().removeAll();
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
