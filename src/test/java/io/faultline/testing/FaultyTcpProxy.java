package io.faultline.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// A TCP proxy on loopback that simulates network faults in front of a test's own PostgreSQL server.
public final class FaultyTcpProxy implements AutoCloseable {
    private static final int BUFFER_BYTES = 65_536;

    private enum Mode {
        FORWARDING,
        REFUSING,
        SILENT
    }

    private record LostReply(String marker, CompletableFuture<Void> dropped) {}

    private final ServerSocket listener;
    private final int targetPort;
    private final Set<Link> links = ConcurrentHashMap.newKeySet();
    private final AtomicReference<@Nullable LostReply> lostReply = new AtomicReference<>();
    private Mode mode = Mode.FORWARDING;

    private FaultyTcpProxy(ServerSocket listener, int targetPort) {
        this.listener = listener;
        this.targetPort = targetPort;
    }

    /// Starts forwarding to a port on loopback.
    public static FaultyTcpProxy to(int port) {
        try {
            var proxy = new FaultyTcpProxy(new ServerSocket(0, 100, InetAddress.getLoopbackAddress()), port);
            Thread.startVirtualThread(proxy::accept);
            return proxy;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    public int port() {
        return listener.getLocalPort();
    }

    /// Rewrites a JDBC URL with parameters so that it leads through this proxy. It turns off TLS and named
    /// statements, which would hide the text of a `COMMIT`.
    public String url(String directUrl) {
        return directUrl.replace(":" + targetPort + "/", ":" + port() + "/") + "&sslmode=disable&prepareThreshold=0";
    }

    /// Closes the open connections. New ones are still forwarded.
    public void cutConnections() {
        links.forEach(Link::close);
    }

    /// Closes the open connections, and each new one until [#restore].
    public synchronized void refuse() {
        mode = Mode.REFUSING;
        cutConnections();
    }

    /// Forwards nothing and closes nothing, like a network partition. The connections that exist before
    /// [#restore] stay silent for ever, at both ends.
    public synchronized void goSilent() {
        mode = Mode.SILENT;
        links.forEach(link -> link.silent = true);
    }

    /// Forwards new connections again.
    public synchronized void restore() {
        mode = Mode.FORWARDING;
    }

    /// Forwards the next `COMMIT`, waits for its reply, and closes the connection instead of delivering it.
    ///
    /// @return completes when the reply was dropped
    public CompletableFuture<Void> dropNextCommitReply() {
        return dropNextCommitReply("");
    }

    /// Like [#dropNextCommitReply()], but only for a transaction that has sent the given ASCII text.
    ///
    /// @param marker part of a statement or parameter, such as `insert into journal`
    public CompletableFuture<Void> dropNextCommitReply(String marker) {
        var wanted = new LostReply(marker, new CompletableFuture<>());
        lostReply.set(wanted);
        return wanted.dropped();
    }

    @Override
    public void close() {
        closeQuietly(listener);
        refuse();
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                connect(listener.accept());
            } catch (IOException closed) {
                return;
            }
        }
    }

    private synchronized void connect(Socket client) {
        if (mode == Mode.REFUSING) {
            closeQuietly(client);
            return;
        }
        try {
            var link = new Link(client, new Socket(InetAddress.getLoopbackAddress(), targetPort));
            link.silent = mode == Mode.SILENT;
            links.add(link);
            Thread.startVirtualThread(() -> link.forward(link.client, link.server));
            Thread.startVirtualThread(() -> link.forward(link.server, link.client));
        } catch (IOException targetIsDown) {
            closeQuietly(client);
        }
    }

    private static void closeQuietly(AutoCloseable socket) {
        try {
            socket.close();
        } catch (Exception _) {
            // It is unusable either way.
        }
    }

    private final class Link {
        private final Socket client;
        private final Socket server;
        private volatile boolean silent;
        private volatile @Nullable LostReply dropping;
        private boolean marked;

        Link(Socket client, Socket server) {
            this.client = client;
            this.server = server;
        }

        void forward(Socket from, Socket to) {
            byte[] buffer = new byte[BUFFER_BYTES];
            boolean isRequest = from.equals(client);
            try {
                to.setTcpNoDelay(true);
                for (int count; (count = from.getInputStream().read(buffer)) >= 0; ) {
                    LostReply lost = dropping;
                    if (lost != null && !isRequest) {
                        close();
                        lost.dropped().complete(null);
                    } else if (!silent) {
                        if (isRequest) {
                            inspect(new String(buffer, 0, count, StandardCharsets.ISO_8859_1));
                        }
                        to.getOutputStream().write(buffer, 0, count);
                    }
                }
            } catch (IOException _) {
                // One end has closed the connection.
            }
            if (!silent) {
                close();
            }
        }

        private void inspect(String request) {
            LostReply wanted = lostReply.get();
            marked |= wanted != null && request.contains(wanted.marker());
            boolean commits = request.contains("COMMIT\0");
            if (commits && marked && lostReply.compareAndSet(wanted, null)) {
                dropping = wanted;
            }
            if (commits || request.contains("ROLLBACK\0")) {
                marked = false;
            }
        }

        void close() {
            links.remove(this);
            closeQuietly(client);
            closeQuietly(server);
        }
    }
}
