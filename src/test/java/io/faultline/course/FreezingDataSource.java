package io.faultline.course;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/// The connections of one server, which can be held before a chosen statement while another server works.
final class FreezingDataSource extends DelegatingDataSource {
    private record Hook(String statement, Runnable action) {}

    private final AtomicReference<@Nullable Hook> next = new AtomicReference<>();

    FreezingDataSource(DataSource database) {
        super(database);
    }

    /// Holds the next statement that contains the text until the action has finished on another thread.
    void before(String statement, Runnable action) {
        next.set(new Hook(statement, action));
    }

    boolean hasWaitingHook() {
        return next.get() != null;
    }

    @Override
    public Connection getConnection() throws SQLException {
        Connection connection = super.getConnection();
        return (Connection) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Connection.class}, (_, method, arguments) -> {
                    if (method.getName().equals("prepareStatement")) {
                        hold((String) arguments[0]);
                    }
                    try {
                        return method.invoke(connection, arguments);
                    } catch (InvocationTargetException failure) {
                        throw failure.getTargetException();
                    }
                });
    }

    private void hold(String statement) throws SQLException {
        Hook hook = next.get();
        if (hook != null && statement.contains(hook.statement()) && next.compareAndSet(hook, null)) {
            Throwable failure = CompletableFuture.runAsync(hook.action(), Thread::startVirtualThread)
                    .orTimeout(60, TimeUnit.SECONDS)
                    .handle((_, thrown) -> thrown)
                    .join();
            if (failure != null) {
                throw new SQLException("The action before the statement failed.", "08006", failure);
            }
        }
    }
}
