package io.faultline.database;

import io.faultline.source.ProblemException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.MigrationInfoService;
import org.flywaydb.core.api.MigrationState;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.AbstractDataSource;

/// Lets only servers with the same schema and [ServerVersion] use a database at the same time.
///
/// Every running server holds the advisory lock [#VERSION_LOCK] in shared mode, on its monitor's connection.
/// Changing the schema or the stored version, and restoring a backup, need it exclusively.
final class VersionGuard {
    static final long VERSION_LOCK = 20_260_001;

    /// Held while a server starts, so that it cannot mistake another starting server for a running one.
    private static final long START_LOCK = 20_260_002;

    /// How long a server waits for another one to start, which may include migrations.
    private static final Duration START_TIMEOUT = Duration.ofMinutes(10);

    private final PostgresSettings settings;
    private final PostgresSessions sessions;
    private final ServerVersion version;
    private final DataFolder data;
    private int schemaVersion;

    VersionGuard(PostgresSettings settings, PostgresSessions sessions, ServerVersion version, DataFolder data) {
        this.data = data;
        this.settings = settings;
        this.sessions = sessions;
        this.version = version;
    }

    /// Takes the shared lock for a starting server, and upgrades the database if necessary.
    ///
    /// @throws ProblemException if this server must not use the database; the caller then closes the connection
    void admit(Connection monitor) throws SQLException {
        JdbcClient sql = PostgresSessions.sql(monitor);
        PostgresRequirements.read(sql).verify(settings);
        PostgresSessions.setTimeout(monitor, START_TIMEOUT.plusMinutes(1));
        set(sql, "statement_timeout", Duration.ZERO);
        set(sql, "lock_timeout", START_TIMEOUT);
        set(sql, "idle_session_timeout", START_TIMEOUT.dividedBy(2));
        call(sql, "pg_advisory_lock", START_LOCK);
        if (!tryLock(sql, "pg_try_advisory_lock_shared")) {
            throw refusal("The database is being restored or moved.", "Start the server when that has finished.");
        }
        var database = PostgresRequirements.read(sql);
        Flyway flyway = flyway();
        List<String> differences =
                new ArrayList<>(schemaDifference(flyway).stream().toList());
        boolean migrates = !differences.isEmpty();
        if (migrates) {
            database.verifyCreatePrivilege(settings);
        }
        if (!database.managed()) {
            DatabaseCheck.requireFirstStart(data, settings);
        }
        differences.addAll(versionDifferences(sql, true));
        if (!differences.isEmpty()) {
            upgrade(sql, migrates ? () -> backUpAndMigrate(sql, flyway) : () -> {}, differences);
        }
        schemaVersion = readSchemaVersion(sql);
        MoveMarker.write(data, DatabaseIdentity.of(sql));
        expireWhenSilent(sql);
        call(sql, "pg_advisory_unlock", START_LOCK);
        PostgresSessions.setTimeout(monitor, sessions.responseTime());
        database.warnAboutDurability();
    }

    private void backUpAndMigrate(JdbcClient sql, Flyway flyway) {
        int stored = readSchemaVersion(sql);
        // Without accounts, a first start was interrupted.
        if (stored > 0
                && sql.sql("select exists (select 1 from person)")
                        .query(Boolean.class)
                        .single()) {
            PostgresMaintenance.backUpBeforeUpgrade(settings, data, stored);
        }
        flyway.migrate();
    }

    /// Takes the shared lock again after an outage.
    ///
    /// @return false if the database is being restored or upgraded
    boolean relock(JdbcClient sql) {
        expireWhenSilent(sql);
        return tryLock(sql, "pg_try_advisory_lock_shared");
    }

    /// Returns what has changed in the database since this server started. The caller holds the lock.
    List<String> changes(JdbcClient sql) {
        int stored = readSchemaVersion(sql);
        return stored == schemaVersion
                ? versionDifferences(sql, false)
                : List.of(ServerVersion.difference("the schema version", schemaVersion, stored));
    }

