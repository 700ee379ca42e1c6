package io.faultline.course;

import io.faultline.course.store.RegradeTables;
import org.springframework.stereotype.Component;

/// Reports the backlog of regrades to monitoring. Nobody needs to be signed in.
@Component
public final class RegradeQueue {
    private final RegradeTables tables;

    RegradeQueue(RegradeTables tables) {
        this.tables = tables;
    }

    /// Returns the number of attempts that running regrades have not replayed yet, on all servers together.
    public int waitingAttempts() {
        return tables.countPending();
    }
}
