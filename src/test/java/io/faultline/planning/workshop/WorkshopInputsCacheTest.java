package io.faultline.planning.workshop;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.AccountRoom;
import io.faultline.planning.environment.TestInventories;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
@Tag("database")
class WorkshopInputsCacheTest {

    private final AccountRoom accounts = new AccountRoom();
    private final WorkshopServicesFixture services = new WorkshopServicesFixture(accounts);

    @AfterEach
    void signOut() {
        accounts.actAsNobody();
    }

    @Test
    void aDeletedInventoryIsAnnouncedAlsoAfterItHasLeftTheCache() {
        var announced = new AtomicInteger();
        services.changes.onInventoryDeleted(_ -> announced.incrementAndGet());
        var owner = accounts.guests.create();
        accounts.actAs(owner);
        WorkshopId imported = services.facilitation.create("Imported");
        WorkshopId typed = services.facilitation.create("Typed");
        services.facilitation.importInventory(imported, TestInventories.cluster(2, 4));
        services.workshops.inputs(imported, BrowserToken.NONE);
        services.workshops.inputs(typed, BrowserToken.NONE);
        for (int other = 0; other < WorkshopInputsCache.CAPACITY; other++) {
            accounts.actAs(accounts.guests.create());
            services.workshops.inputs(services.facilitation.create("Other"), BrowserToken.NONE);
        }

        accounts.actAs(owner);
        services.facilitation.delete(typed);
        assertThat(announced).hasValue(0);
        services.facilitation.delete(imported);
        assertThat(announced).hasValue(1);
    }
}
