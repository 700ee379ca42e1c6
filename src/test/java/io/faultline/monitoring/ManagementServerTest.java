package io.faultline.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ManagementServerTest {

    private static final String METRICS = "/actuator/prometheus";
    private static final String LIVENESS = "/actuator/health/liveness";
    private static final String READINESS = "/actuator/health/readiness";

    @AutoClose
    private final ManagementServer server = ManagementServer.open("127.0.0.1", 0);

    @AutoClose
    private final HttpClient client = HttpClient.newHttpClient();

    ManagementServerTest() throws IOException {}

    @Test
    void betweenTwoApplicationsItIsAliveButNotReady() throws Exception {
        server.serve(new ManagementServer.Source(() -> "first 1\n", _ -> "UP"));
        assertThat(send("GET", METRICS)).isEqualTo("200 first 1\n");
        assertThat(send("GET", READINESS)).isEqualTo("200 {\"status\":\"UP\"}");

        server.serve(null);
        assertThat(send("GET", LIVENESS)).isEqualTo("200 {\"status\":\"UP\"}");
        assertThat(send("GET", READINESS)).isEqualTo("503 {\"status\":\"OUT_OF_SERVICE\"}");
        assertThat(send("GET", METRICS)).startsWith("503 ");

        server.serve(
                new ManagementServer.Source(() -> "second 1\n", group -> group.equals("liveness") ? "UP" : "DOWN"));
        assertThat(send("GET", METRICS)).isEqualTo("200 second 1\n");
        assertThat(send("GET", READINESS)).isEqualTo("503 {\"status\":\"DOWN\"}");
        assertThat(send("HEAD", LIVENESS)).isEqualTo("200 ");
    }

    @Test
    void itServesNothingElse() throws Exception {
        server.serve(new ManagementServer.Source(() -> "", _ -> "UP"));

        assertThat(send("GET", "/")).startsWith("404 ");
        assertThat(send("GET", "/actuator/env")).startsWith("404 ");
        assertThat(send("POST", METRICS)).startsWith("405 ");
    }

    private String send(String method, String path) throws IOException, InterruptedException {
        var response = client.send(
                HttpRequest.newBuilder(URI.create(server.metricsAddress()).resolve(path))
                        .method(method, HttpRequest.BodyPublishers.noBody())
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }
}
