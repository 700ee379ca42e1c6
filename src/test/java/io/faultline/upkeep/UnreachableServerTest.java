package io.faultline.upkeep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.database.DataFolder;
import io.faultline.source.ProblemException;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnreachableServerTest {
    @Test
    void aServerWithoutASocketMustBeStoppedFirst(@TempDir Path folder) throws IOException, SQLException {
        var data = new DataFolder(folder);
        try (var _ = DriverManager.getConnection(data.url(), "sa", "")) {
            assertThatThrownBy(() -> Upkeep.of(data))
                    .isInstanceOf(ProblemException.class)
                    .hasMessageContaining("Stop the server first");
        }

        assertThat(Upkeep.of(data)).isInstanceOf(ClosedData.class);
    }
}
