package io.faultline.course;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.coordination.JobLocks;
import io.faultline.coordination.JobScheduler;
import io.faultline.course.access.PeriodicJob;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.StartResult;
import io.faultline.course.regrades.RegradeId;
import io.faultline.course.regrades.RegradeJob;
import io.faultline.course.regrades.RegradePolicy;
import io.faultline.course.regrades.RegradeResult;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Regrades and periodic jobs on two servers. The locks are held in a set; `CoordinationTest` covers the real ones.
@Tag("database")
class SharedRegradeTest {
    @RegisterExtension
    final TwoServers servers = new TwoServers();

    private final CourseRoom first = servers.first.started();
    private final CourseRoom second = servers.second;
    private final Set<String> held = ConcurrentHashMap.newKeySet();
    private final JobLocks locks = (name, job) -> {
        if (!held.add(name)) {
            return false;
        }
        try {
            job.run();
            return true;
        } finally {
            held.remove(name);
        }
    };

    @Test
    void aRunningRegradeIsLeftAloneAndAFrozenServerChangesNothingAfterItsTakeover() {
        RegradeId id = beginRegrade();
        servers.freezeFirstBefore("update regrade_row", () -> {
            runner(second).runPeriodically();
            assertThat(second.get(RegradeQueue.class).length()).isOne();

            held.clear(); // the lock expires
            runner(second).runPeriodically();
            assertThat(second.regrades.publish(id, RegradePolicy.EXACT, "Corrected"))
                    .isInstanceOf(RegradeResult.Done.class);
            servers.sql.sql("update regrade_row set why = 'second server'").update();
        });

        runner(first).runPeriodically();

        assertThat(first.regrades.find(id).state()).isEqualTo(RegradeJob.State.PUBLISHED);
        assertThat(servers.count("regrade_row where why = 'second server'")).isOne();
        assertThat(first.regrades.publish(id, RegradePolicy.EXACT, "Again")).isInstanceOf(RegradeResult.Refused.class);
        assertThat(first.get(RegradeQueue.class).length()).isZero();
    }

    @Test
    void anOutageLeavesAttemptsPendingAndAnotherServerCanDiscardTheRegrade() {
        RegradeId id = beginRegrade();
        RegradeRunner runner = runner(first);
        servers.freezeFirstBefore("from attempt_line", () -> {
            throw new IllegalStateException("The connection was lost.");
        });
        runner.runPeriodically();
        assertThat(second.regrades.find(id).judged()).isZero();

        servers.freezeFirstBefore("update regrade_row", () -> second.regrades.discard(id));
        runner.runPeriodically();

        assertThat(first.regrades.find(id).state()).isEqualTo(RegradeJob.State.DISCARDED);
        assertThat(first.regrades.find(id).diverged()).isZero();
    }

    @Test
    void aJobIsSkippedWhileItsOwnLockIsHeldUnlessItRunsOnEveryServer() {
        record CountingJob(boolean runsOnEveryServer, AtomicInteger runs) implements PeriodicJob {
            @Override
            public void runPeriodically() {
                runs.incrementAndGet();
            }
        }
        var exclusive = new CountingJob(false, new AtomicInteger());
        var everywhere = new CountingJob(true, new AtomicInteger());
        List<PeriodicJob> jobs = List.of(exclusive, everywhere);
        var clock = new CourseClock(jobs, locks, new JobScheduler());

        held.add("Deadlines");
        jobs.forEach(clock::run);
        held.add("CountingJob");
        jobs.forEach(clock::run);

        assertThat(exclusive.runs()).hasValue(1);
        assertThat(everywhere.runs()).hasValue(2);
    }

    private RegradeId beginRegrade() {
        Assignment assignment = first.assign(first.plan());
        first.learner("Zoë");
        first.bench.handIn(((StartResult.At) first.assignments.start(assignment.id())).attempt());
        first.atTheDesk();
        var result = first.regrades.dryRun(assignment.id(), assignment.lab().hash());
        return ((RegradeResult.Begun) result).job().id();
    }

    private RegradeRunner runner(CourseRoom server) {
        return new RegradeRunner(server.regradeTables, server.bench.regrader, server.bench.labs, locks, Runnable::run);
    }
}
