package io.faultline.workbench;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.faultline.console.ScriptHost;
import io.faultline.console.ShellError;
import io.faultline.kernel.SimTime;
import io.faultline.workbench.live.CommandHistoryLimit;
import io.faultline.workbench.live.LiveAttempt;
import io.faultline.workbench.live.TypedLine;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.CommandLine;
import io.faultline.workbench.model.JournalLine;
import io.faultline.workbench.model.Notice;
import io.faultline.workbench.model.Outcome;
import io.faultline.workbench.model.Pace;
import io.faultline.workbench.model.Write;
import io.faultline.workbench.replay.Replay;
import io.faultline.workbench.store.AcknowledgedWork;
import io.faultline.workbench.store.AttemptLease;
import io.faultline.workbench.store.DatabaseErrors;
import io.faultline.workbench.store.Journal;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/// A rejected row fails only its own attempt, and an outage loses and repeats nothing.
class JournalFailureTest {
    private final TestBench bench = TestBench.inMemory();
    private final AttemptId id = bench.open(TestBench.TASK);
    private final AttemptId other = bench.open(TestBench.TASK);
    private final Screen screen = new Screen();

    @BeforeEach
    void watch() {
        bench.attempt(id).subscribe(true, screen);
    }

    @AfterEach
    void close() {
        bench.close();
    }

    private CompletableFuture<Outcome> submit(AttemptId attempt, String line) {
        return bench.attempt(attempt).submit(line);
    }

    private List<String> stored(AttemptId attempt) {
        return bench.around.lines().lines(attempt).stream()
                .map(JournalLine::text)
                .toList();
    }

