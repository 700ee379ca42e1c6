package io.faultline.lti;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// The table `lti_platform`.
@Component
final class PlatformRepository {

    private final JdbcClient sql;

    PlatformRepository(JdbcClient sql) {
        this.sql = sql;
    }

    List<Platform> findAll() {
        return sql.sql("select * from lti_platform order by id")
                .query(PlatformRepository::platform)
                .list();
    }

    Optional<Platform> find(long id) {
        return sql.sql("select * from lti_platform where id = ?")
                .param(id)
                .query(PlatformRepository::platform)
                .optional();
    }

    /// Returns a platform that may be used now.
    ///
    /// @throws LtiException if it has been removed or disabled
    Platform requireEnabled(long id) {
        return find(id).filter(Platform::enabled)
                .orElseThrow(() -> new LtiException(
                        "This learning platform is disabled or removed in Faultline. Contact the administrator."));
    }

    void insert(PlatformSettings settings) {
        sql.sql("""
                insert into lti_platform (name, issuer, client_id, deployment_ids, authorization_url, token_url,
                    key_set_url, other_origins, token_audience, enabled)
                values (?, ?, ?, ?, ?, ?, ?, ?, ?, true)""").params(columns(settings)).update();
    }

    void update(long id, PlatformSettings settings) {
        sql.sql("""
                update lti_platform set name = ?, issuer = ?, client_id = ?, deployment_ids = ?, authorization_url = ?,
                    token_url = ?, key_set_url = ?, other_origins = ?, token_audience = ?
                where id = ?""").params(columns(settings)).param(id).update();
    }

    void setEnabled(long id, boolean enabled) {
        sql.sql("update lti_platform set enabled = ? where id = ?")
                .params(enabled, id)
                .update();
    }

    /// Sets the time before which no server sends grades to a platform.
    void setRetryAfter(long id, Instant time) {
        sql.sql("update lti_platform set retry_after = ? where id = ?")
                .params(time.truncatedTo(ChronoUnit.MILLIS).atOffset(ZoneOffset.UTC), id)
                .update();
    }

    boolean isThrottled(long id, Instant now) {
        return sql.sql("select 1 from lti_platform where id = ? and retry_after > ?")
                .params(id, now.atOffset(ZoneOffset.UTC))
                .query(Integer.class)
                .optional()
                .isPresent();
    }

    int countLinkedClasses(long id) {
        return sql.sql("select count(*) from lti_course where platform_id = ?")
                .param(id)
                .query(Integer.class)
                .single();
    }

    /// Locks a platform until the transaction ends, during which nobody else can link a class to it.
    Optional<Platform> lock(long id) {
        return sql.sql("select * from lti_platform where id = ? for update")
                .param(id)
                .query(PlatformRepository::platform)
                .optional();
    }

    void delete(long id) {
        sql.sql("delete from lti_platform where id = ?").param(id).update();
    }

    private static List<String> columns(PlatformSettings settings) {
        return List.of(
                settings.name(),
                settings.issuer(),
                settings.clientId(),
                String.join(" ", settings.deploymentIds()),
                settings.authorizationUrl(),
                settings.tokenUrl(),
                settings.keySetUrl(),
                String.join(" ", settings.otherOrigins()),
                settings.tokenAudience());
    }

    private static Platform platform(ResultSet row, int number) throws SQLException {
        var settings = new PlatformSettings(
                row.getString("name"),
                row.getString("issuer"),
                row.getString("client_id"),
                PlatformSettings.split(row.getString("deployment_ids")),
                row.getString("authorization_url"),
                row.getString("token_url"),
                row.getString("key_set_url"),
                PlatformSettings.split(row.getString("other_origins")),
                row.getString("token_audience"));
        return new Platform(row.getLong("id"), settings, row.getBoolean("enabled"));
    }
}
