package io.faultline.course;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.AccountRoom;
import io.faultline.account.Database;
import io.faultline.lab.reader.LabLibrary;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.concurrent.DelegatingSecurityContextRunnable;

/// Two sets of objects on one database, each with its own clock. A test fails if a race that it set up never ran.
final class TwoServers implements AfterEachCallback {
    private final Database database = Database.empty();

    final JdbcClient sql = database.sql();
    final FreezingDataSource firstConnections = new FreezingDataSource(database.source());
    final FreezingDataSource secondConnections = new FreezingDataSource(database.source());
    final CourseRoom first = server(firstConnections);
    final CourseRoom second = server(secondConnections);

    TwoServers() {
        second.accounts.random.setSeed(8);
    }

    private static CourseRoom server(FreezingDataSource connections) {
        return new CourseRoom(LabLibrary.shipped(), new AccountRoom(new Database(connections)));
    }

    /// Freezes the first server before a statement, while the same caller does something on the second one.
    void freezeFirstBefore(String statement, Runnable meanwhile) {
        firstConnections.before(statement, new DelegatingSecurityContextRunnable(meanwhile));
    }

    int count(String rows) {
        return sql.sql("select count(*) from " + rows).query(Integer.class).single();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        first.accounts.actAsNobody();
        assertThat(firstConnections.hasWaitingHook() || secondConnections.hasWaitingHook())
                .as("a statement was never reached")
                .isFalse();
    }
}
