package io.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.faultline.database.PostgresSettings;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

class DatabaseOptionTest {
    private static DatabaseOption parse(String... arguments) {
        return CommandLine.populateCommand(new DatabaseOption(), arguments);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--database=postgresql://anna:secret@localhost/lab",
                "--database=postgresql://anna@school:secret@localhost/lab",
                "--database=jdbc:postgresql://localhost/lab?user=anna&password=secret",
                "--database=postgresql://localhost/lab?sslpassword=secret",
                "--database-password=secret"
            })
    void aPasswordOnTheCommandLineIsRefusedWithoutRepeatingIt(String argument) {
        assertThatThrownBy(() -> parse(argument).settings(Map.of()))
                .hasMessageContaining("password on the command line")
                .hasMessageNotContaining("secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql://anna:secret@localhost/lab", "postgresql://anna:se/cret@localhost/lab"})
    void aMisspelledOptionDoesNotRevealThePassword(String url) {
        ParameterException failure = catchThrowableOfType(ParameterException.class, () -> parse("--databse", url));

        assertThat(failure).hasMessageContaining("cret");
        assertThat(DatabaseOption.withoutPassword(failure, "--databse", url)).hasMessageNotContaining("cret");
    }

    @Test
    void theOptionOverridesTheVariableWhichMayContainAPassword() {
        var environment = Map.of(PostgresSettings.URL_VARIABLE, "postgres://anna:secret@localhost/lab");

        assertThat(parse().settings(Map.of())).isEmpty();
        assertThat(parse().settings(environment).orElseThrow().password()).contains("secret");
        assertThat(parse("--database", "postgres://anna@localhost:5433/other?user=a@b")
                        .settings(environment)
                        .orElseThrow())
                .hasToString("postgresql://localhost:5433/other");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2s", "301s", "3500ms"})
    void aLeaseOutsideItsRangeIsRefused(String lease) {
        Run run = CommandLine.populateCommand(new Run(), "--database=postgres://localhost/lab", "--lease", lease);

        assertThatThrownBy(run::call).hasMessageContaining("from 3 seconds to 5 minutes");
    }
}