    private Optional<String> schemaDifference(Flyway flyway) {
        if (!flyway.validateWithResult().validationSuccessful) {
            throw refusal(
                    "The schema has tables of another application, or its migration history was changed.",
                    "Use an empty database, or name an empty schema with ?currentSchema=NAME.");
        }
        MigrationInfoService migrations = flyway.info();
        int stored = highest(migrations.applied());
        int own = highest(Arrays.stream(migrations.all())
                .filter(migration -> migration.getState() != MigrationState.FUTURE_SUCCESS)
                .toArray(MigrationInfo[]::new));
        if (stored > own) {
            throw refusal(
                    "A newer version of Faultline has upgraded the schema to version " + stored
                            + ", but this server has version " + own + ".",
                    "Run the newer version, or restore a backup from before the upgrade into an empty database.");
        }
        return migrations.pending().length == 0
                ? Optional.empty()
                : Optional.of(ServerVersion.difference("the schema version", own, stored));
    }

    private static int highest(MigrationInfo[] migrations) {
        return Arrays.stream(migrations)
                .filter(migration -> migration.getVersion() != null)
                .mapToInt(migration -> migration.getVersion().getMajor().intValue())
                .max()
                .orElse(0);
    }

    /// A restore leaves no stored version, and the first server to connect afterwards stores its own.
    private List<String> versionDifferences(JdbcClient sql, boolean starting) {
        if (!exists(sql, "server_version")) {
            return List.of();
        }
        store(sql);
        ServerVersion stored = sql.sql("select model_version, labs_hash, rules_hash from server_version")
                .query((row, _) -> new ServerVersion(row.getInt(1), row.getString(2), row.getString(3)))
                .single();
        if (starting && stored.model() > version.model()) {
            throw refusal(
                    "The database is used with model version " + stored.model() + ", but this server has the older "
                            + "version " + version.model() + ".",
                    "Run the newer version, or restore a backup from before the upgrade into an empty database.");
        }
        return version.differencesFrom(stored);
    }

    private void upgrade(JdbcClient sql, Runnable migration, List<String> differences) {
        if (!tryLock(sql, "pg_try_advisory_lock")) {
            throw refusal(
                    "Other servers are using the database, and this one differs in " + String.join(" and ", differences)
                            + ".",
                    "Start it with their version of Faultline and their --labs, --rules and --policy, or stop them all first. "
                            + "A running backup also counts, and so does a crashed server for up to three leases.");
        }
        sessions.endOtherServers(sql);
        set(sql, "idle_session_timeout", Duration.ZERO);
        migration.run();
        sql.sql("delete from server_version").update();
        store(sql);
        call(sql, "pg_advisory_unlock", VERSION_LOCK);
    }

    private void store(JdbcClient sql) {
        sql.sql("""
                        insert into server_version (id, model_version, labs_hash, rules_hash) values (1, ?, ?, ?)
                        on conflict do nothing""").params(version.model(), version.labs(), version.rules()).update();
    }

    private static int readSchemaVersion(JdbcClient sql) {
        return exists(sql, "flyway_schema_history")
                ? sql.sql("select coalesce(max(version::int), 0) from flyway_schema_history")
                        .query(Integer.class)
                        .single()
                : 0;
    }

    private static boolean exists(JdbcClient sql, String table) {
        return sql.sql("select to_regclass(?) is not null")
                .param(table)
                .query(Boolean.class)
                .single();
    }

    private Flyway flyway() {
        var withoutTimeout = new AbstractDataSource() {
            @Override
            public Connection getConnection() throws SQLException {
                return sessions.open("faultline-migration", Duration.ZERO);
            }

            @Override
            public Connection getConnection(String user, String password) throws SQLException {
                return getConnection();
            }
        };
        return Flyway.configure()
                .dataSource(withoutTimeout)
                .ignoreMigrationPatterns("*:pending", "*:future")
                .load();
    }

    private void expireWhenSilent(JdbcClient sql) {
        set(sql, "idle_session_timeout", sessions.lockExpiry());
    }

    private static void set(JdbcClient sql, String timeout, Duration value) {
        sql.sql("select set_config(?, ?, false)")
                .params(timeout, Long.toString(value.toMillis()))
                .query(_ -> {});
    }

    private static void call(JdbcClient sql, String function, long lock) {
        sql.sql("select " + function + "(?)").param(lock).query(_ -> {});
    }

    private static boolean tryLock(JdbcClient sql, String function) {
        return sql.sql("select " + function + "(?)")
                .param(VERSION_LOCK)
                .query(Boolean.class)
                .single();
    }

    private ProblemException refusal(String message, String advice) {
        return ProblemException.of(PostgresErrors.at(settings, message, advice));
    }
}
