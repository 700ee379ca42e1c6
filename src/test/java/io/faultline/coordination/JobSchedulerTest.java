package io.faultline.coordination;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.scheduling.TaskScheduler;

class JobSchedulerTest {
    private static final Duration OFTEN = Duration.ofMillis(1);

    private final JobScheduler scheduler = new JobScheduler();
    private final CompletableFuture<Boolean> release = new CompletableFuture<>();

    @AfterEach
    void close() {
        release.complete(true);
        scheduler.close();
    }

    @Test
    void blockedJobsDoNotDelayAnotherJob() throws InterruptedException {
        var blocked = new CountDownLatch(20);
        var ticks = new CountDownLatch(3);
        Runnable slow = () -> {
            blocked.countDown();
            release.join();
        };
        scheduler.repeat("Clock", Duration.ZERO, OFTEN, () -> {
            if (blocked.getCount() == 0) {
                ticks.countDown();
            }
        });
        scheduler.start();
        for (int i = 0; i < 10; i++) {
            scheduler.repeat("Backup", Duration.ZERO, OFTEN, slow);
            scheduler.runOnce("Regrade", slow);
        }

        assertThat(ticks.await(30, SECONDS)).isTrue();
    }

    @Test
    void jobsUseTheClassLoaderOfTheApplication() throws Exception {
        Thread current = Thread.currentThread();
        ClassLoader original = current.getContextClassLoader();
        var application = new ClassLoader(original) {};
        var seen = new CompletableFuture<ClassLoader>();
        current.setContextClassLoader(application);
        try (var jobs = new JobScheduler()) {
            current.setContextClassLoader(original);
            jobs.runOnce("Backup", () -> seen.complete(Thread.currentThread().getContextClassLoader()));

            assertThat(seen.get(30, SECONDS)).isSameAs(application);
        } finally {
            current.setContextClassLoader(original);
        }
    }

    @Test
    void aJobRunsAgainAfterAnExceptionAnOutageAndAnError() throws InterruptedException {
        var runs = new AtomicInteger();
        var recovered = new CountDownLatch(1);
        scheduler.repeat("Failing", Duration.ZERO, OFTEN, () -> {
            switch (runs.incrementAndGet()) {
                case 1 -> throw new IllegalStateException("expected");
                case 2 -> throw new DataAccessResourceFailureException("expected");
                case 3 -> throw new StackOverflowError("expected");
                default -> recovered.countDown();
            }
        });
        scheduler.start();

        assertThat(recovered.await(30, SECONDS)).isTrue();
    }

    @Test
    void shutdownWaitsForARunningJobAndThenLeavesItUninterrupted() throws Exception {
        var started = new CountDownLatch(1);
        var interrupted = new CompletableFuture<Boolean>();
        long closing;
        try (var context = newContext()) {
            context.getBean(JobScheduler.class).repeat("Slow", Duration.ZERO, OFTEN, () -> {
                started.countDown();
                release.join();
                interrupted.complete(Thread.currentThread().isInterrupted());
            });
            assertThat(started.await(30, SECONDS)).isTrue();
            closing = System.nanoTime();
        }
        assertThat(Duration.ofNanos(System.nanoTime() - closing)).isGreaterThanOrEqualTo(Duration.ofSeconds(2));
        release.complete(true);

        assertThat(interrupted.get(30, SECONDS)).isFalse();
    }

    @Test
    void aSingleRunIsAcceptedBeforeTheStartAndDroppedAfterTheClose() throws Exception {
        scheduler.runOnce("Early", () -> release.complete(true));
        assertThat(release.get(30, SECONDS)).isTrue();

        var runs = new AtomicInteger();
        scheduler.close();
        scheduler.runOnce("Late", runs::incrementAndGet);
        scheduler.stop();
        assertThat(runs).hasValue(0);
    }

    @Test
    void vaadinFindsNoExecutorToAdopt() {
        try (var context = newContext()) {
            assertThat(context.getBean(JobScheduler.class).isRunning()).isTrue();
            assertThat(context.getBeanNamesForType(Executor.class)).isEmpty();
            assertThat(context.getBeanNamesForType(TaskScheduler.class)).isEmpty();
        }
    }

    private static AnnotationConfigApplicationContext newContext() {
        var context = new AnnotationConfigApplicationContext();
        context.registerBean(DataSource.class, () -> new SimpleDriverDataSource());
        context.register(CoordinationConfiguration.class);
        context.refresh();
        return context;
    }
}
