package io.faultline.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.account.person.Person;
import io.faultline.course.administration.ClassLifecycle;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.ClassCopyPlan;
import io.faultline.course.assignments.Dates;
import io.faultline.course.audit.AuditEntry;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.ClassName;
import io.faultline.course.classes.ClassPermissionException;
import io.faultline.course.classes.ClassResult;
import io.faultline.course.classes.JoinResult;
import io.faultline.course.classes.StaffRole;
import io.faultline.course.staff.ClassStaff;
import io.faultline.course.staff.StaffMember;
import io.faultline.course.store.StaffTable;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
class ClassLifecycleTest {

    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    private final CourseRoom room = new CourseRoom().started();
    private final ClassId classId = room.theClass().id();
    private final ClassLifecycle lifecycle = room.get(ClassLifecycle.class);

    @AfterEach
    void signOut() {
        room.accounts.actAsNobody();
    }

    @Test
    void aNameMustBeValidAndUnusedInItsCourse() {
        room.courses.createClass(room.theClass().course(), "Evening");

        assertThat(lifecycle.rename(classId, " ")).contains(ClassName.RULE);
        assertThat(lifecycle.rename(classId, "Evening")).contains(ClassName.TAKEN);
        assertThat(lifecycle.rename(classId, "  HA   2027 ")).isEmpty();
        assertThat(room.theClass().name()).isEqualTo("HA 2027");
    }

    @Test
    void anArchivedClassIsClosedAndReadOnlyUntilItIsRestoredAndReopened() {
        String code = room.theClass().code().printed();

        lifecycle.archive(classId);

        assertThat(room.joining.join(code, "Ada", "10.0.0.1")).isInstanceOf(JoinResult.ClassClosed.class);
        assertThatThrownBy(() -> lifecycle.reopen(classId)).hasMessageContaining("archived");
        lifecycle.restore(classId);
        assertThat(room.theClass().isOpen()).isFalse();
        lifecycle.reopen(classId);
        assertThat(room.joining.join(code, "Ada", "10.0.0.1")).isInstanceOf(JoinResult.Joined.class);
        assertThat(room.audited(AuditKind.CLASS_CHANGED).map(AuditEntry::became))
                .containsExactly("archived", "closed", "open");
    }

    @Test
    void aCopyKeepsLocalTimesAcrossDaylightSavingAndHasNoLearnersOrReleases() {
        room.learners("Ada");
        Assignment original = room.assign(room.plan());
        room.assignments.changeDates(
                original.id(),
                Dates.of(
                        Instant.parse("2027-01-11T08:00:00Z"),
                        Instant.parse("2027-01-18T22:59:00Z"),
                        Instant.parse("2027-01-25T22:59:00Z")));
        room.gradebook.release(original.id());
        lifecycle.archive(classId);

        var copy = ((ClassResult.Created) lifecycle.copy(classId, new ClassCopyPlan("Summer", 91, BERLIN, true)))
                .created();

        assertThat(copy.isOpen()).isTrue();
        assertThat(copy.code()).isNotEqualTo(room.theClass().code());
        assertThat(room.courses.roster(copy.id())).isEmpty();
        assertThat(room.assignments.of(copy.id())).singleElement().satisfies(copied -> {
            assertThat(copied.dates())
                    .isEqualTo(Dates.of(
                            Instant.parse("2027-04-12T07:00:00Z"),
                            Instant.parse("2027-04-19T21:59:00Z"),
                            Instant.parse("2027-04-26T21:59:00Z")));
            assertThat(copied.isReleased()).isFalse();
            assertThat(copied)
                    .usingRecursiveComparison()
                    .ignoringFields("id", "classId", "dates", "releasedAt")
                    .isEqualTo(original);
        });
    }

    @Test
    void aCoInstructorOwnsTheirCopyButCannotTakeTheStaffAlong() {
        Person colleague = room.accounts.instructor("Bo");
        room.get(StaffTable.class).setRole(classId, colleague.id(), StaffRole.INSTRUCTOR);

        assertThatThrownBy(() -> lifecycle.copy(classId, new ClassCopyPlan("Mine", 0, BERLIN, true)))
                .isInstanceOf(ClassPermissionException.class);
        var copy = (ClassResult.Created) lifecycle.copy(classId, new ClassCopyPlan("Mine", 0, BERLIN, false));

        assertThat(room.get(ClassStaff.class).members(copy.created().id()))
                .containsExactly(new StaffMember(colleague, StaffRole.OWNER));
    }

    @Test
    void datesThatTheClockChangeWouldSwapStayInOrder() {
        // 02:30 and 03:15 in Berlin. On the target day 02:30 does not exist and becomes 03:30.
        var dates = new Dates(
                Instant.parse("2027-03-21T01:30:00Z"),
                Optional.of(Instant.parse("2027-03-21T02:15:00Z")),
                Optional.empty());

        assertThat(new ClassCopyPlan("Next", 7, BERLIN, false).shift(dates).fault())
                .isEmpty();
    }
}
