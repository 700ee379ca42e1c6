package io.faultline.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.faultline.account.SignInResult;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.course.access.UndoLog;
import io.faultline.course.administration.AdministrationFixture;
import io.faultline.course.administration.AuditTrail;
import io.faultline.course.administration.Undo;
import io.faultline.course.audit.AuditEntry;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.ClassPermissionException;
import io.faultline.course.classes.ClassResult;
import io.faultline.course.classes.JoinResult;
import io.faultline.course.classes.StaffRole;
import io.faultline.course.staff.AcceptanceResult;
import io.faultline.course.staff.ClassStaff;
import io.faultline.course.staff.InvitationResult;
import io.faultline.course.staff.RemovalResult;
import io.faultline.course.staff.StaffInvitation;
import io.faultline.course.staff.StaffInvitations;
import io.faultline.course.staff.StaffMember;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.security.access.AccessDeniedException;

@Tag("database")
class ClassStaffTest {

    private static final String PASSWORD = "two nodes and a witness";

    private final CourseRoom room = new CourseRoom().started();
    private final ClassId classId = room.theClass().id();
    private final StaffInvitations invitations = room.get(StaffInvitations.class);
    private final ClassStaff staff = room.get(ClassStaff.class);

    @AfterEach
    void signOut() {
        room.accounts.actAsNobody();
    }

    @Test
    void anInvitationCreatesAnAccountWithItsRoleAndWorksOnce() {
        String secret = invite(StaffRole.ASSISTANT);
        room.accounts.actAsNobody();

        var accepted = (AcceptanceResult.Accepted) invitations.acceptWithNewAccount(secret, "Bo Lind", PASSWORD);

        assertThat(invitations.acceptWithNewAccount(secret, "Cy Young", PASSWORD))
                .isInstanceOf(AcceptanceResult.InvalidInvitation.class);
        assertThat(room.accounts.accounts.signInInstructor("bo lind", PASSWORD, "10.0.0.1"))
                .isInstanceOf(SignInResult.SignedIn.class);
        room.accounts.actAs(accepted.admission());
        assertThat(room.courses.access(classId).role()).isEqualTo(StaffRole.ASSISTANT);
        assertThat(room.courses.courses())
                .as("an assistant cannot create classes")
                .isEmpty();
    }

    @Test
    void aRefusedNameOrPasswordLeavesTheInvitationValid() {
        String secret = invite(StaffRole.INSTRUCTOR);

        assertThat(invitations.acceptWithNewAccount(secret, "Instructor", PASSWORD))
                .isInstanceOf(AcceptanceResult.InvalidName.class);
        assertThat(invitations.acceptWithNewAccount(secret, "Bo", "short"))
                .isInstanceOf(AcceptanceResult.InvalidPassword.class);
        assertThat(invitations.find(secret)).isPresent();
    }

    @Test
    void anOwnerWhoTriesTheLinkKeepsTheirRoleAndTheInvitation() {
        String secret = invite(StaffRole.ASSISTANT);

        assertThat(invitations.accept(secret)).contains(classId);

        assertThat(room.courses.access(classId).role()).isEqualTo(StaffRole.OWNER);
        assertThat(invitations.find(secret)).isPresent();
    }

    @Test
    void expiredAndRevokedInvitationsAreRefused() {
        String expired = invite(StaffRole.OWNER);
        room.accounts.clock.pass(StaffInvitation.VALIDITY);
        String revoked = invite(StaffRole.OWNER);
        invitations.revoke(classId, invitations.list(classId).getFirst().id());

        room.accounts.instructor("Bo");

        assertThat(invitations.accept(expired)).isEmpty();
        assertThat(invitations.accept(revoked)).isEmpty();
        assertThat(room.courses.classes()).isEmpty();
    }

    @Test
    void aRemovedOwnerCannotReturnWithAnInvitationOfTheirOwn() {
        Person other = join("Bo", StaffRole.OWNER);
        String keptBack = invite(StaffRole.OWNER);
        room.atTheDesk();

        staff.remove(classId, other.id());

        assertThat(invitations.find(keptBack)).isEmpty();
    }

    @Test
    void theLastOwnerCanNeitherLeaveNorStepDown() {
        PersonId owner = room.accounts.firstInstructor.id();
        Person other = join("Bo", StaffRole.INSTRUCTOR);
        room.atTheDesk();
        assertThat(staff.leave(classId)).isPresent();
        assertThat(staff.changeRole(classId, owner, StaffRole.ASSISTANT)).isPresent();
        assertThat(staff.remove(classId, owner)).isInstanceOf(RemovalResult.Refused.class);

        staff.changeRole(classId, other.id(), StaffRole.OWNER);

        assertThat(staff.leave(classId)).isEmpty();
        assertThatThrownBy(() -> room.courses.roster(classId)).isInstanceOf(AccessDeniedException.class);
    }

    @Test
    void aRemovalCanBeUndoneForADay() {
        Person other = join("Bo", StaffRole.ASSISTANT);
        room.atTheDesk();
        var undo = room.get(Undo.class);
        var first = (RemovalResult.Removed) staff.remove(classId, other.id());
        room.accounts.clock.pass(Duration.ofHours(23));

        assertThat(undo.undo(first.undoId())).isEmpty();
        assertThat(staff.members(classId))
                .extracting(member -> member.person().name(), StaffMember::role)
                .containsExactly(tuple("instructor", StaffRole.OWNER), tuple("Bo", StaffRole.ASSISTANT));

        var second = (RemovalResult.Removed) staff.remove(classId, other.id());
        room.accounts.clock.pass(Duration.ofHours(24));

        assertThat(undo.list()).isEmpty();
        assertThat(undo.undo(second.undoId())).isPresent();
        room.get(AdministrationFixture.UNDO_EXPIRY).runPeriodically();
        assertThat(room.get(UndoLog.class).find(second.undoId())).isEmpty();
    }

    @Test
    void anInstructorCanNeitherSeeNorUndoWhatNeedsAnOwner() {
        Person assistant = join("Bo", StaffRole.ASSISTANT);
        room.atTheDesk();
        var removal = (RemovalResult.Removed) staff.remove(classId, assistant.id());
        var undo = room.get(Undo.class);

        join("Cy", StaffRole.INSTRUCTOR);

        assertThat(undo.list()).isEmpty();
        assertThatThrownBy(() -> undo.undo(removal.undoId())).isInstanceOf(ClassPermissionException.class);
    }

    @Test
    void aCoInstructorSeesNothingOfAnotherClassInTheSameCourse() {
        var other =
                ((ClassResult.Created) room.courses.createClass(room.theClass().course(), "Evening")).created();
        var joined = (JoinResult.Joined) room.joining.join(other.code().printed(), "Eve Secret", "10.0.0.1");
        room.learners("Ada");

        Person colleague = join("Bo", StaffRole.INSTRUCTOR);

        assertThat(room.get(AuditTrail.class).entries(classId, 0, 100))
                .extracting(AuditEntry::became)
                .contains("Ada")
                .doesNotContain("Eve Secret");
        assertThat(AdministrationFixture.oversight(room.tables)
                        .mayLookAt(colleague, joined.admission().person().id()))
                .isFalse();
    }

    private String invite(StaffRole role) {
        return ((InvitationResult.Created) invitations.invite(classId, role, "a colleague")).secret();
    }

    /// Returns a new member of the staff, who is the caller from then on.
    private Person join(String name, StaffRole role) {
        String secret = invite(role);
        Person person = room.accounts.instructor(name);
        invitations.accept(secret);
        return person;
    }
}
