package io.faultline.workbench.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class AttemptWorkersTest {
    @Test
    void anExamOvertakesOtherTasksButDoesNotStarveThem() {
        var nanos = new AtomicLong();
        var queued = new CompletableFuture<Boolean>();
        List<String> order = new CopyOnWriteArrayList<>();
        try (var pool = AttemptWorkers.newPool(1, nanos::incrementAndGet)) {
            Executor practice = AttemptWorkers.withPriority(pool, () -> false);
            practice.execute(queued::join);
            practice.execute(() -> order.add("old practice"));
            nanos.addAndGet(3_000_000_000L);
            practice.execute(() -> order.add("practice"));
            AttemptWorkers.withPriority(pool, () -> true).execute(() -> order.add("exam"));
            queued.complete(true);
        }
        assertThat(order).containsExactly("old practice", "exam", "practice");
    }
}
