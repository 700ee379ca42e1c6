package io.faultline.planning.workshop;

import io.faultline.coordination.ChangeFeed;
import io.faultline.planning.inventory.Inventory;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Tells open pages on every server that a workshop has changed. It passes on no data: each page reads what its
/// viewer may see.
@Component
public final class WorkshopChanges {

    /// The topic in the [ChangeFeed]. Its keys are the IDs of workshops.
    static final String TOPIC = "workshop";

    private static final Logger LOG = LoggerFactory.getLogger(WorkshopChanges.class);

    private final ChangeFeed feed;
    private final Set<Page> pages = ConcurrentHashMap.newKeySet();
    private final List<Consumer<Optional<Inventory>>> inventoryListeners = new CopyOnWriteArrayList<>();

    private record Page(WorkshopId workshop, Runnable changed) {}

    WorkshopChanges(ChangeFeed feed) {
        this.feed = feed;
        feed.subscribe(TOPIC, new ChangeFeed.Listener() {
            @Override
            public void changed(String key) {
                WorkshopId.parse(key).ifPresent(WorkshopChanges.this::updatePages);
            }

            @Override
            public void catchUp() {
                pages.forEach(page -> runInBackground(page.changed()));
            }
        });
    }

    /// Starts to listen for changes to a workshop.
    ///
    /// @param changed is called on a thread of its own after each commit, and whenever one may have been missed
    /// @return ends the subscription
    public Runnable subscribe(WorkshopId workshop, Runnable changed) {
        var page = new Page(workshop, changed);
        pages.add(page);
        return () -> pages.remove(page);
    }

    /// Adds a listener that drops what it has derived from an inventory when any server deletes that inventory.
    /// It receives the inventory if this server still has it in memory.
    public void onInventoryDeleted(Consumer<Optional<Inventory>> listener) {
        inventoryListeners.add(listener);
    }

    /// Announces a change when the current transaction commits. The other servers are notified by the commit
    /// itself, so they see the change even if this server dies.
    void publish(WorkshopId workshop) {
        feed.publish(TOPIC, workshop.toString());
        afterCommit(() -> updatePages(workshop));
    }

    void inventoryDeleted(Optional<Inventory> inventory) {
        inventoryListeners.forEach(listener -> listener.accept(inventory));
    }

    private void updatePages(WorkshopId workshop) {
        for (Page page : pages) {
            if (page.workshop().equals(workshop)) {
                runInBackground(page.changed());
            }
        }
    }

    static void afterCommit(Runnable action) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                action.run();
            }
        });
    }

    static void runInBackground(Runnable update) {
        Thread.ofVirtual()
                .uncaughtExceptionHandler((_, fault) -> LOG.warn("A change to a workshop was not applied", fault))
                .start(update);
    }
}
