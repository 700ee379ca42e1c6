package io.faultline.database;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.faultline.coordination.Deployment;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import org.springframework.jdbc.datasource.AbstractDataSource;

/// The connection pool of a server on PostgreSQL.
public final class PostgresDatabase extends AbstractDataSource implements ServerDatabase {
    private final HikariDataSource pool;

    private PostgresDatabase(HikariDataSource pool) {
        this.pool = pool;
    }

    /// Connects to the database and migrates it.
    public static PostgresDatabase open(PostgresSettings settings, Deployment deployment) {
        var config = new HikariConfig();
        config.setJdbcUrl(settings.url());
        config.setDataSourceProperties(settings.properties());
        config.addDataSourceProperty("ApplicationName", "faultline " + deployment.serverId());
        var database = new PostgresDatabase(new HikariDataSource(config));
        DataFolder.migrate(database);
        return database;
    }

    @Override
    public Optional<String> problem() {
        return Optional.empty();
    }

    @Override
    public Connection getConnection() throws SQLException {
        return pool.getConnection();
    }

    @Override
    public Connection getConnection(String user, String password) throws SQLException {
        return getConnection();
    }

    @Override
    public void close() {
        pool.close();
    }
}
