package io.faultline.workbench.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.OperatorCommand;
import io.faultline.fabric.command.OperatorCommand.MoveVirtualMachineRole;
import io.faultline.fabric.command.OperatorCommand.ResumeNode;
import io.faultline.grading.Sheet;
import io.faultline.grading.Verdict;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Lab;
import io.faultline.lab.reader.LabFolder;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.simulation.PlantedModel;
import io.faultline.testing.DraftLab;
import io.faultline.workbench.Regrader;
import io.faultline.workbench.Screen;
import io.faultline.workbench.TestBench;
import io.faultline.workbench.library.LabFinder;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.Stretch;
import io.faultline.workbench.model.Task;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The simulator gets better, and what was begun with an older one goes on: at its virtual second, with what it had
/// earned.
class UpgradeTest {
    private static final String MOVE = "Move-ClusterVirtualMachineRole -Name SQL01 -Node HV02 -MigrationType Live";
    private static final Predicate<Command> NONE = command -> false;

    @TempDir
    Path folder;

    private final TestBench bench = TestBench.inMemory();
    private AttemptId id = new AttemptId(1);

    @BeforeEach
    void open() {
        LabLibrary library = DraftLab.in(folder).library();
        bench.labs(new LabFinder() {
            @Override
            public Lab current(String lab) {
                return library.lab(lab);
            }

            @Override
            public Optional<LabFolder> folder(String lab) {
                return Optional.of(library.folder(lab));
            }
        });
        id = bench.open(new Task.OfLab(DraftLab.ID));
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void aLineThatIsRefusedNowKeepsWhatItHadEarned() {
        move();
        upgrade(MoveVirtualMachineRole.class::isInstance, NONE);
        assertThat(verdict("moved").state()).isEqualTo(Verdict.State.PASSED);
        assertThat(verdict("moved").seen()).startsWith("SQL01 is on HV02 after");
        assertThat(sheet().done()).containsExactly("move");
        assertThat(sheet().open()).containsExactly("after");
        assertThat(sheet().score().earned()).isEqualTo(60);
    }

    @Test
    void aLineThatWasRefusedAndIsTakenNowEarnsWhatItDoes() {
        bench.verbs = from -> PlantedModel.from(from, MoveVirtualMachineRole.class::isInstance, NONE);
        bench.restart();
        move();
        assertThat(sheet().score().earned()).isZero();
        upgrade(NONE, NONE);
        assertThat(verdict("moved").state()).isEqualTo(Verdict.State.PASSED);
        assertThat(sheet().score().earned()).isEqualTo(60);
    }

    @Test
    void oneEventMoreChangesNothingThatALearnerHad() {
        move();
        Sheet before = sheet();
        upgrade(NONE, MoveVirtualMachineRole.class::isInstance);
        assertThat(sheet().score()).isEqualTo(before.score());
        assertThat(bench.attempt(id).stretches()).hasSize(1);
    }

    @Test
    void aCmdletThatIsGoneIsLeftOutAndTheRestGoesOn() {
        move();
        bench.sql.update("update attempt_line set line = 'Shift-Role -Name SQL01' where seq = 1");
        bench.restart();
        assertThat(sheet().score().earned()).isEqualTo(60);
        assertThat(bench.around.lines().lines(id).getFirst().spoiled()).startsWith("Changed by an upgrade: ");
        bench.attempt(id).submit("Stop-VM -Name WEB01");
        bench.commit();
        assertThat(bench.around.lines().lines(id)).hasSize(2);
    }

    @Test
    void theClockStandsWhereItStood() {
        SimTime before = move();
        upgrade(MoveVirtualMachineRole.class::isInstance, NONE);
        assertThat(look().now()).isEqualTo(before);
    }

    @Test
    void undoStopsAtAnUpgrade() {
        move();
        upgrade(NONE, NONE);
        look();
        assertThat(bench.attempt(id).canUndo()).isTrue();

        upgrade(MoveVirtualMachineRole.class::isInstance, NONE);
        look();
        assertThat(bench.attempt(id).canUndo()).isFalse();

        bench.attempt(id).submit("Stop-VM -Name WEB01");
        bench.commit();
        assertThat(bench.attempt(id).canUndo()).isTrue();
    }

    @Test
    void theNewStretchHasItsParentAndTheLogThatWasKept() {
        SimTime before = move();
        upgrade(MoveVirtualMachineRole.class::isInstance, NONE);
        Stretch stretch = bench.attempt(id).stretches().getFirst();
        assertThat(stretch.number()).isEqualTo(2);
        assertThat(stretch.parent()).isEqualTo(1);
        assertThat(stretch.leftAt()).isEqualTo(before);
        assertThat(stretch.before().log()).anySatisfy(row -> assertThat(row).contains("LiveMigrationCompleted"));
        assertThat(stretch.before().view()).contains(List.of("VM", "SQL01", "Running", "HV02"));
    }

    @Test
    void itGoesOnAfterARestartAndAfterAnotherUpgrade() {
        move();
        upgrade(MoveVirtualMachineRole.class::isInstance, NONE);
        bench.attempt(id).subscribe(true, view -> {});
        bench.attempt(id).submit("Suspend-ClusterNode -Name HV04");
        bench.pass(Duration.ofSeconds(20));
        bench.attempt(id).rest();
        bench.commit();
        SimTime then = look().now();
        bench.restart();
        assertThat(look().now()).isEqualTo(then);
        assertThat(bench.attempt(id).stretches()).hasSize(1);
        assertThat(sheet().score().earned()).isEqualTo(60);
        upgrade(NONE, NONE);
        assertThat(bench.attempt(id).stretches()).extracting(Stretch::parent).containsExactly(1, 2);
        assertThat(sheet().score().earned()).isEqualTo(60);
        assertThat(look().now()).isEqualTo(then);
    }

    @Test
    void anOpenTaskThatNobodyCanDoAnyMoreMayBePassedInFull() {
        bench.attempt(id).subscribe(true, view -> {});
        bench.attempt(id).submit(MOVE.replace("SQL01", "DC01"));
        bench.pass(Duration.ofMinutes(2));
        assertThat(sheet().passable()).isEmpty();
        upgrade(MoveVirtualMachineRole.class::isInstance, NONE);
        assertThat(sheet().passable()).containsExactly("moved");
        bench.attempt(id).pass("empty");
        bench.attempt(id).pass("moved");
        bench.commit();
        assertThat(verdict("moved").seen()).startsWith("Changed by an upgrade");
        assertThat(sheet().done()).containsExactly("move");
        assertThat(sheet().score().earned()).isEqualTo(60);
        bench.restart();
        assertThat(sheet().score().earned()).isEqualTo(60);
    }

    @Test
    void anOpenTaskThatCanStillBeDoneIsNotGivenAway() {
        bench.attempt(id).subscribe(true, view -> {});
        bench.attempt(id).submit("Stop-VM -Name WEB01");
        bench.pass(Duration.ofMinutes(1));
        upgrade(OperatorCommand.StopVm.class::isInstance, NONE);
        assertThat(bench.attempt(id).stretches()).hasSize(1);
        assertThat(sheet().passable()).isEmpty();
    }

    @Test
    void aHouseRuleThatOnlyTheNewModelSeesBrokenCostsNothing() {
        bench.verbs = from -> PlantedModel.from(from, command -> !(command instanceof MoveVirtualMachineRole), NONE);
        bench.restart();
        for (String host : List.of("HV01", "HV03", "HV04")) {
            bench.attempt(id).submit("Invoke-Fault -PowerLoss " + host);
        }
        move();
        upgrade(NONE, NONE);
        assertThat(sheet().score().voided()).isFalse();
        assertThat(sheet().score().earned()).isEqualTo(60);
    }

    @Test
    void aRegradeJudgesItByTodaysModelAndTakesNothingAway() {
        move();
        bench.attempt(id).handIn();
        bench.commit();
        bench.verbs = from -> PlantedModel.from(from, MoveVirtualMachineRole.class::isInstance, NONE);
        bench.restart();
        Lab lab = DraftLab.in(folder).library().lab(DraftLab.ID);
        assertThat(new Regrader(bench.around).judge(id, lab))
                .isInstanceOfSatisfying(
                        Regrader.Outcome.Judged.class,
                        judged -> assertThat(judged.sheet().score().earned()).isEqualTo(60));
    }

    @Test
    void whatIsNotAffectedGoesOnInItsFirstStretch() {
        move();
        upgrade(ResumeNode.class::isInstance, NONE);
        assertThat(bench.attempt(id).stretches()).isEmpty();
    }

    /// @return when it stood still
    private SimTime move() {
        bench.attempt(id).subscribe(true, view -> {});
        bench.attempt(id).submit(MOVE);
        bench.pass(Duration.ofMinutes(2));
        bench.attempt(id).rest();
        bench.commit();
        return look().now();
    }

    private void upgrade(Predicate<Command> refused, Predicate<Command> toldTwice) {
        bench.attempt(id).rest();
        bench.commit();
        bench.verbs = from -> PlantedModel.from(from, refused, toldTwice);
        bench.restart();
    }

    private BenchView look() {
        Screen screen = new Screen();
        bench.attempt(id).subscribe(false, screen).close();
        return screen.last();
    }

    private Sheet sheet() {
        return look().sheet().orElseThrow();
    }

    private Verdict verdict(String check) {
        return sheet().verdict(check).orElseThrow();
    }
}
