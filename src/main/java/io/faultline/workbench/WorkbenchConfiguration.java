package io.faultline.workbench;

import io.faultline.coordination.ChangeFeed;
import io.faultline.coordination.Deployment;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.simulation.FabricSimulation;
import io.faultline.workbench.library.Advisors;
import io.faultline.workbench.library.FixedContent;
import io.faultline.workbench.library.LabProofs;
import io.faultline.workbench.library.LabRevisions;
import io.faultline.workbench.library.LabWatch;
import io.faultline.workbench.library.Labs;
import io.faultline.workbench.library.PublishedLabs;
import io.faultline.workbench.live.Overload;
import io.faultline.workbench.live.ScriptMemoryPool;
import io.faultline.workbench.live.ScriptScheduler;
import io.faultline.workbench.live.Surroundings;
import io.faultline.workbench.load.AttemptWorkers;
import io.faultline.workbench.model.Wall;
import io.faultline.workbench.replay.Replay;
import io.faultline.workbench.replay.Tasks;
import io.faultline.workbench.store.AttemptLeases;
import io.faultline.workbench.store.AttemptTables;
import io.faultline.workbench.store.Journal;
import io.faultline.workbench.store.JournalTables;
import io.faultline.workbench.store.PostgresAttemptLeases;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Wires this room.
@Configuration(proxyBeanMethods = false)
class WorkbenchConfiguration {

    @Bean
    Labs labs(
            JdbcClient sql,
            PublishedLabs published,
            InstantSource clock,
            Optional<FixedContent> fixed,
            @Value("${faultline.labs:}") String folder) {
        if (fixed.isPresent()) {
            return new Labs(fixed.get(), new LabRevisions(sql), published, clock);
        }
        LabLibrary library = folder.isBlank() ? LabLibrary.shipped() : LabLibrary.in(Path.of(folder));
        return new Labs(library, new LabRevisions(sql), published, clock);
    }

    @Bean
    LabProofs labProofs(Labs labs, InstantSource clock) {
        var worker = Executors.newSingleThreadExecutor(Thread.ofPlatform()
                .daemon()
                .name("lab-proof")
                .priority(Thread.MIN_PRIORITY)
                .factory());
        return new LabProofs(labs, worker, clock);
    }

    /// The rules that come with the program are being compiled since the process began; the first request finds
    /// them ready.
    @Bean
    Advisors advisors(InstantSource clock, Optional<FixedContent> fixed, @Value("${faultline.rules:}") String folder) {
        var worker = Executors.newSingleThreadExecutor(Thread.ofPlatform()
                .daemon()
                .name("rule-proof")
                .priority(Thread.MIN_PRIORITY)
                .factory());
        return new Advisors(folder.isBlank() ? Optional.empty() : Optional.of(Path.of(folder)), fixed, worker, clock);
    }

    @Bean
    Standings standings(JdbcClient sql, OpenAttempts attempts) {
        return new Standings(sql, attempts);
    }

    @Bean
    Regrader regrader(Surroundings benchSurroundings) {
        return new Regrader(benchSurroundings);
    }

    /// Not a bean of a type of Java's own: Spring Boot would take it for the executor of the whole application.
    record Workers(ExecutorService pool) {}

    @Bean
    Workers attemptWorkers() {
        int threads = Math.max(2, Runtime.getRuntime().availableProcessors());
        return new Workers(AttemptWorkers.newPool(threads, System::nanoTime));
    }

    @Bean
    Surroundings benchSurroundings(
            InstantSource clock,
            Workers attemptWorkers,
            JdbcTemplate batches,
            PlatformTransactionManager transactions,
            Labs labs,
            Deployment deployment,
            ChangeFeed changes) {
        JournalTables lines = new JournalTables(batches);
        AttemptLeases leases = deployment.shared()
                ? new PostgresAttemptLeases(JdbcClient.create(batches), deployment, changes)
                : AttemptLeases.SINGLE_SERVER;
        return new Surroundings(
                new Wall(clock, System::nanoTime),
                attemptWorkers.pool(),
                new Journal(lines, new TransactionTemplate(transactions), leases),
                lines,
                new AttemptTables(JdbcClient.create(batches)),
                new Tasks(labs),
                new Replay(FabricSimulation::from),
                new Overload(),
                new ScriptScheduler(
                        attemptWorkers.pool(), Math.max(1, Runtime.getRuntime().availableProcessors() / 2)),
                ScriptMemoryPool.forHeap());
    }

    @Bean
    OpenAttempts openAttempts(Surroundings benchSurroundings, AttemptPolicy policy) {
        return new OpenAttempts(benchSurroundings, policy);
    }

    /// Part of readiness under the name `journal`.
    @Bean
    HealthIndicator journalHealthIndicator(OpenAttempts attempts) {
        return () -> (attempts.isCommitHanging() ? Health.down() : Health.up()).build();
    }

    @Bean
    Collector collector(OpenAttempts attempts) {
        return new Collector(attempts);
    }

    @Bean
    WorkbenchClock workbenchClock(
            OpenAttempts attempts,
            Surroundings benchSurroundings,
            Workers attemptWorkers,
            Labs labs,
            LabProofs proofs,
            Advisors advisors,
            Deployment deployment,
            @Value("${faultline.labs:}") String folder) {
        Runnable labWatch = folder.isBlank() ? () -> {} : new LabWatch(Path.of(folder), labs, proofs)::look;
        Runnable watch = () -> {
            labWatch.run();
            advisors.look();
        };
        return new WorkbenchClock(attempts, benchSurroundings, attemptWorkers.pool(), watch, deployment);
    }
}
