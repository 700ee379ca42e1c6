package io.faultline.privacy;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.Admission;
import io.faultline.course.CourseRoom;
import io.faultline.course.classes.ClassId;
import io.faultline.course.live.Announcements;
import io.faultline.course.live.HelpRequest;
import io.faultline.course.live.HelpRequests;
import io.faultline.course.live.LearnerInboxes;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
class MessagePrivacyTest {

    private final PrivacyFixture fixture = PrivacyFixture.empty();
    private final CourseRoom room = fixture.room;

    @AfterEach
    void signOut() {
        room.accounts.actAsNobody();
    }

    @Test
    void messagesAreExportedAndErasedWithTheLearner() throws IOException {
        ClassId classId = fixture.courseClass.id();
        var announcements = room.get(Announcements.class);
        var requests = room.get(HelpRequests.class);
        room.learner("Bo Tanaka");
        requests.ask(Optional.empty(), "Same problem as Ada Byron");
        Admission ada = room.learner("Ada Byron");
        requests.ask(Optional.empty(), "question-qz");
        room.atTheDesk();
        announcements.send(classId, Optional.of(ada.person().id()), "reply-qz: ask Bo Tanaka");
        announcements.send(classId, Optional.empty(), "Ada Byron found a typo");
        room.accounts.actAs(ada);
        var inbox = room.get(LearnerInboxes.class);
        inbox.markRead(inbox.find().unread().getFirst().id());
        room.atTheDesk();

        assertThat(fixture.export(ada.person().id()).get("account.json"))
                .contains("question-qz", "reply-qz: ask [another learner]", "read_at")
                .doesNotContain("Same problem");

        LearnerSummary summary = fixture.data.find(classId, ada.person().id()).orElseThrow();
        assertThat(summary.counts().messages()).isEqualTo(2);

        fixture.erase(ada.person().id());
        assertThat(DatabaseText.columnsWith(fixture.sql, "Byron", "-qz")).isEmpty();
        assertThat(DatabaseText.rowCounts(fixture.sql)).containsEntry("announcement_read", 0L);
        assertThat(announcements.findSent(classId))
                .extracting(sent -> sent.announcement().message())
                .containsExactly("[deleted] found a typo");
        assertThat(requests.findWaiting(classId))
                .extracting(HelpRequest::message)
                .containsExactly("Same problem as [deleted]");
    }
}
