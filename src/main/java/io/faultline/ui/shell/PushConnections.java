package io.faultline.ui.shell;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.server.communication.AtmospherePushConnection;
import com.vaadin.flow.server.communication.PushConnection;
import com.vaadin.flow.server.communication.PushConnectionFactory;
import com.vaadin.flow.server.communication.PushHandler;
import java.util.stream.Stream;

/// Creates push connections that can be closed from both ends at once. Vaadin finds it as a service.
///
/// A page that is left closes its WebSocket and reports its end with a request. If the socket closes while that
/// request disconnects it, Atmosphere throws, and Vaadin would not finish removing the page from its session.
public final class PushConnections implements PushConnectionFactory {
    @Override
    public PushConnection apply(UI ui) {
        return new AtmospherePushConnection(ui) {
            @Override
            public void disconnect() {
                try {
                    super.disconnect();
                } catch (RuntimeException failure) {
                    if (!isThrownByLibrary(failure)) {
                        throw failure;
                    }
                    connectionLost();
                }
            }
        };
    }

    /// Recognizes another race: when a page closes during an update, Atmosphere can report the lost connection with a
    /// request that it has already released.
    static boolean isLostConnection(Throwable failure) {
        return isThrownByLibrary(failure)
                && Stream.of(failure.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals(PushHandler.class.getName())
                                && frame.getMethodName().equals("connectionLost"));
    }

    private static boolean isThrownByLibrary(Throwable failure) {
        StackTraceElement[] frames = failure.getStackTrace();
        return frames.length > 0 && frames[0].getClassName().startsWith("org.atmosphere.");
    }
}
