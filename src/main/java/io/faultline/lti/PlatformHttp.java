package io.faultline.lti;

import io.faultline.lti.PlatformException.Kind;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpRequest;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.client.ClientHttpRequestExecution;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.stereotype.Component;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;

/// The HTTP client for all requests to platforms. It follows no redirect and limits the time and size of a
/// response.
@Component
final class PlatformHttp implements DisposableBean {

    static final int MAX_RESPONSE_BYTES = 4 << 20;

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(20);

    private static final String USER_AGENT = "Faultline/"
            + Objects.requireNonNullElse(PlatformHttp.class.getPackage().getImplementationVersion(), "development");

    record Response(HttpStatusCode status, HttpHeaders headers, String body) {

        static Response read(ClientHttpResponse response) throws IOException {
            return new Response(
                    response.getStatusCode(),
                    response.getHeaders(),
                    new String(response.getBody().readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    private @Nullable HttpClient client;

    /// Returns the response, whatever its status.
    ///
    /// @throws PlatformException if there is none
    Response send(HttpMethod method, String url, Consumer<HttpHeaders> headers, String body) {
        var request = builder().build().method(method).uri(URI.create(url)).headers(headers);
        if (!body.isEmpty()) {
            request.body(body.getBytes(StandardCharsets.UTF_8));
        }
        try {
            return request.exchangeForRequiredValue((_, response) -> Response.read(response));
        } catch (ResourceAccessException unreachable) {
            throw unreachable(url, unreachable);
        }
    }

    static PlatformException unreachable(String url, ResourceAccessException failure) {
        String problem = failure.contains(SSLException.class)
                ? " has no TLS certificate that this server trusts."
                : " could not be reached or did not answer in time.";
        return new PlatformException(
                Kind.UNAVAILABLE, "The platform at " + URI.create(url).getAuthority() + problem);
    }

    /// Returns a builder with the limits. The client and its thread are created on first use.
    synchronized RestClient.Builder builder() {
        if (client == null) {
            client = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .followRedirects(HttpClient.Redirect.NEVER)
                    .connectTimeout(CONNECT_TIMEOUT)
                    .build();
        }
        var requests = new JdkClientHttpRequestFactory(client);
        requests.setReadTimeout(RESPONSE_TIMEOUT);
        return RestClient.builder()
                .requestFactory(requests)
                .defaultHeader(HttpHeaders.USER_AGENT, USER_AGENT)
                .requestInterceptor(PlatformHttp::limitSize);
    }

    @Override
    public synchronized void destroy() {
        if (client != null) {
            client.shutdownNow();
        }
    }

    private static ClientHttpResponse limitSize(HttpRequest request, byte[] body, ClientHttpRequestExecution execution)
            throws IOException {
        try (ClientHttpResponse response = execution.execute(request, body);
                InputStream content = response.getBody()) {
            byte[] bytes = content.readNBytes(MAX_RESPONSE_BYTES + 1);
            if (bytes.length > MAX_RESPONSE_BYTES) {
                throw new PlatformException(Kind.PERMANENT, "The platform's response is larger than 4 MB.");
            }
            return new BufferedResponse(
                    response.getStatusCode(), response.getHeaders(), new ByteArrayInputStream(bytes));
        }
    }

    private record BufferedResponse(HttpStatusCode status, HttpHeaders headers, InputStream body)
            implements ClientHttpResponse {

        @Override
        public HttpStatusCode getStatusCode() {
            return status;
        }

        @Override
        public String getStatusText() {
            return "";
        }

        @Override
        public HttpHeaders getHeaders() {
            return headers;
        }

        @Override
        public InputStream getBody() {
            return body;
        }

        @Override
        public void close() {}
    }
}
