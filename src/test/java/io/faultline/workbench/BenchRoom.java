package io.faultline.workbench;

import io.faultline.account.AccountRoom;
import io.faultline.account.access.Oversight;
import io.faultline.coordination.gate.WorkGate;
import io.faultline.course.exams.ExamPolicy;
import io.faultline.lab.Lab;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.simulation.FabricSimulation;
import io.faultline.workbench.library.LabRevisions;
import io.faultline.workbench.library.Labs;
import io.faultline.workbench.library.PublishedLabs;
import io.faultline.workbench.live.Overload;
import io.faultline.workbench.live.ScriptMemoryPool;
import io.faultline.workbench.live.ScriptScheduler;
import io.faultline.workbench.live.Surroundings;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Receipt;
import io.faultline.workbench.model.Wall;
import io.faultline.workbench.replay.Replay;
import io.faultline.workbench.replay.Tasks;
import io.faultline.workbench.store.AttemptLeases;
import io.faultline.workbench.store.AttemptTables;
import io.faultline.workbench.store.Journal;
import io.faultline.workbench.store.JournalTables;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.health.contributor.Status;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionTemplate;

/// This room wired by hand on the database of another, for tests of the rooms above: letters are read at
/// once, the clock of an attempt goes from event to event when told to, and commits are made when told to.
public final class BenchRoom {
    private static final int MOST_STEPS = 60;

    private final Surroundings around;
    private final OpenAttempts attempts;
    private final JdbcTransactionManager transactionManager;
    private long nanos = 1_000_000_000L;
    public final Labs labs;
    public final Standings standings;
    public final Regrader regrader;
    public final AttemptEviction eviction;
    public final Collector collector;
    public final Workbench workbench;
    public final Drafts drafts;
    public final SavedEnvironments environments;

    public BenchRoom(AccountRoom accounts, Oversight oversight, LabLibrary library) {
        this(accounts, oversight, library, Givens.NONE);
    }

    public BenchRoom(AccountRoom accounts, Oversight oversight, LabLibrary library, Givens givens) {
        JdbcTemplate sql = accounts.database.batches();
        JournalTables lines = new JournalTables(sql);
        transactionManager = new JdbcTransactionManager(accounts.database.source());
        TransactionTemplate transactions = new TransactionTemplate(transactionManager);
        labs = new Labs(
                library,
                new LabRevisions(accounts.database.sql()),
                accounts.wiring().get(PublishedLabs.class),
                accounts.clock);
        around = new Surroundings(
                new Wall(accounts.clock, () -> nanos),
                Runnable::run,
                new Journal(lines, transactions, AttemptLeases.SINGLE_SERVER),
                lines,
                new AttemptTables(accounts.database.sql()),
                new Tasks(labs),
                new Replay(FabricSimulation::from),
                new Overload(),
                new ScriptScheduler(Runnable::run, 1),
                ScriptMemoryPool.forHeap());
        attempts = new OpenAttempts(around, accounts.wiring().get(ExamPolicy.class));
        standings = new Standings(accounts.database.sql(), attempts);
        regrader = new Regrader(around);
        eviction = new AttemptEviction(attempts);
        collector = new Collector(attempts);
        workbench = new Workbench(
                attempts,
                around,
                accounts.current,
                oversight,
                givens,
                accounts.accounts,
                accounts.wiring().get(WorkGate.class));
        environments = new SavedEnvironments(
                accounts.database.sql(), transactions, accounts.current, workbench, accounts.clock);
        drafts = new Drafts(accounts.database.sql(), accounts.current, attempts, around);
    }

    /// As when the server goes down: every attempt leaves its last mark and its last view.
    public void rest() {
        var resting = attempts.rest();
        commit();
        resting.join();
    }

    /// A revision is offered from now on.
    public void offer(Lab lab) {
        labs.offer(lab);
    }

    /// The caller gives these lines, and lets happen what comes of each before the next.
    public void play(AttemptId id, List<String> lines) {
        Attempt attempt = workbench.enter(id);
        for (String line : lines) {
            attempt.submit(line);
            for (int i = 0; i < MOST_STEPS; i++) {
                nanos += 50_000_000L;
                attempt.step();
            }
        }
        commit();
    }

    /// The caller reads a hint.
    public void hint(AttemptId id, String step, int number) {
        workbench.enter(id).hint(step, number);
        commit();
    }

    public void answer(AttemptId id, String check, String text) {
        workbench.enter(id).answer(check, text);
        commit();
    }

    /// By the caller.
    public Receipt handIn(AttemptId id) {
        var receipt = workbench.enter(id).handIn();
        commit();
        return receipt.join();
    }

    /// Lets the simulation of the attempts that are watched run for a second of wall time.
    public void tick() {
        nanos += 1_000_000_000L;
        attempts.tick(nanos);
        commit();
    }

    /// Commits, and runs `meanwhile` when that commit has hung for the given time.
    public void commitAfterHanging(Duration time, Runnable meanwhile) {
        transactionManager.addListener(new TransactionExecutionListener() {
            @Override
            public void beforeBegin(TransactionExecution transaction) {
                transactionManager.setTransactionExecutionListeners(new ArrayList<>());
                attempts.tick(nanos);
                nanos += time.toNanos();
                attempts.tick(nanos);
                meanwhile.run();
            }
        });
        commit();
    }

    public boolean isReady() {
        var health =
                new WorkbenchConfiguration().journalHealthIndicator(attempts).health();
        return health != null && health.getStatus().equals(Status.UP);
    }

    public void commit() {
        around.journal().commit();
    }
}
