package io.faultline.privacy;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.person.Person;
import io.faultline.course.CourseRoom;
import io.faultline.course.administration.AuditTrail;
import io.faultline.course.administration.Undo;
import io.faultline.course.audit.AuditCheck;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.classes.ClassResult;
import io.faultline.course.classes.CourseClass;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ClassDeletionTest {

    private final PrivacyFixture fixture = PrivacyFixture.empty();
    private final CourseRoom room = fixture.room;
    private final CourseClass deleted = fixture.courseClass;
    private final ClassDeletion deletion = room.get(ClassDeletion.class);

    @AfterEach
    void signOut() {
        room.accounts.actAsNobody();
    }

    @Test
    void anArchivedClassIsErasedAfterADayWithOneRehash() throws Exception {
        var assignment = room.assign(room.plan());
        List<Person> learners = room.learners("Ada Byron", "Bo Tanaka", "Cy Young");
        room.judged(assignment, learners.getFirst(), 1, List.of());
        room.accounts.remember(learners.getFirst());
        assertThat(deletion.delete(deleted.id())).isInstanceOf(DeletionResult.Refused.class);
        archive();
        assertThat(deletion.counts(deleted.id()))
                .isEqualTo(new ClassDeletion.Counts(1, new DataCounts(3, 1, 0, 0, 0, 0, 0, 3, 0)));

        deletion.delete(deleted.id());

        assertThat(DatabaseText.rowCounts(fixture.sql)).containsEntry("remembered_computer", 0L);
        assertThat(room.courses.classes()).isEmpty();
        CourseClass next = createClassOfTheSameName();
        fixture.importRoster(next, "Cy Young");
        int entries = fixture.log().size();
        fixture.pass(Duration.ofDays(1));

        assertThat(DatabaseText.columnsWith(
                        fixture.sql, "Byron", "Tanaka", deleted.code().value()))
                .isEmpty();
        assertThat(DatabaseText.rowCounts(fixture.sql))
                .containsAllEntriesOf(Map.of("course_class", 1L, "person", 2L, "assignment", 0L, "attempt", 0L));
        assertThat(fixture.verify()).isEqualTo(new AuditCheck.Whole(entries + 1));
        var listed = room.get(AuditTrail.class).entries(next.id(), 0, 2);
        assertThat(listed.getFirst().what()).isEqualTo(AuditKind.CLASS_ERASED);
        assertThat(listed.getLast().became()).isEqualTo("Cy Young");
    }

    @Test
    void undoingRestoresTheClassOnceItsNameIsFree() {
        var learner = fixture.join("Ada Byron");
        archive();
        long action = ((DeletionResult.Scheduled) deletion.delete(deleted.id())).actionId();
        assertThat(fixture.canSignIn(learner)).isFalse();
        CourseClass next = createClassOfTheSameName();

        assertThat(room.get(Undo.class).undo(action).orElseThrow()).startsWith("Another class is now named");
        fixture.sql
                .sql("update course_class set name = 'Next' where id = ?")
                .param(next.id().value())
                .update();
        assertThat(room.get(Undo.class).undo(action)).isEmpty();

        assertThat(room.courses.classes()).extracting(CourseClass::name).containsExactly(deleted.name(), "Next");
        assertThat(fixture.canSignIn(learner)).isTrue();
    }

    private CourseClass createClassOfTheSameName() {
        assertThat(room.courses.createClass(deleted.course(), deleted.name())).isInstanceOf(ClassResult.Created.class);
        return room.courses.classes().getLast();
    }

    private void archive() {
        fixture.sql
                .sql("update course_class set archived_at = created_at, closed_at = created_at")
                .update();
    }
}
