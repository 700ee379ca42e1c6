package io.faultline.ui.shell;

import com.vaadin.flow.server.communication.PushHandler;
import java.util.stream.Stream;

/// Recognizes a race in the push library. When a page closes during an update, the library can report the lost
/// connection with a request that it has already released.
final class LostPushConnection {
    private LostPushConnection() {}

    static boolean caused(Throwable failure) {
        StackTraceElement[] frames = failure.getStackTrace();
        return frames.length > 0
                && frames[0].getClassName().startsWith("org.atmosphere.")
                && Stream.of(frames)
                        .anyMatch(frame -> frame.getClassName().equals(PushHandler.class.getName())
                                && frame.getMethodName().equals("connectionLost"));
    }
}