    private static String text(CompletableFuture<Outcome> result) {
        assertThat(result).isCompleted();
        return result.join() instanceof Outcome.Failed(var error)
                ? error.text()
                : ((Outcome.Told) result.join()).text();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', quoteCharacter = '`', textBlock = """
            ('x' * 100000)       ~ characters, and the limit is 40,000
            ('x' * 50000)        ~ characters, and the limit is 40,000
            ('x' + [char]0)      ~ U+0000
            ('x' + [char]0xD800) ~ U+D800
            """)
    void aCommandThatCannotBeStoredIsRefusedBeforeItRuns(String name, String reason) {
        var refused = submit(id, "Checkpoint-VM SQL01 -SnapshotName " + name + "; Stop-VM SQL01");
        var accepted = submit(other, "Stop-VM SQL01 -TurnOff");
        bench.pass(Duration.ofMillis(100));

        assertThat(text(refused)).startsWith("The command was not run.").contains(reason);
        assertThat(screen.last().newCommands()).isEmpty();
        assertThat(stored(id)).isEmpty();
        assertThat(accepted).isCompletedWithValueMatching(Outcome.Accepted.class::isInstance);
        assertThat(stored(other)).containsExactly("Stop-VM -Name SQL01 -TurnOff");
    }

    @Test
    void aLineThatCannotBeStoredIsRefusedAndAnAnswerIsRepaired() {
        assertThat(text(submit(id, "Stop-VM SQL01 # \0"))).contains("not run", "U+0000");
        assertThat(text(submit(id, "x".repeat(40_001)))).contains("not run", "40,001 characters");

        var answered = bench.attempt(id).answer("q", "\0\uD83D" + "a".repeat(19_997) + "\uD83D\uDE00");
        bench.commit();

        assertThat(answered).isCompleted();
        assertThat(stored(id)).containsExactly("q=\uFFFD\uFFFD" + "a".repeat(19_997));
    }

    @Test
    void aRejectedRowFailsOnlyItsOwnAttemptWhichGoesOnFromWhatIsStored() {
        bench.sql.execute("alter table attempt_line add constraint no_dc check (line not like '%DC01%')");
        var before = submit(id, "Stop-VM WEB01");
        var rejected = submit(id, "Stop-VM DC01");
        var after = submit(id, "Stop-VM SQL01");
        var unrelated = submit(other, "Stop-VM WEB01");

        bench.commit();

        assertThat(List.of(before, unrelated))
                .allMatch(result -> result.getNow(TypedLine.STOPPED) instanceof Outcome.Accepted);
        assertThat(List.of(rejected, after)).noneMatch(CompletableFuture::isDone);
        bench.commit();
        assertThat(List.of(text(rejected), text(after))).allMatch(text -> text.startsWith("The database rejected"));
        assertThat(bench.around.journal().isLate()).isFalse();
        assertThat(screen.last().notices()).extracting(Notice::kind).containsExactly(Notice.Kind.RELOADED);
        assertThat(screen.last().newCommands()).extracting(CommandLine::text).containsExactly("Stop-VM -Name WEB01");

        var repeated = submit(id, "Stop-VM SQL01");
        bench.pass(Duration.ofSeconds(2));
        assertThat(repeated).isCompletedWithValueMatching(Outcome.Accepted.class::isInstance);
        assertThat(stored(id)).containsExactly("Stop-VM -Name WEB01", "Stop-VM -Name SQL01");
        assertThat(bench.around
                        .replay()
                        .of(bench.attempt(id).beginning(), bench.around.lines().written(id)))
                .isInstanceOf(Replay.Result.Equal.class);
    }

    @Test
    void theSecondHolderOfAnAttemptFailsAlone() {
        LiveAttempt second = new OpenAttempts(bench.around).find(id).orElseThrow();
        var first = submit(id, "Stop-VM WEB01");
        var duplicate = second.submit("Stop-VM SQL01");
        var unrelated = submit(other, "Stop-VM DC01");

        bench.commit();
        bench.commit();

        assertThat(List.of(first, unrelated))
                .allMatch(result -> result.getNow(TypedLine.STOPPED) instanceof Outcome.Accepted);
        assertThat(text(duplicate)).startsWith("The database rejected");
        assertThat(stored(id)).containsExactly("Stop-VM -Name WEB01");
    }

    @Test
    void aCommitWhoseReplyWasLostIsStoredOnce() {
        var first = submit(id, "Stop-VM WEB01");
        var paused = bench.attempt(id).change(Pace::paused);
        bench.database.losesReply = true;
        bench.commit();
        assertThat(first).isNotDone();
        assertThat(stored(id)).hasSize(1);

        var second = submit(id, "Stop-VM SQL01");
        bench.commit();

        assertThat(List.of(first, second))
                .allMatch(result -> result.getNow(TypedLine.STOPPED) instanceof Outcome.Accepted);
        assertThat(paused).isCompleted();
        assertThat(stored(id)).containsExactly("Stop-VM -Name WEB01", "Stop-VM -Name SQL01");
        assertThat(bench.around.lines().typed(id, 10)).hasSize(2);
    }

    @Test
    void anOutageIsRetriedWithBackoffAndLoggedOnce() {
        ch.qos.logback.classic.Logger logger = (ch.qos.logback.classic.Logger) LoggerFactory.getLogger(Journal.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        logger.setAdditive(false);
        logger.setLevel(Level.INFO);
        try {
            var waiting = submit(id, "Stop-VM WEB01");
            bench.database.down = true;
            IntStream.range(0, 1_000).forEach(_ -> bench.commit());
            assertThat(bench.database.refusedConnections.get()).isBetween(15, 25);

            bench.database.down = false;
            IntStream.rangeClosed(0, Journal.LONGEST_BACKOFF).forEach(_ -> bench.commit());

            assertThat(waiting).isCompletedWithValueMatching(Outcome.Accepted.class::isInstance);
            assertThat(log.list)
                    .filteredOn(event ->
                            event.getThreadName().equals(Thread.currentThread().getName()))
                    .extracting(ILoggingEvent::getLevel)
                    .containsExactly(Level.ERROR, Level.INFO);
        } finally {
            logger.detachAppender(log);
            logger.setAdditive(true);
            logger.setLevel(null);
        }
    }

    @Tag("long")
    @Test
    void aFullQueueKeepsWhatItHasAndSuspendsTheWriterThatAddsMore() {
        List<Journal.Failure> failures = new ArrayList<>();
        var loaded = new AcknowledgedWork(other, bench.around.lines().written(other), Optional.empty());
        Journal.Writer writer = bench.around.journal().writer(new AttemptLease(other, 0), loaded, failures::add);
        String line = "x".repeat(40_000);
        AtomicInteger acknowledged = new AtomicInteger();

        for (int seq = 1; seq <= 500; seq++) {
            Write write = new Write.AddLine(other, JournalLine.of(seq, SimTime.ZERO, JournalLine.Kind.ANSWER, line));
            writer.append(List.of(write), acknowledged::incrementAndGet);
        }
        bench.commit();

        assertThat(failures).containsExactly(Journal.Failure.QUEUE_FULL);
        assertThat(acknowledged.get()).isBetween(400, (int) (Journal.CAPACITY_BYTES / 80_000));
        assertThat(bench.sql.queryForObject("select max(seq) from attempt_line", Integer.class))
                .isEqualTo(acknowledged.get());
    }

    @ParameterizedTest
    @CsvSource({
        "08006,true",
        "40001,true",
        "53100,true",
        "57P01,true",
        "55P03,true",
        "HYT00,true",
        "90098,true",
        "90031,true",
        "22001,false",
        "22021,false",
        "23505,false",
        "42S02,false"
    })
    void onlyOutagesAreRetried(String sqlState, boolean retried) {
        assertThat(DatabaseErrors.isTransient(new IllegalStateException(new SQLException("failed", sqlState))))
                .isEqualTo(retried);
    }

    @Test
    void theCommandHistoryOfAnAttemptHasALimit() {
        CommandHistoryLimit limit = new CommandHistoryLimit(ScriptHost.STANDALONE, List.of());
        limit.added("Stop-VM -Name SQL01");

        assertThat(limit.refusal("x", 1, CommandHistoryLimit.MOST_COMMANDS - 1, 1))
                .isEmpty();
        assertThat(limit.refusal("x", 1, CommandHistoryLimit.MOST_COMMANDS, 1))
                .map(ShellError::reason)
                .contains("CommandHistoryFull");
        assertThat(limit.refusal("x", 1, 1, CommandHistoryLimit.MOST_CHARACTERS))
                .isPresent();
    }
}
