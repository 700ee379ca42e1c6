package io.faultline.course.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.AccountRoom;
import io.faultline.account.Admission;
import io.faultline.account.person.PersonId;
import io.faultline.course.CourseRoom;
import io.faultline.course.RosterMerges;
import io.faultline.course.administration.Undo;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.ClassResult;
import io.faultline.course.membership.MergeRequest;
import io.faultline.course.store.ClassSettingsTable;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `ClassRolesTest` and `ServiceRolesTest` try every method as every role.
@Tag("database")
class ClassMessagesTest {

    private final CourseRoom room = new CourseRoom().started();
    private final ClassId classId = room.theClass().id();
    private final Announcements announcements = room.get(Announcements.class);
    private final HelpRequests requests = room.get(HelpRequests.class);
    private final LearnerInboxes inboxes = room.get(LearnerInboxes.class);
    private final Admission ada = room.learner("Ada");
    private final Admission bo = room.learner("Bo");

    @AfterEach
    void signOut() {
        room.accounts.actAsNobody();
    }

    @Test
    void anAnnouncementReachesOnlyItsRecipientsUntilItIsReadWithdrawnOrOld() {
        long toAll = send(Optional.empty(), " <b>All</b>\0 ");
        long toAda = send(Optional.of(ada.person().id()), "Only Ada");
        assertThat(unread(bo)).containsExactly("<b>All</b>\uFFFD");
        List.of(toAll, toAll, toAda).forEach(inboxes::markRead);
        assertThat(unread(bo)).isEmpty();
        assertThat(inboxes.find().announcements()).hasSize(1);
        assertThat(unread(ada)).hasSize(2);

        room.atTheDesk();
        assertThat(announcements.findSent(classId))
                .extracting(Announcements.Sent::readBy)
                .containsExactly(0, 1);
        announcements.withdraw(classId, toAll);
        assertThat(unread(ada)).containsExactly("Only Ada");
        room.accounts.clock.pass(Duration.ofDays(8));
        assertThat(unread(ada)).isEmpty();
    }

    @Test
    void blankAndOverlongMessagesAreRefused() {
        String longest = "x".repeat(MessageText.MAX_LENGTH);
        assertThat(requests.ask(Optional.empty(), longest + "x")).isPresent();
        assertThat(waiting()).isEmpty();
        assertThat(announcements.send(classId, Optional.empty(), " \n")).contains("Enter a message.");
        assertThat(announcements.send(classId, Optional.empty(), longest + "x")).isPresent();
        send(Optional.empty(), longest);
        assertThat(unread(ada)).containsExactly(longest);
    }

    @Test
    void anotherClassCannotReachTheLearnersOrTheirMessages() {
        long sent = send(Optional.empty(), "Ours");
        ask(ada, Optional.empty(), "Help");
        long request = waiting().getFirst().id();
        ClassId other = ((ClassResult.Created)
                        room.courses.createClass(room.theClass().course(), "Other"))
                .created()
                .id();

        assertThat(announcements.send(other, Optional.empty(), "Theirs")).isEmpty();
        assertThat(announcements.send(other, Optional.of(ada.person().id()), "Theirs"))
                .isPresent();
        announcements.withdraw(other, sent);
        requests.resolve(other, request);

        assertThat(requests.findWaiting(other)).isEmpty();
        assertThat(waiting()).hasSize(1);
        assertThat(unread(ada)).containsExactly("Ours");
    }

    @Test
    void askingAgainKeepsThePlaceInTheQueue() {
        ask(ada, Optional.empty(), "First");
        long outdated = waiting().getFirst().id();
        ask(bo, Optional.empty(), "");
        ask(ada, Optional.empty(), "Changed");
        room.atTheDesk();
        requests.resolve(classId, outdated);
        assertThat(waiting()).extracting(HelpRequest::message).containsExactly("Changed", "");

        requests.resolve(classId, waiting().getFirst().id());
        room.accounts.actAs(bo);
        assertThat(inboxes.find().waitingForHelp()).isTrue();
        requests.cancel();
        assertThat(waiting()).isEmpty();
    }

    @Test
    void aRequestLinksOnlyAnOwnAttemptThatTheStaffMayOpen() {
        var ofBo = Optional.of(room.bench.workbench.open(new Task.FreeBench("two-nodes-san")));
        ask(bo, ofBo, "");
        ask(ada, ofBo, "");
        assertThat(waiting()).extracting(HelpRequest::attempt).isEqualTo(List.of(ofBo, Optional.empty()));

        room.accounts
                .database
                .sql()
                .sql("update attempt set blueprint_name = 'confidential'")
                .update();
        ask(bo, ofBo, "");
        assertThat(waiting().getFirst().attempt()).isEmpty();
    }

