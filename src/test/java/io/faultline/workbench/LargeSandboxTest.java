package io.faultline.workbench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.account.person.Role;
import io.faultline.blueprint.Blueprint;
import io.faultline.blueprint.Blueprints;
import io.faultline.coordination.gate.TestGates;
import io.faultline.course.store.GuestTables;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import io.faultline.planning.environment.LargeEnvironments;
import io.faultline.source.ProblemException;
import io.faultline.workbench.live.LiveAttempt;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Opening;
import io.faultline.workbench.model.Outcome;
import io.faultline.workbench.model.RetryPoint;
import io.faultline.workbench.model.Subscription;
import io.faultline.workbench.model.Task;
import io.faultline.workbench.replay.Tasks;
import io.faultline.workbench.sandbox.Prepared;
import io.faultline.workbench.store.AttemptDeletion;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LargeSandboxTest {
    private static final TestBench BENCH = TestBench.inMemory();
    private static final Prepared SMALL = prepared(Blueprints.text("four-nodes-san"));

    private final PersonId owner = BENCH.person(UUID.randomUUID().toString());

    @AfterAll
    static void close() {
        BENCH.close();
    }

    @Test
    @Tag("long")
    void aSandboxOfEightThousandVmsReopensAfterARestart() {
        String blueprint = LargeEnvironments.blueprint(64, 8_000);
        assertThat(blueprint.length()).isGreaterThan(1 << 20);
        var powerLoss = new Prepared.Line(SimTime.ZERO, "Invoke-Fault -PowerLoss " + LargeEnvironments.hostName(1));
        AttemptId id = sandboxes()
                .openLarge(owner, new Prepared("Prod", blueprint, List.of(powerLoss), new SimTime(30_000_000)));
        FabricState before = new LabSession(BENCH, id).view().state();

        BENCH.restart();

        FabricState after = new LabSession(BENCH, id).view().state();
        assertThat(after.vms()).hasSize(8_000);
        assertThat(after.hosts()).filteredOn(host -> !host.isRunning()).hasSize(1);
        assertThat(after.equals(before)).isTrue();
        sandboxes().delete(owner, List.of(id));
    }

    @Test
    void aBlueprintThatIsTooLongIsRefusedWithoutBeingRead() {
        assertThatThrownBy(() -> sandboxes().openLarge(owner, prepared("[".repeat(4_000_001))))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("too large for the sandbox");
    }

    @Test
    void anEnvironmentThatTakesTooLongIsRefusedAndFreesItsTurn() {
        long[] nanos = {0};
        long[] step = {61_000_000_000L};
        BENCH.live(Runnable::run, () -> nanos[0] += step[0]);
        try {
            Sandboxes sandboxes = sandboxes();
            assertThatThrownBy(() -> sandboxes.openLarge(owner, SMALL)).hasMessageContaining("more than 60 seconds");
            assertThat(BENCH.around.attempts().of(owner)).isEmpty();
            step[0] = 0;
            sandboxes.openLarge(owner, SMALL);
            assertThat(BENCH.around.attempts().of(owner)).hasSize(1);
        } finally {
            BENCH.restart();
        }
    }

    @Test
    void deletingAnyTryDeletesAllCopiesAndDismissesTheirPages() {
        AttemptId first = sandboxes().openLarge(owner, SMALL);
        AttemptId kept = sandboxes().openLarge(owner, SMALL);
        var retry = new Retries(BENCH.attempts, BENCH.around, Givens.NONE, Runnable::run)
                .start(stored(first), new RetryPoint.Start());
        BENCH.commit();
        AttemptId second = retry.join();
        AttemptId continued = Continuation.of(stored(first), BENCH.around);
        assertThat(List.of(second, continued)).allMatch(id -> stored(id).isConfidential());
        LiveAttempt live = BENCH.attempt(second);
        var dismissed = new AtomicBoolean();
        Subscription page = live.subscribe(true, _ -> {}, () -> dismissed.set(true));
        var unsaved = live.submit("Invoke-Fault -PowerLoss HV02");

        assertThat(sandboxes().delete(owner, List.of(second))).containsExactly(second);
        BENCH.pass(Duration.ofSeconds(1));
        page.close();

        assertThat(dismissed).isTrue();
        assertThat(unsaved).isCompletedWithValue(new Outcome.Told("This sandbox has been deleted."));
        assertThat(live.step()).isCompletedExceptionally();
        assertThat(List.of(first, second, continued))
                .allMatch(id -> BENCH.around.attempts().find(id).isEmpty()
                        && BENCH.attempts.find(id).isEmpty());
        assertThat(BENCH.attempts.find(kept)).isPresent();
    }

    @Test
    void labsAndTheSandboxesOfOthersAreNotDeleted() {
        AttemptId others = BENCH.open(TestBench.TASK);
        BENCH.labs(_ -> LabSession.LAB);
        AttemptId lab = BENCH.open(new Task.OfLab("outage"));

        assertThat(sandboxes().delete(stored(lab).owner(), List.of(lab, others, new AttemptId(987_654))))
                .isEmpty();
        assertThat(List.of(lab, others)).allMatch(id -> BENCH.attempts.find(id).isPresent());
    }

    /// `GuestAccessTest` compares that list with the schema.
    @Test
    void deletionCoversEveryTableThatRefersToAnAttempt() {
        assertThat(AttemptDeletion.DETAIL_TABLES).isEqualTo(GuestTables.ATTEMPT_DETAILS);
    }

    @Test
    void aSandboxWhosePageClosesAtTheLastMomentIsDeleted() {
        List<Runnable> work = new ArrayList<>();
        var sandboxes = new Sandboxes(BENCH.attempts, BENCH.around, TestGates.executing(work::add));
        var stored = new CompletableFuture<AttemptId>();
        var opened = sandboxes.inBackground(
                owner, () -> stored.complete(sandboxes.openLarge(owner, SMALL)), _ -> stored.join());
        var _ = stored.thenRun(() -> opened.cancel(false));
        work.getFirst().run();

        assertThat(stored).isCompleted();
        assertThat(BENCH.around.attempts().of(owner)).isEmpty();
    }

    @Test
    void aLearnerHasADailyLimitOfSandboxesButNotOfLabs() {
        var learner = new Person(owner, "Ada", Role.LEARNER);
        var beginning = Tasks.own("Own", SMALL.blueprint(), Blueprint.read("own.yaml", SMALL.blueprint()));
        Instant now = BENCH.around.wall().instant();
        BENCH.around.attempts().add(owner, beginning, Optional.empty(), now.minus(Duration.ofHours(25)));
        for (int count = 0; count < AttemptQuota.SANDBOXES_PER_DAY; count++) {
            BENCH.around
                    .attempts()
                    .add(AttemptQuota.require(learner, true, BENCH.around), beginning, Optional.empty(), now);
        }

        assertThatThrownBy(() -> AttemptQuota.require(learner, true, BENCH.around))
                .hasMessageContaining("200 sandboxes in the last 24 hours");
        assertThat(AttemptQuota.require(learner, false, BENCH.around)).isEqualTo(owner);
    }

    private static Prepared prepared(String blueprint) {
        return new Prepared("Prod", blueprint, List.of(), SimTime.ZERO);
    }

    private static Opening stored(AttemptId id) {
        return BENCH.around.attempts().find(id).orElseThrow();
    }

    private static Sandboxes sandboxes() {
        return new Sandboxes(BENCH.attempts, BENCH.around, TestGates.timedBy(BENCH.around.wall()::nanos));
    }
}
