package io.faultline.workbench;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.coordination.Deployment;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A server that is stopped while labs are running leaves the last mark and the last view of each.
@Tag("long")
class StopTest {

    @Test
    void aStopWaitsForWhatIsBeingWritten() {
        try (TestBench bench = TestBench.inMemory()) {
            List<AttemptId> ids = new ArrayList<>();
            for (int i = 0; i < 12; i++) {
                ids.add(bench.open(TestBench.TASK));
            }
            for (int stop = 0; stop < 5; stop++) {
                ExecutorService workers = Executors.newFixedThreadPool(2);
                bench.live(workers);
                WorkbenchClock clock =
                        new WorkbenchClock(bench.attempts, bench.around, workers, () -> {}, Deployment.SINGLE);
                clock.start();
                ids.forEach(id -> bench.attempt(id).subscribe(true, view -> {}));
                ids.forEach(id ->
                        bench.attempt(id).submit("Stop-VM -Name WEB01 -TurnOff").join());
                clock.stop();
                assertThat(workers.isTerminated()).isTrue();
                for (AttemptId id : ids) {
                    Mark last = bench.around.lines().marks(id).getLast();
                    assertThat(bench.around
                                    .attempts()
                                    .keepsake(id)
                                    .orElseThrow()
                                    .at())
                            .isEqualTo(last.at());
                }
            }
        }
    }
}
