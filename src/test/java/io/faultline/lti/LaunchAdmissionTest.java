package io.faultline.lti;

import static io.faultline.testing.TestLtiPlatform.PLAIN_LAUNCH;
import static io.faultline.testing.TestLtiPlatform.SELECT_CONTENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.account.person.Person;
import io.faultline.course.CourseRoom;
import io.faultline.course.administration.Undo;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.assignments.AssignmentResult;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.ClassPermissionException;
import io.faultline.course.classes.ClassResult;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.StaffRole;
import io.faultline.course.store.StaffTable;
import io.faultline.testing.TestLtiPlatform;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.security.access.AccessDeniedException;

class LaunchAdmissionTest {

    private final LtiFixture lti = new LtiFixture();
    private final CourseRoom room = lti.room;
    private final StaffTable staff = room.get(StaffTable.class);

    @AfterEach
    void stop() {
        lti.close();
    }

    @Test
    void onlyTheOwnerOfAClassLinksItAndANameProvesNothing() {
        CourseLinking linking = room.get(CourseLinking.class);
        lti.platform.addUser("2", lti.owner.name(), TestLtiPlatform.INSTRUCTOR);
        Person colleague = room.accounts.instructor("Colleague");
        staff.setRole(lti.courseClass.id(), colleague.id(), StaffRole.INSTRUCTOR);
        String ticket = lti.ticket("2", PLAIN_LAUNCH);

        assertThatThrownBy(() -> lti.launch("3")).hasMessageContaining("not linked");
        assertThatThrownBy(() -> linking.admitCreator(lti.ticket("3", PLAIN_LAUNCH)))
                .hasMessageContaining("Only an instructor");
        assertThat(room.get(LaunchAdmission.class).enter(ticket)).isEmpty();
        assertThat(linking.choices(ticket, Optional.empty()).linkable()).isEmpty();
        assertThatThrownBy(() -> linking.linkClass(ticket, Optional.of(colleague), lti.courseClass.id()))
                .hasMessageContaining("that you own");

        linking.linkClass(ticket, Optional.of(lti.owner), lti.courseClass.id());
        assertThat(room.get(LaunchAdmission.class)
                        .enter(ticket)
                        .orElseThrow()
                        .admission()
                        .person())
                .isEqualTo(lti.owner);
        assertThatThrownBy(() -> room.get(LaunchAdmission.class).enter(ticket))
                .hasMessageContaining("already been used");
    }

    @Test
    void theSubjectIdentifiesALearnerWhateverTheName() {
        Person local = room.learners("Ada").getFirst();
        Person ada = lti.linked().launch("3");
        lti.platform.addUser("3", "Ada Lovelace", TestLtiPlatform.LEARNER);
        lti.platform.addUser("4", "Ada", TestLtiPlatform.LEARNER);

        assertThat(lti.launch("3").id()).isEqualTo(ada.id()).isNotEqualTo(local.id());
        assertThat(lti.launch("4").id()).isNotIn(ada.id(), local.id());
        room.enrolments.leave(lti.courseClass.id(), ada.id(), room.accounts.clock.instant());
        assertThatThrownBy(() -> lti.launch("3")).hasMessageContaining("removed from this class");
    }

    @Test
    void staffJoinOnceAndFollowChangesOfTheirPlatformRole() {
        ClassId id = lti.linked().courseClass.id();
        lti.platform.addUser("5", "Tom", TestLtiPlatform.INSTRUCTOR);
        Person tom = lti.launch("5");
        assertThat(staff.findRole(id, tom.id())).contains(StaffRole.INSTRUCTOR);

        lti.platform.addUser("5", "Tom", TestLtiPlatform.ASSISTANT);
        assertThat(staff.findRole(id, lti.launch("5").id())).contains(StaffRole.ASSISTANT);
        assertThatThrownBy(() -> room.get(DeepLinking.class).picker(lti.ticket("5", SELECT_CONTENT)))
                .hasMessageContaining("Only an instructor");

        staff.remove(id, tom.id());
        lti.platform.addUser("5", "Tom", TestLtiPlatform.INSTRUCTOR);
        assertThat(lti.launch("5", PLAIN_LAUNCH).notice()).contains(LaunchAdmission.REMOVED_FROM_STAFF);
        assertThatThrownBy(() -> room.get(DeepLinking.class).picker(lti.ticket("5", SELECT_CONTENT)))
                .hasMessage(LaunchAdmission.REMOVED_FROM_STAFF);
        assertThat(staff.findRole(id, tom.id())).isEmpty();

        lti.platform.addUser("6", "Parent", "Mentor");
        assertThatThrownBy(() -> lti.launch("6")).hasMessageContaining("Only the learners");
    }

    @Test
    void anActivityLeadsToItsAssignmentOrToTheCopyInTheNextTerm() {
        Assignment assignment = room.assign(room.plan());
        Map<String, Object> item = lti.linked().addActivity(assignment).getFirst();
        assertThat(item).containsEntry("url", LtiFixture.LAUNCH_URL).containsKeys("window", "lineItem");
        assertThat(lti.launch("3", assignment.title()).assignment()).contains(assignment.id());
        assertThat(room.attempts.of(assignment.id())).isEmpty();

        CourseClass next =
                ((ClassResult.Created) room.courses.createClass(lti.courseClass.course(), "Next term")).created();
        AssignmentId copy = ((AssignmentResult.Done) room.assignments.create(next.id(), room.plan()))
                .assignment()
                .id();
        lti.platform.copyCourse();
        lti.link(next);
        assertThat(lti.launch("3", assignment.title()).notice())
                .hasValueSatisfying(notice -> assertThat(notice).contains("another class"));
        assertThatThrownBy(() -> lti.addActivity(assignment)).hasMessageContaining("another class");

        room.get(AssignmentCopies.class).copyAssignments(Map.of(assignment.id(), copy));
        assertThat(lti.launch("3", assignment.title()).assignment()).contains(copy);
    }

    @Test
    void unlinkingStopsLaunchesUntilItIsUndone() {
        Person ada = lti.linked().launch("3");
        Platforms platforms = room.get(Platforms.class);
        assertThat(platforms.remove(platforms.list().getFirst().platform().id()))
                .isFalse();

        long action = lti.courses.unlink(lti.courseClass.id());
        assertThatThrownBy(() -> lti.launch("3")).hasMessageContaining("not linked");
        assertThat(room.get(Undo.class).undo(action)).isEmpty();
        assertThat(lti.launch("3")).isEqualTo(ada);
    }

    @Test
    void assistantsOnlyViewAndStrangersSeeNothing() {
        ClassId id = lti.linked().courseClass.id();
        RosterChanges changes = lti.courses.previewRoster(id);
        Person other = room.accounts.instructor("Other");
        assertThatThrownBy(() -> lti.courses.status(id)).isInstanceOf(AccessDeniedException.class);

        staff.setRole(id, other.id(), StaffRole.ASSISTANT);
        assertThat(lti.courses.status(id)).isPresent();
        assertThatThrownBy(() -> lti.courses.previewRoster(id)).isInstanceOf(ClassPermissionException.class);
        assertThatThrownBy(() -> lti.courses.applyRoster(id, changes, true, true))
                .isInstanceOf(ClassPermissionException.class);
        assertThatThrownBy(() -> lti.courses.retryNow(id)).isInstanceOf(ClassPermissionException.class);
        staff.setRole(id, other.id(), StaffRole.INSTRUCTOR);
        assertThatThrownBy(() -> lti.courses.unlink(id)).isInstanceOf(ClassPermissionException.class);
    }
}
