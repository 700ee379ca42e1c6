package io.faultline.workshop.analysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.advisor.Advisor;
import io.faultline.assessment.Assessment;
import io.faultline.assessment.PlanningProgress;
import io.faultline.workshop.link.Founding;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class AssessmentQueueTest {

    private final AssessmentQueue queue = new AssessmentQueue(1, 2);
    private final List<String> order = new CopyOnWriteArrayList<>();

    @Test
    void assessmentsStartInOrderAndOneTooManyIsRefused() {
        var waiting = queue.run(PlanningProgress.NONE, () -> {
            var both = List.of(enqueue("first", 1), enqueue("second", 2));
            assertThatThrownBy(() -> queue.run(PlanningProgress.NONE, () -> order.add("third")))
                    .isInstanceOf(QueueFullException.class);
            assertThat(order).isEmpty();
            return both;
        });
        waiting.forEach(CompletableFuture::join);

        assertThat(order).containsExactly("first", "second");
        assertThat(queue.size()).isZero();
    }

    @Test
    void aCancelledAssessmentGivesUpItsPlace() {
        queue.run(PlanningProgress.NONE, () -> {
                    enqueue("cancelled", 1).cancel(false);
                    return enqueue("newer", 1);
                })
                .join();

        assertThat(order).containsExactly("newer");
    }

    @Test
    void aFullQueueRefusesOnlyScenariosThatAreNotAssessedYet() {
        var single = new AssessmentQueue(1, 0);
        var analysis = new ScenarioAnalysis(Advisor.shipped(), Founding.STORAGE_MOVE.scenario(), single);

        assertThatThrownBy(() -> single.run(PlanningProgress.NONE, analysis::assessment))
                .isInstanceOf(QueueFullException.class);
        Assessment finished = analysis.assessment();
        assertThat(single.<Assessment>run(PlanningProgress.NONE, analysis::assessment))
                .isSameAs(finished);
    }

    /// Returns once the work waits at the expected position.
    private CompletableFuture<Boolean> enqueue(String name, int expected) {
        var placed = new CompletableFuture<Boolean>();
        CompletableFuture<Boolean> result = BackgroundCalculation.start(
                progress -> queue.run(progress, () -> order.add(name)),
                new QueueProgress(PlanningProgress.NONE, position -> {
                    if (position == expected) {
                        placed.complete(true);
                    }
                }),
                Thread::startVirtualThread);
        assertThat(placed).succeedsWithin(Duration.ofMinutes(1));
        return result;
    }
}
