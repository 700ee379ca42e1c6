package io.faultline.account;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;

/// Writes that no request waits for and that must outlast a database outage. Each must be safe to repeat.
///
/// A session adds at most four, and no session begins during an outage, which limits the queue.
final class PendingWrites {

    private static final Logger LOG = LoggerFactory.getLogger(PendingWrites.class);

    private final Queue<Runnable> queue = new ConcurrentLinkedQueue<>();

    void add(Runnable write) {
        queue.add(write);
    }

    void runOrAdd(Runnable write) {
        try {
            write.run();
        } catch (DataAccessException unavailable) {
            LOG.debug("The end of a sign-in is stored when the database is available", unavailable);
            queue.add(write);
        }
    }

    /// Runs the writes until one fails, which then goes to the end of the queue.
    void runAll() {
        for (Runnable write = queue.poll(); write != null; write = queue.poll()) {
            try {
                write.run();
            } catch (DataAccessException unavailable) {
                queue.add(write);
                throw unavailable;
            }
        }
    }
}
