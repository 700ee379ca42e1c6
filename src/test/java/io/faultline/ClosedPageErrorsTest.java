package io.faultline;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.spi.FilterReply;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClosedPageErrorsTest {

    @ParameterizedTest
    @CsvSource({
        "Exception in push connection, org.apache.tomcat.websocket.WsRemoteEndpointImplBase, DENY",
        "Exception in push connection, org.atmosphere.cpr.AtmosphereResourceImpl, DENY",
        "Exception in push connection, com.vaadin.flow.server.VaadinSession, NEUTRAL",
        "Failed to cancel resource: {}, org.apache.tomcat.websocket.WsRemoteEndpointImplBase, DENY",
        "Failed to cancel resource: {}, io.faultline.Application, NEUTRAL",
        "Cannot save, org.apache.tomcat.websocket.WsRemoteEndpointImplBase, NEUTRAL"
    })
    void onlyErrorsOfAClosedPushConnectionAreDropped(String message, String origin, FilterReply expected) {
        var failure = new IllegalStateException("closed");
        failure.setStackTrace(new StackTraceElement[] {new StackTraceElement(origin, "write", null, 1)});
        var limiter = new LogLimiter((_, _) -> {});
        limiter.started();

        var event = new LoggingEvent(
                "", new LoggerContext().getLogger("push"), Level.ERROR, message, failure, new Object[0]);

        assertThat(limiter.decide(event)).isEqualTo(expected);
    }
}
