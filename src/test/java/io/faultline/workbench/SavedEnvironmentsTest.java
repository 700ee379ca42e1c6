package io.faultline.workbench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.account.Admission;
import io.faultline.blueprint.edit.EnvironmentDocument;
import io.faultline.blueprint.edit.InvalidEditException;
import io.faultline.blueprint.edit.ItemKind;
import io.faultline.course.CourseRoom;
import io.faultline.course.store.GuestTables;
import io.faultline.kernel.SimTime;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.sandbox.Prepared;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.security.access.AccessDeniedException;

@Tag("database")
class SavedEnvironmentsTest {

    private final CourseRoom room = new CourseRoom().started();
    private final SavedEnvironments environments = room.bench.environments;
    private final Workbench workbench = room.bench.workbench;
    private final EnvironmentDocument twoHosts = EnvironmentDocument.read("Two hosts.yaml", "hosts: [HV01, HV02]");

    @AfterEach
    void signOut() {
        room.accounts.actAsNobody();
    }

    @Test
    void onlyTheOwnerSeesChangesAndDeletesAnEnvironment() {
        Admission ada = room.learner("Ada");
        var stored = environments.find(environments.create(twoHosts)).orElseThrow();
        AttemptId sandbox = environments.start(twoHosts);

        assertThat(environments.findSandbox(stored.document())).contains(sandbox);
        assertThat(environments.findSandbox(twoHosts.withName("Other"))).isEmpty();

        room.atTheDesk();
        assertThat(environments.findSandbox(twoHosts)).isEmpty();
        assertThat(environments.list()).isEmpty();
        assertThat(environments.find(stored.id())).isEmpty();
        assertThatThrownBy(() -> environments.save(stored, twoHosts.withName("Mine")))
                .isInstanceOf(InvalidEditException.class);
        assertThatThrownBy(() -> environments.findOrCreateFrom(sandbox)).isInstanceOf(AccessDeniedException.class);
        environments.delete(stored.id());

        room.accounts.actAs(ada);
        assertThat(environments.find(stored.id())).contains(stored);
        environments.delete(stored.id());
        assertThat(environments.list()).isEmpty();
        assertThat(workbench.enter(sandbox).title()).isEqualTo("Two hosts");
    }

    @Test
    void aStalePageCannotOverwriteAChange() {
        room.learner("Ada");
        var first = environments.find(environments.create(twoHosts)).orElseThrow();
        var second = environments.save(first, twoHosts.withName("Second"));

        assertThatThrownBy(() -> environments.save(first, twoHosts)).hasMessageContaining("another tab");
        assertThat(environments.find(first.id())).contains(second);
    }

    @Test
    void copiesAreNumberedUpToTheLimit() {
        room.learner("Ada");
        var longName = twoHosts.withName("x".repeat(EnvironmentDocument.MAX_NAME_LENGTH));
        for (int i = 0; i < SavedEnvironments.MAX_PER_PERSON; i++) {
            environments.create(longName);
        }

        assertThat(environments.list())
                .extracting(SavedEnvironments.Summary::name)
                .doesNotHaveDuplicates();
        assertThatThrownBy(() -> environments.create(twoHosts)).hasMessageContaining("up to 50 environments");
    }

    @Test
    void aSandboxLeadsBackToItsEnvironmentOrToOneCopyOfIt() {
        room.learner("Ada");
        long id = environments.create(twoHosts);
        AttemptId sandbox = environments.start(twoHosts);
        assertThat(environments.findOrCreateFrom(sandbox)).isEqualTo(id);

        environments.save(
                environments.find(id).orElseThrow(),
                twoHosts.without(twoHosts.items(ItemKind.HOST).getLast()));
        long copy = environments.findOrCreateFrom(sandbox);

        assertThat(environments.find(copy).orElseThrow().document().names(ItemKind.HOST))
                .hasSize(2);
        assertThat(environments.findOrCreateFrom(sandbox)).isEqualTo(copy);
    }

    @Test
    void anEditedEnvironmentLinksItsOwnerToTheEarlierSandboxUntilThatIsDeleted() {
        Admission ada = room.learner("Ada");
        AttemptId sandbox = environments.start(twoHosts);
        long id = environments.create(twoHosts);
        assertThat(environments.findEarlierSandbox(id)).isEmpty();

        environments.save(environments.find(id).orElseThrow(), twoHosts.withName("Renamed"));
        assertThat(environments.findEarlierSandbox(id))
                .contains(new SavedEnvironments.EarlierSandbox(sandbox, "Two hosts"));
        room.atTheDesk();
        assertThat(environments.findEarlierSandbox(id)).isEmpty();

        room.accounts.actAs(ada);
        workbench.deleteSandboxes(List.of(sandbox));
        assertThat(environments.findEarlierSandbox(id)).isEmpty();
        assertThat(environments.find(id)).isPresent();
    }

    @Test
    void anImportedInventoryIsNotCopiedOutOfItsWorkshop() {
        room.learner("Ada");
        AttemptId sandbox = workbench
                .openLarge(new Prepared("Customer", twoHosts.yaml(), List.of(), SimTime.ZERO))
                .join();

        assertThatThrownBy(() -> environments.findOrCreateFrom(sandbox)).isInstanceOf(AccessDeniedException.class);
    }

    @Test
    void theWorkOfAGuestMovesToTheAccount() {
        Admission ada = room.learner("Ada");
        Admission guest = room.accounts.guests.create();
        GuestTables guests = room.get(GuestTables.class);
        room.accounts.actAs(guest);

        long id = environments.create(twoHosts);

        guests.transferWork(guest.person().id(), ada.person().id());
        room.accounts.actAs(ada);
        assertThat(environments.find(id)).isPresent();
    }
}
