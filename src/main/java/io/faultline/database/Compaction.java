package io.faultline.database;

import org.h2.engine.Database;
import org.h2.mvstore.MVStore;

/// Frees the space of old commits while the database is open.
///
/// H2 writes each commit as a chunk, and can reuse the chunk only when none of its pages is current. Its background
/// writer moves the last pages out of old chunks, but `WRITE_DELAY=0` turns that writer off.
final class Compaction {
    private static final int TARGET_FILL_PERCENT = 50;
    private static final int BYTES_PER_STEP = 1 << 20;

    private Compaction() {}

    /// Rewrites up to 1 MB of pages if the chunks are less than half full.
    static void step(Database engine) {
        MVStore store = engine.getStore().getMvStore();
        if (store.compact(TARGET_FILL_PERCENT, BYTES_PER_STEP)) {
            store.tryCommit();
        }
    }
}
