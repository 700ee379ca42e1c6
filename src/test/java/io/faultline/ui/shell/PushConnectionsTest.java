package io.faultline.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.server.communication.AtmospherePushConnection;
import com.vaadin.flow.server.communication.PushConnection;
import com.vaadin.flow.server.communication.PushConnectionFactory;
import com.vaadin.flow.server.communication.PushHandler;
import java.util.ServiceLoader;
import org.atmosphere.cpr.AtmosphereResourceImpl;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PushConnectionsTest {
    @Test
    void aSocketThatClosesDuringTheDisconnectLeavesTheConnectionClosed() {
        PushConnection connection = connectionThatFailsIn("org.atmosphere.cpr.AtmosphereResourceImpl");
        assertThat(connection.isConnected()).isTrue();
        connection.disconnect();
        assertThat(connection.isConnected()).isFalse();
    }

    @Test
    void anotherFailureIsPassedOn() {
        assertThatNullPointerException().isThrownBy(connectionThatFailsIn("io.faultline.Application")::disconnect);
    }

    @ParameterizedTest
    @CsvSource({
        "org.atmosphere.cpr.AtmosphereRequestImpl, connectionLost, true",
        "org.atmosphere.cpr.AtmosphereRequestImpl, onMessage, false",
        "io.faultline.ui.lab.Feed, connectionLost, false"
    })
    void onlyAFailureOfTheLibraryWhileItReleasesAConnectionCounts(String origin, String caller, boolean expected) {
        var failure = new NullPointerException();
        failure.setStackTrace(new StackTraceElement[] {
            new StackTraceElement(origin, "getSession", null, 1),
            new StackTraceElement(PushHandler.class.getName(), caller, null, 1)
        });

        assertThat(PushConnections.isLostConnection(failure)).isEqualTo(expected);
    }

    private static PushConnection connectionThatFailsIn(String className) {
        var failure = new NullPointerException();
        failure.setStackTrace(new StackTraceElement[] {new StackTraceElement(className, "close", null, 1)});
        PushConnectionFactory factory =
                ServiceLoader.load(PushConnectionFactory.class).findFirst().orElseThrow();
        var connection = (AtmospherePushConnection) factory.apply(new UI());
        connection.connect(new AtmosphereResourceImpl() {
            @Override
            public void close() {
                throw failure;
            }
        });
        return connection;
    }
}
