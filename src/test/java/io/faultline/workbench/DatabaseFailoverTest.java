package io.faultline.workbench;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.lab.Lab;
import io.faultline.testing.DraftLab;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.ConsoleEntry;
import io.faultline.workbench.model.JournalLine;
import io.faultline.workbench.model.Notice;
import io.faultline.workbench.model.Outcome;
import io.faultline.workbench.model.Receipt;
import io.faultline.workbench.model.RetryPoint;
import io.faultline.workbench.model.Task;
import io.faultline.workbench.model.Written;
import io.faultline.workbench.replay.Replay;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// An attempt survives a database that has lost acknowledged commits.
@NullMarked
@Tag("database")
class DatabaseFailoverTest {
    private static final String MOVE = "Move-ClusterVirtualMachineRole -Name SQL01 -Node HV02 -MigrationType Live";

    private final TestBench bench = TestBench.inMemory();
    private final Screen screen = new Screen();
    private final Lab lab;
    private final AttemptId id;

    DatabaseFailoverTest(@TempDir Path folder) {
        lab = DraftLab.in(folder).library().lab(DraftLab.ID);
        bench.labs(_ -> lab);
        id = bench.open(new Task.OfLab(DraftLab.ID));
        restart();
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void theNextCommitWritesLostCommandsAgainWithoutDisturbingTheLearner() {
        run(note(1));
        var standby = new LaggingStandby(bench.sql);
        earnPoints();
        standby.promote();

        run(note(2));

        assertThat(screen.views).allMatch(view -> view.notices().isEmpty());
        assertThat(bench.around.lines().lines(id)).extracting(JournalLine::seq).containsExactly(1L, 2L, 3L);
        assertThat(bench.around.lines().typed(id, 10))
                .extracting(ConsoleEntry::typed)
                .containsExactly(note(1), MOVE, note(2));
        restart();
        assertThat(bench.attempt(id).stretches()).isEmpty();
        submit();
        assertThat(regradedPoints()).isEqualTo(60);
    }

    @Test
    void aLostSubmissionIsWrittenAgainWhenTheServerReconnects() {
        var standby = new LaggingStandby(bench.sql);
        earnPoints();
        Receipt receipt = submit();
        Written journal = bench.around.lines().written(id);
        standby.promote();

        reconnect();

        assertThat(bench.around.lines().written(id)).isEqualTo(journal);
        assertThat(bench.around.attempts().find(id).orElseThrow().handedIn()).contains(receipt);
        assertThat(bench.sql.queryForObject("select sum(points) from attempt_check", Integer.class))
                .isEqualTo(60);
    }

    @Test
    void aTryContinuesOnlyIfTheRetryThatReplacedItIsLost() {
        var standby = new LaggingStandby(bench.sql);
        var retry = new Retries(bench.attempts, bench.around, Givens.NONE, Runnable::run)
                .start(bench.attempt(id).opening(), new RetryPoint.Start());
        reconnect();
        assertThat(retry).isCompleted();
        reconnect();
        assertThat(screen.last().isReplaced()).isTrue();

        standby.promote();
        reconnect();

        run(note(1));
    }

    @ParameterizedTest
    @CsvSource({"1, 2, at the start", "2, 3, after “Set-VM", "4, 5, after “Set-VM"})
    void anAttemptWithAGapIsContinuedSubmittedAndRegraded(int first, int last, String place) {
        workAndLose(first, last);
        assertThat(regradedPoints()).isEqualTo(60);

        restart();

        assertThat(screen.last().notices()).extracting(Notice::kind).containsExactly(Notice.Kind.WORK_LOST);
        assertThat(screen.last().notices().getFirst().text()).contains("lost 2 of your commands", place);
        assertUsable();
    }

    @Test
    void aGapIntoWhichAnEarlierReleaseHasWrittenIsUsableToo() {
        workAndLose(2, 4);
        restart();
        run(note(6));
        // That release counted two lines, and so gave the next one the number 3.
        bench.sql.update("update attempt_stretch set left_line = 2");
        bench.sql.update("update attempt_line set seq = 3 where seq = 6");
        bench.sql.update("update attempt_mark set line_count = line_count - 3"
                + " where mark_no >= (select first_mark from attempt_stretch)");

        restart();

        assertUsable();
    }

    @Test
    void aSubmissionIsConfirmedOnlyOnceItIsStored() {
        bench.database.down = true;
        var receipts = List.of(bench.attempt(id).handIn(), bench.attempt(id).handIn());
        bench.pass(Duration.ofSeconds(1));
        assertThat(receipts).noneMatch(CompletableFuture::isDone);
        assertThat(screen.last().isSavingDelayed()).isTrue();

        bench.database.down = false;
        reconnect();
        assertThat(receipts).allMatch(CompletableFuture::isDone);

        bench.database.down = true;
        reconnect();
        assertThat(bench.around.journal().isLate()).isTrue();
        assertThat(screen.last().isSavingDelayed()).isFalse();
    }

    private void workAndLose(int first, int last) {
        run(note(1));
        earnPoints();
        IntStream.rangeClosed(3, 5).forEach(number -> run(note(number)));
        bench.sql.update("delete from attempt_line where seq between ? and ?", first, last);
    }

    private void assertUsable() {
        run(note(7));
        Written journal = bench.around.lines().written(id);
        assertThat(bench.around.replay().of(bench.attempt(id).beginning(), journal))
                .isInstanceOf(Replay.Result.Equal.class);
        restart();
        submit();
        assertThat(regradedPoints()).isEqualTo(60);
    }

    private static String note(int number) {
        return "Set-VM -Name WEB01 -Notes n" + number;
    }

    private void run(String command) {
        var outcome = bench.attempt(id).submit(command);
        bench.pass(Duration.ofSeconds(2));
        assertThat(outcome).isCompletedWithValueMatching(result -> result.all().getFirst() instanceof Outcome.Accepted);
    }

    private void earnPoints() {
        run(MOVE);
        bench.pass(Duration.ofMinutes(2));
    }

    private Receipt submit() {
        var receipt = bench.attempt(id).handIn();
        bench.commit();
        assertThat(receipt).isCompleted();
        return receipt.join();
    }

    private int regradedPoints() {
        var judged = (Regrader.Outcome.Judged) new Regrader(bench.around).judge(id, lab);
        return judged.sheet().score().earned();
    }

    private void restart() {
        bench.restart();
        bench.attempt(id).subscribe(true, screen);
    }

    private void reconnect() {
        new LeaseKeeper(bench.attempts, bench.around.leases()).catchUp();
        bench.pass(Duration.ofSeconds(1));
    }
}
