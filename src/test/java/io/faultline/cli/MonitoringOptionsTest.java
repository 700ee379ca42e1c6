package io.faultline.cli;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.coordination.Deployment;
import io.faultline.source.ProblemException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class MonitoringOptionsTest {

    @ParameterizedTest
    @CsvSource({
        "--log-format=xml, Use plain or json",
        "--management-host=localhost, needs --management-port",
        "--management-port=65536, not a valid port number",
        "--management-port=8080, the port of the application"
    })
    void anInvalidOptionIsExplainedInTwoLines(String argument, String expected) {
        assertRefused(argument, expected);
    }

    @Test
    void aPortInUseIsExplainedInTwoLines() throws IOException {
        try (var taken = new ServerSocket(0, 1, InetAddress.getByName("localhost"))) {
            assertRefused("--management-port=" + taken.getLocalPort(), "on localhost is in use");
        }
    }

    private static void assertRefused(String argument, String expected) {
        var options = CommandLine.populateCommand(new MonitoringOptions(), argument);

        assertThatThrownBy(() -> options.open(Deployment.SINGLE, 8080))
                .isInstanceOf(ProblemException.class)
                .message()
                .contains(expected)
                .hasLineCount(2);
    }
}
