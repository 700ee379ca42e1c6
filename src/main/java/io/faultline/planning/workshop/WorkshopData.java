package io.faultline.planning.workshop;

import java.util.List;
import org.springframework.stereotype.Component;

/// Supports the export and deletion of a facilitator's data. The caller has checked the right to do so.
@Component
public final class WorkshopData {

    private final WorkshopStore store;
    private final WorkshopChanges changes;

    WorkshopData(WorkshopStore store, WorkshopChanges changes) {
        this.store = store;
        this.changes = changes;
    }

    /// Returns the JSON text of a stored inventory.
    public static String unpack(String stored) {
        return StoredText.unpack(stored);
    }

    /// Drops the cached inputs of workshops and updates their open pages, once the transaction that deletes them
    /// has committed.
    public void evict(List<WorkshopId> ids) {
        WorkshopChanges.afterCommit(() -> ids.forEach(store::forget));
        ids.forEach(changes::publish);
    }
}
