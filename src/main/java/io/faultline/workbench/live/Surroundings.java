package io.faultline.workbench.live;

import io.faultline.workbench.model.Wall;
import io.faultline.workbench.replay.Replay;
import io.faultline.workbench.replay.Tasks;
import io.faultline.workbench.store.AttemptLeases;
import io.faultline.workbench.store.AttemptTables;
import io.faultline.workbench.store.Journal;
import io.faultline.workbench.store.JournalTables;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;

/// What every attempt shares with the others.
public record Surroundings(
        Wall wall,
        Executor workers,
        Journal journal,
        JournalTables lines,
        AttemptTables attempts,
        Tasks tasks,
        Replay replay,
        Overload overload,
        ScriptScheduler scheduler,
        ScriptMemoryPool scriptMemory) {
    private static final Logger LOG = LoggerFactory.getLogger(Surroundings.class);

    public AttemptLeases leases() {
        return journal.leases();
    }

    /// Runs a write outside the journal that an attempt can do without. It is skipped during an outage.
    void writeIfPossible(Runnable write) {
        try {
            if (!journal.isLate()) {
                write.run();
            }
        } catch (DataAccessException failure) {
            LOG.warn(
                    "The last visit or view of an attempt was not saved: {}",
                    failure.getMostSpecificCause().toString());
        }
    }
}
