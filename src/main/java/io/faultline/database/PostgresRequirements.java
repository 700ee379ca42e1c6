package io.faultline.database;

import io.faultline.source.ProblemException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The properties of a PostgreSQL database that decide whether Faultline can use it.
///
/// @param schema null if the search path names no schema that the user may use
/// @param firstTable a table or view in the schema that belongs to no extension; null if there is none
/// @param managed whether the schema has a migration history
record PostgresRequirements(
        int majorVersion,
        String encoding,
        boolean readOnly,
        boolean fsync,
        String user,
        @Nullable String schema,
        boolean mayCreate,
        @Nullable String firstTable,
        boolean managed) {
    private static final Logger LOG = LoggerFactory.getLogger(PostgresRequirements.class);
    private static final int OLDEST_VERSION = 14;

    static PostgresRequirements read(JdbcClient sql) {
        return sql.sql("""
                        with own as (
                            select c.relname from pg_class c join pg_namespace n on n.oid = c.relnamespace
                            where n.nspname = current_schema() and c.relkind in ('r', 'p', 'v', 'm', 'f')
                                and not exists (select from pg_depend where objid = c.oid and deptype = 'e'))
                        select current_setting('server_version_num')::int / 10000 as major_version,
                            current_setting('server_encoding') as encoding,
                            current_setting('transaction_read_only')::boolean as read_only,
                            current_setting('fsync')::boolean as fsync,
                            current_user::text as user, current_schema()::text as schema,
                            coalesce(has_schema_privilege(current_schema(), 'CREATE'), false) as may_create,
                            (select min(relname::text) from own) as first_table,
                            exists (select from own where relname = 'flyway_schema_history') as managed""")
                .query((row, _) -> new PostgresRequirements(
                        row.getInt("major_version"),
                        row.getString("encoding"),
                        row.getBoolean("read_only"),
                        row.getBoolean("fsync"),
                        row.getString("user"),
                        row.getString("schema"),
                        row.getBoolean("may_create"),
                        row.getString("first_table"),
                        row.getBoolean("managed")))
                .single();
    }

    /// @throws ProblemException if Faultline cannot use the database
    void verify(PostgresSettings settings) {
        if (majorVersion < OLDEST_VERSION) {
            throw refusal(
                    settings,
                    "PostgreSQL " + majorVersion + " is not supported.",
                    "Use PostgreSQL " + OLDEST_VERSION + " or newer.");
        } else if (!encoding.equals("UTF8")) {
            throw refusal(
                    settings,
                    "The database has the encoding " + encoding + ", but Faultline needs UTF8.",
                    "Create one with CREATE DATABASE name OWNER user ENCODING 'UTF8' TEMPLATE template0.");
        } else if (readOnly) {
            throw ProblemException.of(PostgresErrors.readOnly(settings));
        } else if (schema == null) {
            throw refusal(
                    settings,
                    "The schema does not exist, or the user '" + user + "' may not use it.",
                    "Check currentSchema in the URL, or run CREATE SCHEMA name AUTHORIZATION \"" + user + "\".");
        } else if (!managed && firstTable != null) {
            throw refusal(
                    settings,
                    "The schema '" + schema + "' has tables of another application, such as '" + firstTable + "'.",
                    "Use an empty database, or name an empty schema with ?currentSchema=NAME.");
        }
    }

    /// @throws ProblemException if the user cannot run migrations
    void verifyCreatePrivilege(PostgresSettings settings) {
        if (!mayCreate) {
            throw refusal(
                    settings,
                    "The user '" + user + "' may not create tables in the schema '" + schema + "'.",
                    "Make the user the owner of the database, or run GRANT CREATE ON SCHEMA \"" + schema + "\" TO \""
                            + user + "\".");
        }
    }

    void warnAboutDurability() {
        if (!fsync) {
            LOG.warn("PostgreSQL runs with fsync=off. A power failure can lose acknowledged work and corrupt the "
                    + "database. Set fsync=on in postgresql.conf.");
        }
    }

    private static ProblemException refusal(PostgresSettings settings, String message, String advice) {
        return ProblemException.of(PostgresErrors.at(settings, message, advice));
    }
}
