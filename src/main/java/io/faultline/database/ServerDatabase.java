package io.faultline.database;

import java.util.Optional;
import javax.sql.DataSource;

/// The connection pool of a running server, which recovers from an outage by itself. Meanwhile it refuses
/// connections at once with [DatabaseUnavailableException].
public interface ServerDatabase extends DataSource, AutoCloseable {
    /// Returns why nothing can be saved at the moment; empty if saving should work.
    Optional<String> problem();

    @Override
    void close();
}
