package io.faultline.course;

import io.faultline.coordination.StoredQueue;
import io.faultline.course.store.RegradeTables;
import org.springframework.stereotype.Component;

/// Counts the attempts that running regrades have not replayed yet.
@Component
public final class RegradeQueue implements StoredQueue {
    private final RegradeTables tables;

    RegradeQueue(RegradeTables tables) {
        this.tables = tables;
    }

    @Override
    public String name() {
        return "regrades";
    }

    @Override
    public long length() {
        return tables.countPending();
    }
}
