package io.faultline.coordination;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import javax.sql.DataSource;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import net.javacrumbs.shedlock.support.KeepAliveLockProvider;
import org.springframework.jdbc.core.JdbcTemplate;

/// [JobLocks] by ShedLock, which extends a lock for as long as its job runs.
public final class DatabaseJobLocks implements JobLocks, AutoCloseable {
    /// The shortest time that ShedLock extends.
    private static final Duration EXPIRY = Duration.ofSeconds(30);

    private final ScheduledExecutorService extender = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("job-locks").factory());
    private final LockProvider locks;

    public DatabaseJobLocks(DataSource database, Deployment deployment) {
        var table = new JdbcTemplateLockProvider(JdbcTemplateLockProvider.Configuration.builder()
                .withJdbcTemplate(new JdbcTemplate(database))
                .withLockedByValue(deployment.serverId())
                .usingDbTime()
                .build());
        locks = new KeepAliveLockProvider(table, extender);
    }

    @Override
    public boolean runExclusively(String name, Runnable job) {
        Optional<SimpleLock> lock = locks.lock(new LockConfiguration(Instant.now(), name, EXPIRY, Duration.ZERO));
        if (lock.isEmpty()) {
            return false;
        }
        try {
            job.run();
            return true;
        } finally {
            lock.get().unlock();
        }
    }

    @Override
    public void close() {
        extender.shutdownNow();
    }
}
