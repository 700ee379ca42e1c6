package io.faultline.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.server.VaadinSession;
import com.vaadin.flow.server.WrappedSession;
import com.vaadin.flow.spring.SpringServlet;
import io.faultline.Application;
import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.core.env.Environment;

/// Uses the same settings as [SecurityConfigurationTest], so that they can share a server.
@SpringBootTest(
        classes = Application.class,
        webEnvironment = WebEnvironment.RANDOM_PORT,
        properties = {"vaadin.productionMode=true", "spring.datasource.url=jdbc:h2:mem:routes;DB_CLOSE_DELAY=-1"})
@Tag("long")
class IdleTimeoutTest {
    private final String address;

    IdleTimeoutTest(@Autowired Environment environment) {
        address = "http://localhost:" + environment.getProperty("local.server.port");
    }

    @Test
    void heartbeatsOfAnOpenPageDoNotKeepAnIdleSession(@Autowired ServletRegistrationBean<SpringServlet> vaadin)
            throws Exception {
        var created = new CompletableFuture<VaadinSession>();
        var listener = Objects.requireNonNull(vaadin.getServlet())
                .getService()
                .addSessionInitListener(event -> created.complete(event.getSession()));
        try (var browser =
                HttpClient.newBuilder().cookieHandler(new CookieManager()).build()) {
            assertThat(send(browser, "GET", "/?v-r=init&location=&query=")).isEqualTo(200);
            VaadinSession session = created.get(30, TimeUnit.SECONDS);
            WrappedSession http = session.getSession();
            var signedOut = new CompletableFuture<Boolean>();
            http.setAttribute("probe", new jakarta.servlet.http.HttpSessionBindingListener() {
                @Override
                public void valueUnbound(jakarta.servlet.http.HttpSessionBindingEvent event) {
                    signedOut.complete(true);
                }
            });

            idleFor(session, Duration.ofMinutes(59));
            assertThat(send(browser, "POST", "/?v-r=heartbeat&v-uiId=0")).isEqualTo(200);
            assertThat(send(browser, "POST", "/?v-r=heartbeat&v-uiId=0")).isEqualTo(200);
            assertThat(signedOut).isNotDone();

            idleFor(session, Duration.ofMinutes(61));
            send(browser, "POST", "/?v-r=heartbeat&v-uiId=0");
            assertThat(signedOut).succeedsWithin(Duration.ofSeconds(30));
            assertThat(send(browser, "POST", "/?v-r=heartbeat&v-uiId=0")).isEqualTo(403);
        } finally {
            listener.remove();
        }
    }

    private static void idleFor(VaadinSession session, Duration time) {
        session.accessSynchronously(
                () -> session.setLastRequestTimestamp(System.currentTimeMillis() - time.toMillis()));
    }

    private int send(HttpClient client, String method, String path) throws IOException, InterruptedException {
        return client.send(
                        HttpRequest.newBuilder(URI.create(address + path))
                                .method(method, HttpRequest.BodyPublishers.noBody())
                                .build(),
                        HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }
}
