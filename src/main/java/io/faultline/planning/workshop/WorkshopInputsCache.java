package io.faultline.planning.workshop;

import io.faultline.advisor.ProductLimits;
import io.faultline.coordination.ChangeFeed;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.workshop.WorkshopRepository.Header;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/// The parsed inputs of recently used workshops.
///
/// Every read names the revision in the database, so no result depends on a notification. Notifications only take
/// the data that another server has deleted out of memory.
final class WorkshopInputsCache implements ChangeFeed.Listener {

    static final int CAPACITY = 12;

    private final WorkshopRepository workshops;
    private final AnswerRepository answers;
    private final WorkshopChanges changes;
    private final SequencedMap<WorkshopId, CachedInputs> inputs = new LinkedHashMap<>(16, 0.75f, true);

    /// The workshops whose inventory has left this cache. Results that were derived from it may still be in memory.
    private final Set<WorkshopId> evicted = new HashSet<>();

    private record CachedInputs(WorkshopInputs value, int priceRevision) {}

    WorkshopInputsCache(WorkshopRepository workshops, AnswerRepository answers, WorkshopChanges changes) {
        this.answers = answers;
        this.workshops = workshops;
        this.changes = changes;
    }

    /// Returns the inputs at the revision of the header or a later one.
    synchronized WorkshopInputs get(
            Header workshop, LocalDate today, ProductLimits limits, Optional<StandardPolicy> standard) {
        CachedInputs cached =
                inputs.computeIfPresent(workshop.id(), (_, known) -> refresh(known, today, limits, standard));
        if (cached != null
                && cached.value().revision() == workshop.revision()
                && cached.priceRevision() == workshop.priceRevision()) {
            return cached.value();
        }
        var stored = answers.find(workshop.id()).orElseThrow(WorkshopStore::noAccess);
        if (stored.inventory().isEmpty()) {
            forget(workshop.id());
        }
        var version = WorkshopInputs.Version.of(stored.revision(), stored.answers(), standard);
        var loaded = cached != null && cached.value().version().equals(version)
                ? cached.value().withPrices(stored.answers().given().prices())
                : stored.resolve(today, limits, standard);
        inputs.put(workshop.id(), new CachedInputs(loaded, workshop.priceRevision()));
        if (inputs.size() > CAPACITY) {
            var oldest = inputs.pollFirstEntry();
            if (oldest.getValue().value().inventory().isPresent()) {
                evicted.add(oldest.getKey());
            }
        }
        return loaded;
    }

    private static CachedInputs refresh(
            CachedInputs cached, LocalDate today, ProductLimits limits, Optional<StandardPolicy> standard) {
        WorkshopInputs known = cached.value();
        return known.today().equals(today)
                        && known.standard().equals(standard)
                        && known.limits().canonicalText().equals(limits.canonicalText())
                ? cached
                : new CachedInputs(
                        WorkshopInputs.of(
                                known.revision(), known.answers(), known.inventory(), today, limits, standard),
                        cached.priceRevision());
    }

    /// Drops the inputs of a workshop that has been deleted, or whose inventory has.
    synchronized void forget(WorkshopId id) {
        Optional<Inventory> inventory = Optional.ofNullable(inputs.remove(id))
                .flatMap(cached -> cached.value().inventory());
        if (evicted.remove(id) || inventory.isPresent()) {
            changes.inventoryDeleted(inventory);
        }
    }

    @Override
    public void changed(String key) {
        WorkshopId.parse(key).ifPresent(id -> WorkshopChanges.runInBackground(() -> forgetIfDeleted(id)));
    }

    @Override
    public void catchUp() {
        WorkshopChanges.runInBackground(() -> cachedIds().forEach(this::forgetIfDeleted));
    }

    private synchronized List<WorkshopId> cachedIds() {
        return Stream.concat(inputs.keySet().stream(), evicted.stream()).toList();
    }

    private synchronized void forgetIfDeleted(WorkshopId id) {
        CachedInputs cached = inputs.get(id);
        boolean hadInventory = evicted.contains(id)
                || (cached != null && cached.value().inventory().isPresent());
        if (hadInventory
                ? !workshops.hasInventory(id)
                : (cached != null && workshops.find(id).isEmpty())) {
            forget(id);
        }
    }
}
