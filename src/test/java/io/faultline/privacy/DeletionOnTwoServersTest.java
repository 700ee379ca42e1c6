package io.faultline.privacy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.account.AccountRoom;
import io.faultline.account.Database;
import io.faultline.account.person.Person;
import io.faultline.course.CourseRoom;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.audit.AuditKind;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.testing.Interleaving;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.security.access.AccessDeniedException;

/// The slow server can be held up after a statement while the server of the fixture acts.
@Tag("database")
class DeletionOnTwoServersTest {

    private final PrivacyFixture fixture = PrivacyFixture.empty();
    private final CourseRoom room = fixture.room;
    private final Interleaving race = new Interleaving(room.accounts.database.source());
    private final LearnerData slow =
            new CourseRoom(LabLibrary.shipped(), new AccountRoom(new Database(race.source()))).get(LearnerData.class);
    private final Person ada = room.learners("Ada").getFirst();

    @AfterEach
    void signOut() {
        room.accounts.actAsNobody();
    }

    @Test
    void anExportIsRefusedIfTheLearnerIsErasedWhileItIsWritten() {
        var erasure = race.after("select * from sign_in", () -> fixture.erase(ada.id()));

        assertThatThrownBy(() -> slow.export(fixture.courseClass.id(), ada.id()))
                .isInstanceOf(AccessDeniedException.class);

        erasure.join();
        assertThat(room.audited()).doesNotContain(AuditKind.LEARNER_DATA_EXPORTED);
    }

    /// H2 has one server, and does not lock the target of a foreign key.
    @Test
    @Tag("postgresql-only")
    @EnabledIf("io.faultline.testing.Postgres#isWanted")
    void anotherServerCannotAddToALearnerWhoIsBeingErased() {
        Assignment assignment = room.assign(room.plan());
        room.judged(assignment, ada, 1, List.of());
        fixture.schedule(ada.id());

        var late = race.after("delete from attempt where owner_id", () -> room.judged(assignment, ada, 2, List.of()));
        assertThat(slow.deleteNow(fixture.courseClass.id(), ada.id())).isInstanceOf(DeletionResult.Erased.class);

        assertThatThrownBy(late::join).hasCauseInstanceOf(DataIntegrityViolationException.class);
        assertThat(DatabaseText.rowCounts(fixture.sql)).containsEntry("attempt", 0L);
    }
}
