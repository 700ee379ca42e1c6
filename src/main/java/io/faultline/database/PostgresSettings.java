package io.faultline.database;

import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/// Where a PostgreSQL database is and how to sign in to it.
///
/// @param url a JDBC URL without credentials
public record PostgresSettings(String url, Optional<String> user, Optional<String> password) {
    /// Takes the credentials from `FAULTLINE_DATABASE_USER` and `FAULTLINE_DATABASE_PASSWORD`.
    public static PostgresSettings of(String url, Map<String, String> environment) {
        return new PostgresSettings(
                url,
                Optional.ofNullable(environment.get("FAULTLINE_DATABASE_USER")),
                Optional.ofNullable(environment.get("FAULTLINE_DATABASE_PASSWORD")));
    }

    /// Returns the credentials as properties of the JDBC driver.
    public Properties properties() {
        var properties = new Properties();
        user.ifPresent(name -> properties.setProperty("user", name));
        password.ifPresent(secret -> properties.setProperty("password", secret));
        return properties;
    }

    /// Returns the URL without its parameters, for messages.
    @Override
    public String toString() {
        return url.replaceFirst("\\?.*", "");
    }
}
