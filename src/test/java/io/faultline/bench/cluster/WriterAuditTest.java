package io.faultline.bench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.testing.PostgresServer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@Tag("long")
class WriterAuditTest {
    @Test
    void aCommitAfterTheTakeoverIsFoundAlthoughTheWriteCameBeforeIt() throws SQLException {
        String url = PostgresServer.shared().newDatabase();
        JdbcClient database = JdbcClient.create(new DriverManagerDataSource(url));
        database.sql("""
                        create table attempt_line (attempt_id bigint);
                        create table attempt_mark (attempt_id bigint);
                        create table attempt_lease (attempt_id bigint, server_id text, token bigint);
                        insert into attempt_lease values (1, 'A', 1)""").update();
        WriterAudit.install(database);

        try (Connection server = DriverManager.getConnection(url + "&ApplicationName=faultline+A");
                Statement statement = server.createStatement()) {
            statement.execute("insert into attempt_mark values (1)");
            server.setAutoCommit(false);
            statement.execute("insert into attempt_line values (1)");
            database.sql("update attempt_lease set server_id = 'B', token = 2").update();
            server.commit();
        }

        assertThat(WriterAudit.read(database)).hasSize(4);
        assertThat(WriterAudit.violations(WriterAudit.read(database)))
                .singleElement()
                .asString()
                .contains("did not hold the lease", "attempt_line at_commit");
    }
}
