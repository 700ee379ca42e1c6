package io.faultline.course;

import io.faultline.coordination.JobLocks;
import io.faultline.course.access.PeriodicJob;
import io.faultline.course.grades.AutomaticResult;
import io.faultline.course.regrades.RegradeId;
import io.faultline.course.regrades.RegradeJob;
import io.faultline.course.store.RegradeTables;
import io.faultline.course.store.RegradeTables.Replayed;
import io.faultline.lab.Lab;
import io.faultline.workbench.Regrader;
import io.faultline.workbench.library.Labs;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.RegradedHealth;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;

/// Replays the attempts of regrades in the background, and stores the results after every few attempts.
///
/// Each regrade has a lock of its own. Every server keeps trying to take the locks of unfinished regrades, so one
/// that was interrupted continues from its stored results. A server that was frozen past its lock may replay some
/// attempts a second time, but only the first result of an attempt is stored.
final class RegradeRunner implements PeriodicJob {

    private static final Logger LOG = LoggerFactory.getLogger(RegradeRunner.class);
    private static final int AT_ONCE = 50;

    private final RegradeTables tables;
    private final Regrader regrader;
    private final Labs labs;
    private final JobLocks locks;
    private final Executor background;
    private final Set<RegradeId> startedHere = ConcurrentHashMap.newKeySet();

    RegradeRunner(RegradeTables tables, Regrader regrader, Labs labs, JobLocks locks, Executor background) {
        this.tables = tables;
        this.regrader = regrader;
        this.labs = labs;
        this.locks = locks;
        this.background = background;
    }

    /// Runs a regrade unless it is running on this or another server. Returns at once.
    void start(RegradeJob job) {
        if (!startedHere.add(job.id())) {
            return;
        }
        background.execute(() -> {
            try {
                var _ = locks.runExclusively("regrade-" + job.id().value(), () -> run(job));
            } catch (DataAccessException | TransactionException outage) {
                LOG.warn("Regrade {} will continue when the database is available: {}", job.id(), outage.toString());
            } catch (RuntimeException | Error fault) {
                LOG.error("Regrade {} stopped and will be retried", job.id(), fault);
            } finally {
                startedHere.remove(job.id());
            }
        });
    }

    /// Continues the regrades that no server is running.
    @Override
    public void runPeriodically() {
        tables.running().forEach(this::start);
    }

    @Override
    public boolean runsOnEveryServer() {
        return true;
    }

    private void run(RegradeJob job) {
        var lab = labs.lab(job.lab().id(), job.lab().hash());
        try (var workers = Executors.newFixedThreadPool(
                Runtime.getRuntime().availableProcessors(),
                Thread.ofPlatform().daemon().name("regrade-", 1).factory())) {
            for (var pending = next(job); !pending.isEmpty(); pending = next(job)) {
                tables.save(job.id(), judged(workers, pending, lab));
            }
            tables.ready(job.id());
        } catch (InterruptedException goingDown) {
            Thread.currentThread().interrupt();
        }
    }

    /// Nothing once the job has been discarded.
    private List<AttemptId> next(RegradeJob job) {
        boolean wanted = tables.find(job.id()).filter(RegradeJob::isPending).isPresent();
        return wanted ? tables.pending(job.id()).stream().limit(AT_ONCE).toList() : List.of();
    }

    private Map<AttemptId, Replayed> judged(ExecutorService workers, List<AttemptId> attempts, Lab lab)
            throws InterruptedException {
        var tasks = new ArrayList<Callable<Replayed>>();
        var published = tables.publishedHealth(attempts);
        attempts.forEach(attempt -> tasks.add(() -> judged(attempt, lab, Optional.ofNullable(published.get(attempt)))));
        var done = workers.invokeAll(tasks);
        var all = new LinkedHashMap<AttemptId, Replayed>();
        for (int i = 0; i < attempts.size(); i++) {
            try {
                all.put(attempts.get(i), done.get(i).get());
            } catch (ExecutionException fault) {
                if (fault.getCause() instanceof DataAccessException outage) {
                    throw outage; // says nothing about the attempt, which stays pending
                }
                LOG.warn("Attempt {} could not be replayed", attempts.get(i), fault);
                all.put(
                        attempts.get(i),
                        new Replayed.Diverged("The attempt cannot be replayed because of an internal error."));
            }
        }
        return all;
    }

    private Replayed judged(AttemptId attempt, Lab lab, Optional<RegradedHealth> published) {
        return switch (regrader.judge(attempt, lab, published)) {
            case Regrader.Outcome.Judged(var sheet, var played) ->
                new Replayed.Judged(AutomaticResult.of(played, sheet));
            case Regrader.Outcome.Diverged(var _, var why) -> new Replayed.Diverged(why);
        };
    }
}
