package io.faultline;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import java.io.IOException;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Recognizes the errors that the push libraries log when a user leaves a page while an update is on its way.
@NullMarked
final class ClosedPageErrors {

    private ClosedPageErrors() {}

    static boolean includes(ILoggingEvent event) {
        if (!(event.getThrowableProxy() instanceof ThrowableProxy proxy)) {
            return false;
        }
        Throwable failure = proxy.getThrowable();
        return switch (String.valueOf(event.getMessage())) {
            case "Exception in push connection" ->
                failure instanceof IOException
                        || (failure instanceof IllegalStateException
                                && (isThrownIn("org.apache.tomcat.websocket.", failure)
                                        || isThrownIn("org.atmosphere.cpr.AtmosphereResourceImpl", failure)));
            // The connection is already closing, and Atmosphere releases it regardless of the exception.
            case "Failed to cancel resource: {}" ->
                failure instanceof Exception && !isThrownIn("io.faultline.", failure);
            default -> false;
        };
    }

    private static boolean isThrownIn(String packagePrefix, Throwable failure) {
        return Stream.of(failure.getStackTrace())
                .limit(1)
                .anyMatch(frame -> frame.getClassName().startsWith(packagePrefix));
    }
}
