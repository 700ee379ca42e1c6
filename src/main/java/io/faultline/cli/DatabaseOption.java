package io.faultline.cli;

import io.faultline.database.PostgresSettings;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// `--database`, which selects PostgreSQL instead of the H2 database in the data folder.
final class DatabaseOption {
    @Option(
            names = "--database",
            paramLabel = "URL",
            description = "PostgreSQL database, such as postgresql://db.example.org/faultline; default: H2 in the "
                    + "data folder")
    private @Nullable String url;

    /// Returns the PostgreSQL database, or nothing for H2.
    Optional<PostgresSettings> settings() {
        return Optional.ofNullable(url).map(given -> PostgresSettings.of(given, System.getenv()));
    }
}
