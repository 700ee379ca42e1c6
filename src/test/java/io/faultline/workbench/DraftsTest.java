package io.faultline.workbench;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.AccountRoom;
import io.faultline.account.Admission;
import io.faultline.account.EnrolResult;
import io.faultline.account.access.Oversight;
import io.faultline.account.person.NameScope;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Task;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DraftsTest {
    private final AccountRoom room = new AccountRoom();
    private final BenchRoom bench = new BenchRoom(room, new Nobody(), LabLibrary.shipped());
    private final Drafts drafts = bench.drafts;
    private final Admission zoe = enrol("Zoë");
    private final AttemptId attempt = attempt();

    @AfterEach
    void nobodyStaysSignedIn() {
        room.actAsNobody();
    }

    @Test
    void whatWasTypedLastIsKeptForEachQuestion() {
        drafts.keep(attempt, "why", "Because");
        drafts.keep(attempt, "why", "Because the votes");
        drafts.keep(attempt, "seconds", "24");
        assertThat(drafts.of(attempt)).isEqualTo(Map.of("why", "Because the votes", "seconds", "24"));
        drafts.keep(attempt, "seconds", "");
        assertThat(drafts.of(attempt)).containsOnlyKeys("why");
    }

    @Test
    void aDraftIsItsOwnersAlone() {
        drafts.keep(attempt, "why", "Because");
        room.actAs(enrol("Bo"));
        drafts.keep(attempt, "why", "Nonsense");
        drafts.keep(attempt, "seconds", "1");
        assertThat(drafts.of(attempt)).isEmpty();
        room.actAs(zoe);
        assertThat(drafts.of(attempt)).isEqualTo(Map.of("why", "Because"));
    }

    @Test
    void aTextLongerThanAnAnswerIsCut() {
        drafts.keep(attempt, "why", "x".repeat(30_000));
        assertThat(drafts.of(attempt).get("why")).hasSize(20_000);
    }

    private AttemptId attempt() {
        room.actAs(zoe);
        return bench.workbench.open(new Task.FreeBench("four-nodes-san"));
    }

    private Admission enrol(String name) {
        return ((EnrolResult.Enrolled) room.accounts.enrol(NameScope.of("class", 1), name)).admission();
    }

    private static final class Nobody implements Oversight {
        @Override
        public boolean mayLookAt(Person instructor, PersonId learner) {
            return false;
        }

        @Override
        public Set<PersonId> seenBy(Person instructor, Collection<PersonId> people) {
            return Set.of();
        }
    }
}
