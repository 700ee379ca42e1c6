package io.faultline.journeys;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Stands in for a load balancer: one loopback address that leads to the server that the test chooses. While
/// that server refuses connections, it answers 503.
final class TcpForwarder implements AutoCloseable {
    private static final byte[] UNAVAILABLE = ("HTTP/1.1 503 Service Unavailable\r\nContent-Type: text/plain\r\n"
                    + "Content-Length: 9\r\nConnection: close\r\n\r\nNo server")
            .getBytes(StandardCharsets.US_ASCII);

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Set<Socket> clients = ConcurrentHashMap.newKeySet();
    private volatile URI target;
    private volatile boolean dropsResponses;

    TcpForwarder(FaultlineServer server) throws IOException {
        target = URI.create(server.url());
        Thread.startVirtualThread(this::accept);
    }

    String url() {
        return "http://localhost:" + listener.getLocalPort();
    }

    /// Leads new connections to this server and cuts the open ones.
    void switchTo(FaultlineServer server) {
        target = URI.create(server.url());
        Set.copyOf(clients).forEach(TcpForwarder::disconnect);
        dropsResponses = false;
    }

    /// Delivers requests but no answers.
    void dropResponses() {
        dropsResponses = true;
    }

    @Override
    public void close() throws IOException {
        listener.close();
        clients.forEach(TcpForwarder::disconnect);
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                clients.add(client);
                Thread.startVirtualThread(() -> serve(client));
            }
        } catch (IOException closed) {
            clients.forEach(TcpForwarder::disconnect);
        }
    }

    private void serve(Socket client) {
        try (var server = new Socket(target.getHost(), target.getPort())) {
            Thread.startVirtualThread(() -> copy(client, server, true));
            copy(server, client, false);
        } catch (IOException refused) {
            answerUnavailable(client);
        } finally {
            clients.remove(client);
        }
    }

    private void copy(Socket from, Socket to, boolean requests) {
        var buffer = new byte[16_384];
        try (to) {
            to.setTcpNoDelay(true);
            var in = from.getInputStream();
            for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                if (requests || !dropsResponses) {
                    to.getOutputStream().write(buffer, 0, length);
                }
            }
        } catch (IOException cut) {
            disconnect(from);
        }
    }

    private static void answerUnavailable(Socket client) {
        try (client) {
            if (client.getInputStream().read(new byte[65_536]) > 0) {
                client.getOutputStream().write(UNAVAILABLE);
            }
        } catch (IOException cut) {
            disconnect(client);
        }
    }

    private static void disconnect(Socket socket) {
        try {
            socket.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
