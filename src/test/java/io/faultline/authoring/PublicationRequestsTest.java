package io.faultline.authoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.person.Person;
import io.faultline.course.CourseRoom;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.StaffRole;
import io.faultline.course.store.StaffTable;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@Tag("long")
class PublicationRequestsTest {

    private final CourseRoom room = new CourseRoom().started();
    private final AuthoringRoom authoring = new AuthoringRoom(room);
    private final PublicationRequests requests = room.get(PublicationRequests.class);
    private final ClassId into = room.theClass().id();
    private final String lab = authoring.upload();

    @Test
    void theLabIsPublishedWithoutItsAuthorWhenTheCheckPasses() {
        requests.submit(into, lab, true);
        assertThat(target().request().orElseThrow().isPending()).isTrue();
        assertThat(target().publication()).isEmpty();

        room.learner("Ada");
        List.copyOf(authoring.linter.tasks.values()).forEach(Runnable::run);
        room.atTheDesk();

        assertThat(target().request()).isEmpty();
        assertThat(target().publication().orElseThrow().practice()).isTrue();
    }

    @Test
    void aCheckedDraftIsPublishedAtOnce() {
        authoring.drafts.startFullCheck(lab);
        authoring.runChecks(lab);
        requests.submit(into, lab, false);

        assertThat(target().publication()).isPresent();
    }

    @Test
    void thePeriodicJobCompletesWhatAStoppedServerLeft() {
        room.get(DraftCheckQueue.class).afterFullCheck(() -> {});
        requests.submit(into, lab, false);
        authoring.runChecks(lab);
        assertThat(target().publication()).isEmpty();

        room.get(DraftPublisher.class).runPeriodically();
        assertThat(target().publication()).isPresent();
    }

    @Test
    void aChangedOrFaultyDraftIsNotPublished() {
        requests.submit(into, lab, false);
        authoring.edit(lab, "solutions/golden.yaml", "HV01", "HV02");
        authoring.runChecks(lab);
        assertThat(target().request().orElseThrow().failure()).contains("The draft changed");

        requests.submit(into, lab, false);
        authoring.runChecks(lab);
        assertThat(target().request().orElseThrow().failure()).contains("found errors");
        assertThat(target().publication()).isEmpty();
    }

    @Test
    void aRequestEndsWithThePermissionOfItsAuthor() {
        Person colleague = authoring.staff("Colleague", StaffRole.INSTRUCTOR);
        String theirs = authoring.upload();
        requests.submit(into, theirs, false);
        room.get(StaffTable.class).setRole(into, colleague.id(), StaffRole.ASSISTANT);
        authoring.runChecks(theirs);

        assertThat(authoring.publishing.usage(theirs).classes()).isZero();
    }

    private LabPublishing.Target target() {
        return authoring.publishing.targets(lab).getFirst();
    }
}
