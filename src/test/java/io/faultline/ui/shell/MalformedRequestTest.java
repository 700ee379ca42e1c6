package io.faultline.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Application;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;

/// Addresses that were typed by hand, and a push request from another site. It shares the server of
/// [SecurityConfigurationTest].
@NullMarked
@SpringBootTest(
        classes = Application.class,
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {"vaadin.productionMode=true", "spring.datasource.url=jdbc:h2:mem:routes;DB_CLOSE_DELAY=-1"})
@Tag("long")
class MalformedRequestTest {
    @Value("${local.server.port}")
    private int port;

    @Test
    void everyErrorPageIsOurs() {
        assertThat(Stream.of(
                                "/",
                                "/advisor/recovery?changes=",
                                "/help/",
                                "/help/search?q=",
                                "/VAADIN/build/",
                                "/lti/",
                                "/actuator/health/")
                        .flatMap(
                                start -> Stream.of("%", "%ff", "%00", "a;b//c", "{x}|y", "../../..", "x".repeat(70_000))
                                        .map(start::concat)))
                .allSatisfy(target -> assertThat(get(target))
                        .doesNotContain("Whitelabel", "HTTP Status", "Exception", "x".repeat(200))
                        .doesNotStartWith("HTTP/1.1 5"));
    }

    @Test
    void anUnreadableAddressSaysWhatToDo() throws IOException {
        assertThat(get("/advisor/recovery?changes=%ff"))
                .startsWith("HTTP/1.1 400")
                .contains("This address cannot be read");
        assertThat(get("/%")).startsWith("HTTP/1.1 400").contains("This address cannot be read");
        assertThat(get("/error")).doesNotContain("Whitelabel");
    }

    @Test
    void aPercentSignThatStartsNoEscapeIsText() throws IOException {
        assertThat(get("/advisor/recovery?data=1,5%20TB&changes=5%"))
                .contains("Location: ?data=1,5%20TB&changes=5%25\r");
        assertThat(get("/advisor/recovery?data=1,5%20TB&changes=5%25")).startsWith("HTTP/1.1 200");
    }

    @Test
    void anotherSiteMayNotReadPushResponses() throws IOException {
        assertThat(get("/VAADIN/push?v-r=push&X-Atmosphere-Transport=long-polling"))
                .startsWith("HTTP/1.1 200")
                .doesNotContain("Access-Control-Allow-Origin");
    }

    /// An HTTP client would refuse to send most of these addresses.
    private String get(String target) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream()
                    .write(("GET " + target
                                    + " HTTP/1.0\r\nHost: localhost\r\nAccept: text/html\r\nOrigin: https://other.example\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            var response = new ByteArrayOutputStream();
            try {
                socket.getInputStream().transferTo(response);
            } catch (SocketException _) {
                // The server resets a connection whose request it has not read to the end.
            }
            return response.toString(StandardCharsets.UTF_8);
        }
    }
}
