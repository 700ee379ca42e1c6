package io.faultline.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.server.communication.PushHandler;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LostPushConnectionTest {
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

        assertThat(LostPushConnection.caused(failure)).isEqualTo(expected);
    }
}
