package io.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrivilegedPortTest {
    @ParameterizedTest
    @CsvSource({
        "1023, Permission denied, Linux, CAP_NET_BIND_SERVICE",
        "1024, Permission denied, Linux, not reserved",
        "443, Cannot assign requested address, Linux, the address belongs to this computer",
        "443, Permission denied: bind, Windows Server 2025, not reserved"
    })
    void theHintNamesTheCapabilityOnlyWhereItIsMissing(int port, String reason, String osName, String hint) {
        assertThat(OptionInput.listenHint(port, reason, osName)).contains(hint);
    }

    @Test
    void theSystemdUnitGrantsOnlyThatCapability() throws IOException {
        assertThat(Files.readAllLines(Path.of("src/dist/faultline.service")))
                .filteredOn(line -> line.startsWith("AmbientCapabilities"))
                .containsExactly("AmbientCapabilities=CAP_NET_BIND_SERVICE");
    }
}
