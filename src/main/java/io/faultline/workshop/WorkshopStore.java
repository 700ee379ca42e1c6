package io.faultline.workshop;

import io.faultline.advisor.Scenario;
import io.faultline.inventory.InventoryJson;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.model.RestrictedException;
import io.faultline.workshop.WorkshopRepository.Header;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.Consumer;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// What the workshop services share: the tables, changes under a workshop's lock, and the inputs of recent
/// workshops.
@Component
final class WorkshopStore {

    private static final int CACHED_INPUTS = 12;

    private final WorkshopRepository workshops;
    private final ParticipantRepository participants;
    private final TransactionOperations transactions;
    private final WorkshopChanges changes;
    private final InstantSource clock;
    private final Workbench workbench;
    private final SequencedMap<WorkshopId, WorkshopInputs> inputs = new LinkedHashMap<>(16, 0.75f, true);

    WorkshopStore(
            JdbcClient sql,
            TransactionOperations transactions,
            WorkshopChanges changes,
            InstantSource clock,
            Workbench workbench) {
        this.workbench = workbench;
        this.workshops = new WorkshopRepository(sql);
        this.participants = new ParticipantRepository(sql);
        this.transactions = transactions;
        this.changes = changes;
        this.clock = clock;
    }

    /// Refuses a caller who is sitting an exam that closes the advisor.
    void requireAdvisor() {
        RestrictedException.throwIf(workbench.restrictions().advisor());
    }

    WorkshopRepository workshops() {
        return workshops;
    }

    ParticipantRepository participants() {
        return participants;
    }

    Instant now() {
        return clock.instant();
    }

    /// Runs a change in one transaction, one at a time for each workshop, and then tells the open pages.
    void change(WorkshopId id, Consumer<Header> work) {
        requireAdvisor();
        transactions.executeWithoutResult(_ -> {
            workshops.touch(id, now());
            work.accept(workshops.find(id).orElseThrow(WorkshopStore::noAccess));
        });
        changes.publish(id);
    }

    /// Returns the inputs at the given revision or a later one.
    WorkshopInputs inputs(Header workshop) {
        synchronized (inputs) {
            WorkshopInputs cached = inputs.get(workshop.id());
            if (cached != null && cached.revision() >= workshop.revision()) {
                return cached;
            }
            var stored = workshops.inputs(workshop.id());
            var loaded = WorkshopInputs.of(
                    stored.revision(),
                    Scenario.of("the scenario", stored.scenario()),
                    stored.options(),
                    stored.inventory().map(StoredText::unpack).map(InventoryJson::read));
            inputs.put(workshop.id(), loaded);
            if (inputs.size() > CACHED_INPUTS) {
                inputs.pollFirstEntry();
            }
            return loaded;
        }
    }

    void forget(WorkshopId id) {
        synchronized (inputs) {
            inputs.remove(id);
        }
    }

    static AccessDeniedException noAccess() {
        return new AccessDeniedException("The workshop was not found, or you do not have access to it.");
    }
}