    @Test
    void anUpdateFromAnotherPageKeepsTheLinkToTheAttempt() {
        var ofBo = Optional.of(room.bench.workbench.open(new Task.FreeBench("two-nodes-san")));
        ask(ada, Optional.empty(), "Of Ada");
        ask(bo, ofBo, "First");
        assertThat(requests.findOwnMessage()).isEqualTo("First");

        ask(bo, Optional.empty(), "Second");
        assertThat(waiting()).extracting(HelpRequest::attempt).containsExactlyInAnyOrder(ofBo, Optional.empty());

        ask(bo, Optional.empty(), "Third");
        requests.cancel();
        assertThat(requests.findOwnMessage()).isEmpty();
        ask(bo, Optional.empty(), "Fourth");
        assertThat(waiting()).allMatch(request -> request.attempt().isEmpty());
    }

    @Test
    void aWithdrawnLearnerAndAnArchivedClassHaveNoMessages() {
        send(Optional.empty(), "Hello");
        ask(ada, Optional.empty(), "");
        room.enrolments.leave(classId, ada.person().id(), room.accounts.clock.instant());
        assertThat(inboxes.find()).isEqualTo(LearnerInbox.EMPTY);
        assertThat(requests.ask(Optional.empty(), "")).isPresent();
        assertThat(waiting()).isEmpty();

        room.get(ClassSettingsTable.class).archive(classId, room.accounts.clock.instant());
        assertThat(unread(bo)).isEmpty();
        assertThat(requests.ask(Optional.empty(), "")).isPresent();
    }

    @Test
    void aRestartKeepsAnnouncementsReadMarksAndRequests() {
        long read = send(Optional.empty(), "Read");
        send(Optional.empty(), "Unread");
        ask(ada, Optional.empty(), "Help");
        inboxes.markRead(read);

        var restarted = new CourseRoom(LabLibrary.shipped(), new AccountRoom(room.accounts.database));
        List<LearnerInbox> received = new ArrayList<>();
        restarted.get(LearnerInboxes.class).watch(() -> true, received::add);
        restarted.get(LearnerPages.class).refresh();

        assertThat(received.getLast().unread())
                .extracting(Announcement::message)
                .containsExactly("Unread");
        assertThat(received.getLast().waitingForHelp()).isTrue();
    }

    @Test
    void aMergeMovesMessagesAndItsUndoReturnsThem() {
        long readByBoth = send(Optional.empty(), "All");
        send(Optional.of(bo.person().id()), "For Bo");
        for (Admission learner : List.of(ada, bo)) {
            ask(learner, Optional.empty(), "");
            inboxes.markRead(readByBoth);
        }
        room.atTheDesk();
        var merges = room.get(RosterMerges.class);
        merges.merge(merges.preview(
                        new MergeRequest(classId, ada.person().id(), bo.person().id(), true))
                .orElseThrow());
        assertThat(unread(ada)).containsExactly("For Bo");
        assertThat(waiting()).extracting(HelpRequest::learner).containsExactly(ada.person(), ada.person());

        long action = room.accounts
                .database
                .sql()
                .sql("select id from undoable_action")
                .query(Long.class)
                .single();
        assertThat(room.get(Undo.class).undo(action)).isEmpty();
        assertThat(unread(ada)).isEmpty();
        assertThat(unread(bo)).containsExactly("For Bo");
        assertThat(waiting()).extracting(HelpRequest::learner).containsExactly(ada.person(), bo.person());
    }

    private long send(Optional<PersonId> learner, String message) {
        room.atTheDesk();
        assertThat(announcements.send(classId, learner, message)).isEmpty();
        return announcements.findSent(classId).getFirst().announcement().id();
    }

    private void ask(Admission learner, Optional<AttemptId> attempt, String message) {
        room.accounts.clock.pass(Duration.ofSeconds(1));
        room.accounts.actAs(learner);
        assertThat(requests.ask(attempt, message)).isEmpty();
    }

    private List<String> unread(Admission learner) {
        room.accounts.actAs(learner);
        return inboxes.find().unread().stream().map(Announcement::message).toList();
    }

    private List<HelpRequest> waiting() {
        room.atTheDesk();
        return requests.findWaiting(classId);
    }
}
