package io.faultline.bench.learners;

import jakarta.websocket.ClientEndpointConfig;
import jakarta.websocket.CloseReason;
import jakarta.websocket.ContainerProvider;
import jakarta.websocket.DeploymentException;
import jakarta.websocket.Endpoint;
import jakarta.websocket.EndpointConfig;
import jakarta.websocket.Extension;
import jakarta.websocket.MessageHandler;
import jakarta.websocket.Session;
import jakarta.websocket.WebSocketContainer;
import java.io.IOException;
import java.net.URI;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// The socket of one page, compressed as browsers ask for it.
final class PushSocket extends Endpoint implements MessageHandler.Partial<String> {
    private static final WebSocketContainer SOCKETS = ContainerProvider.getWebSocketContainer();

    private final Consumer<String> hears;
    private final StringBuilder message = new StringBuilder();
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    private volatile @Nullable Session session;

    private PushSocket(Consumer<String> hears) {
        this.hears = hears;
    }

    static PushSocket open(Browser browser, int ui, String push, Consumer<String> hears) throws IOException {
        PushSocket socket = new PushSocket(hears);
        URI server = browser.server();
        boolean secure = server.getScheme().equals("https");
        URI address = URI.create((secure ? "wss://" : "ws://") + server.getAuthority() + "/VAADIN/push?v-r=push&v-uiId="
                + ui + "&v-pushId="
                + push + "&X-Atmosphere-tracking-id=0&X-Atmosphere-Framework=4.0.1&X-Atmosphere-Transport=websocket"
                + "&X-Atmosphere-TrackMessageSize=true&X-atmo-protocol=true"
                + "&Content-Type=application/json;%20charset=UTF-8&X-Vaadin-LastSeenServerSyncId=0");
        ClientEndpointConfig asks = ClientEndpointConfig.Builder.create()
                .sslContext(secure ? defaultSslContext() : null)
                .extensions(List.of(new Deflate()))
                .configurator(new ClientEndpointConfig.Configurator() {
                    @Override
                    public void beforeRequest(Map<String, List<String>> headers) {
                        headers.put("Cookie", List.of(browser.cookie()));
                        headers.put("Origin", List.of(server.toString()));
                    }
                })
                .build();
        try {
            SOCKETS.connectToServer(socket, asks, address);
        } catch (DeploymentException refused) {
            throw new IOException(refused);
        }
        return socket;
    }

    /// Tomcat's client does not use the default by itself.
    private static SSLContext defaultSslContext() throws IOException {
        try {
            return SSLContext.getDefault();
        } catch (NoSuchAlgorithmException missing) {
            throw new IOException(missing);
        }
    }

    boolean isOpen() {
        return !closed.isDone();
    }

    void whenClosed(Runnable action) {
        var _ = closed.thenRun(action);
    }

    void close() throws IOException {
        Session open = session;
        if (open != null) {
            open.close();
        }
    }

    @Override
    public void onOpen(Session session, EndpointConfig config) {
        this.session = session;
        session.addMessageHandler(String.class, this);
    }

    @Override
    public void onMessage(String part, boolean last) {
        message.append(part);
        if (last) {
            hears.accept(message.toString());
            message.setLength(0);
        }
    }

    @Override
    public void onClose(Session session, CloseReason why) {
        closed.complete(true);
    }

    private record Deflate() implements Extension {
        @Override
        public String getName() {
            return "permessage-deflate";
        }

        @Override
        public List<Parameter> getParameters() {
            return List.of();
        }
    }
}
