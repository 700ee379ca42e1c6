package io.faultline.workbench;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/// A database that can be made unavailable, and that can lose its reply to a commit.
final class FailingDataSource extends DelegatingDataSource {
    volatile boolean down;
    /// The next commit succeeds, but the connection breaks before the reply arrives.
    volatile boolean losesReply;

    final AtomicInteger refusedConnections = new AtomicInteger();

    FailingDataSource(DataSource real) {
        super(real);
    }

    @Override
    public Connection getConnection() throws SQLException {
        if (down) {
            refusedConnections.incrementAndGet();
            throw new SQLException("The database has been closed", "90098", 90098);
        }
        Connection real = super.getConnection();
        return losesReply ? losingReply(real) : real;
    }

    private Connection losingReply(Connection real) {
        return (Connection) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Connection.class}, (_, method, arguments) -> {
                    Object result;
                    try {
                        result = method.invoke(real, arguments);
                    } catch (InvocationTargetException failure) {
                        throw Objects.requireNonNull(failure.getCause());
                    }
                    if (method.getName().equals("commit")) {
                        losesReply = false;
                        throw new SQLException("The connection was lost", "08006");
                    }
                    return result;
                });
    }
}
