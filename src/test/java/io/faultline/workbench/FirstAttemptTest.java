package io.faultline.workbench;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.AccountRoom;
import io.faultline.account.EnrolResult;
import io.faultline.account.access.Oversight;
import io.faultline.account.person.NameScope;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.workbench.model.Task;
import io.faultline.workbench.model.Terms;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FirstAttemptTest {
    private final AccountRoom room = new AccountRoom();

    @AfterEach
    void signOut() {
        room.actAsNobody();
    }

    @Test
    void otherLearnersNeedNotWaitForTheTransactionOfTheFirstAttemptAtALab() {
        room.actAs(((EnrolResult.Enrolled) room.accounts.enrol(NameScope.of("class", 1), "First")).admission());
        var workbench = new BenchRoom(room, room.wiring().get(Oversight.class), LabLibrary.shipped()).workbench;
        List<String> committedRevisions = new ArrayList<>();

        workbench.open(
                new Task.OfLab("pull-the-plug"),
                Terms.of(Mode.GUIDED, 1),
                _ -> CompletableFuture.runAsync(() -> room.database
                                .sql()
                                .sql("select lab_id from lab_revision")
                                .query(row -> {
                                    committedRevisions.add(row.getString(1));
                                }))
                        .join());

        assertThat(committedRevisions).containsExactly("pull-the-plug");
    }
}
