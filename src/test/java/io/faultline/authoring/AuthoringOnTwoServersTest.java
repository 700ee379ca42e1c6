package io.faultline.authoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.account.AccountRoom;
import io.faultline.account.Database;
import io.faultline.course.CourseRoom;
import io.faultline.course.classes.ClassId;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.testing.Interleaving;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.security.access.AccessDeniedException;

/// The first server can be held up after a statement while the second one acts.
@Tag("database")
@Tag("long")
class AuthoringOnTwoServersTest {

    private final AuthoringRoom second = new AuthoringRoom(new CourseRoom().started());
    private final Interleaving race = new Interleaving(second.room.accounts.database.source());
    private final AuthoringRoom first =
            new AuthoringRoom(new CourseRoom(LabLibrary.shipped(), new AccountRoom(new Database(race.source()))));
    private final String id = first.upload();

    @AfterEach
    void signOut() {
        second.room.accounts.actAsNobody();
    }

    @Test
    void aCheckRunsOnOneServerForAsLongAsThatServerTouchesIt() {
        var runs = new AtomicInteger();
        first.linter.beforeCheck = runs::incrementAndGet;
        second.linter.beforeCheck = () -> {
            runs.incrementAndGet();
            for (int round = 0; round < 3; round++) {
                tick(second, Duration.ofSeconds(45));
                tick(first, Duration.ofSeconds(45));
                assertThat(first.drafts.checks(id).quick().state()).isEqualTo(DraftChecks.State.RUNNING);
            }
        };
        tick(second, Duration.ZERO);

        var quicker = race.after("select lab_id, run_no", () -> second.runChecks(id));
        assertThat(first.runChecks(id).allowsPreview()).isTrue();

        quicker.join();
        assertThat(runs).hasValue(1);
        assertThat(first.room.get(DraftCheckBacklog.class).length()).isZero();
    }

    @Test
    void aFrozenServerDoesNotFinishTheRunThatTookOver() {
        second.linter.beforeCheck = () -> {
            throw new CancellationException("This run never ends.");
        };
        first.linter.beforeCheck = () -> {
            tick(second, Duration.ofSeconds(61));
            second.runChecks(id);
        };

        DraftChecks.Run run = first.runChecks(id).quick();

        assertThat(run.state()).isEqualTo(DraftChecks.State.RUNNING);
        assertThat(run.report()).isEqualTo(LintReport.EMPTY);
        assertThat(first.room.get(DraftCheckBacklog.class).length()).isOne();
    }

    @Test
    void anotherServerSeesAPublicationAndItsWithdrawal() {
        ClassId classId = second.room.theClass().id();
        assertThat(second.room.bench.labs.offeredToClass(classId.value()))
                .noneMatch(lab -> lab.id().equals(id));

        first.publish(classId, id, true);
        assertThat(second.room.bench.labs.offeredToClass(classId.value()))
                .anyMatch(lab -> lab.id().equals(id));

        first.publishing.unpublish(classId, id);
        assertThat(second.room.bench.labs.offeredToClass(classId.value()))
                .noneMatch(lab -> lab.id().equals(id));
    }

    @Test
    void textThatPostgresqlCannotStoreIsCleanedOrRefused() {
        first.edit(id, "lab.yaml", "Drain a node in Köln", "\"Drain\\0it\"");
        first.edit(id, "text/drain.md", "Drain HV01", "Drain\0HV01");

        assertThat(first.runChecks(id).quick().isPending()).isFalse();
        assertThat(second.drafts.get(id).title()).isEqualTo("Drain\uFFFDit");
        assertThat(second.drafts.read(id, "text/drain.md").text()).contains("Drain\uFFFDHV01");
        assertThat(second.drafts.read(id, "a\0.md").exists()).isFalse();
        assertThatThrownBy(() -> first.drafts.save(id, new DraftFile("a\0.md", "", DraftFile.MISSING)))
                .isInstanceOf(AuthoringException.class);
        assertThatThrownBy(() -> first.drafts.addFile("a\0", "a.md", "")).isInstanceOf(AccessDeniedException.class);
    }

    private static void tick(AuthoringRoom server, Duration time) {
        server.room.accounts.clock.pass(time);
        server.room.get(DraftCheckQueue.class).runPeriodically();
    }
}
