package io.faultline.workbench.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ServerCapacityTest {
    private static final long GIB = 1L << 30;
    private final ServerCapacity capacity = new ServerCapacity(2, 4 * GIB);

    private boolean overloadedAfter(int seconds, int pages, boolean exam, int lagMillis, double heap) {
        for (int second = 0; second < seconds; second++) {
            capacity.update(new LoadSample(pages, exam, Duration.ofMillis(lagMillis), heap, 1));
        }
        return capacity.isOverloaded();
    }

    @Test
    void thePageLimitFollowsCoresAndHeap() {
        assertThat(new ServerCapacity(8, 16 * GIB).pageLimit()).isEqualTo(6_000);
        assertThat(new ServerCapacity(8, GIB).pageLimit()).isEqualTo(682);
        assertThat(overloadedAfter(60, 1_000, false, 200, 0.3)).isFalse();
        assertThat(overloadedAfter(1, 1_500, false, 0, 0.3)).isTrue();
        assertThat(overloadedAfter(1, 1_499, false, 0, 0.3)).isTrue();
        assertThat(overloadedAfter(1, 1_400, false, 0, 0.3)).isFalse();
        assertThat(overloadedAfter(1, 1_400, true, 0, 0.3)).isTrue();
    }

    @Test
    void oneClassOnASlowServerIsNormalLoad() {
        assertThat(overloadedAfter(60, 300, true, 5_000, 0.3)).isFalse();
        assertThat(capacity.isNearOverload()).isFalse();
    }

    @Test
    void slightLagIsNearOverloadWithoutRefusingWork() {
        assertThat(overloadedAfter(60, 900, false, 101, 0.3)).isFalse();
        assertThat(capacity.isNearOverload()).isTrue();
        assertThat(overloadedAfter(1, 900, false, 100, 0.3)).isFalse();
        assertThat(capacity.isNearOverload()).isFalse();
    }

    @Test
    void theServerStaysNearOverloadUntilLateSecondsAreMadeUp() {
        assertThat(overloadedAfter(3, 900, false, 900, 0.3)).isFalse();
        assertThat(overloadedAfter(2, 900, false, 0, 0.3)).isFalse();
        assertThat(capacity.isNearOverload()).isTrue();
        assertThat(overloadedAfter(1, 900, false, 0, 0.3)).isFalse();
        assertThat(capacity.isNearOverload()).isFalse();
    }

    @Test
    void onlySustainedLagRefusesWorkAndAdmissionResumes() {
        assertThat(overloadedAfter(4, 600, false, 900, 0.3)).isFalse();
        assertThat(overloadedAfter(60, 600, false, 900, 0.3)).isTrue();
        assertThat(overloadedAfter(4, 600, false, 0, 0.3)).isTrue();
        assertThat(overloadedAfter(1, 600, false, 0, 0.3)).isFalse();
    }

    @Test
    void theLagOfRepeatedGarbageCollectionsRefusesNobody() {
        for (int cycle = 0; cycle < 10; cycle++) {
            assertThat(overloadedAfter(10, 950, false, 1_000, 0.3)).isFalse();
            assertThat(overloadedAfter(20, 950, false, 50, 0.3)).isFalse();
        }
        assertThat(overloadedAfter(19, 950, false, 1_000, 0.3)).isFalse();
        assertThat(overloadedAfter(1, 950, false, 1_000, 0.3)).isTrue();
    }

    @Test
    void anExamToleratesOnlyFiveLateSeconds() {
        assertThat(overloadedAfter(4, 600, true, 101, 0.3)).isFalse();
        assertThat(overloadedAfter(1, 600, true, 101, 0.3)).isTrue();
    }

    @Test
    void aFullHeapRefusesWorkUntilThereIsRoom() {
        assertThat(overloadedAfter(1, 5, false, 0, 0.9)).isTrue();
        assertThat(overloadedAfter(1, 5, false, 0, 0.8)).isTrue();
        assertThat(overloadedAfter(1, 5, false, 0, 0.7)).isFalse();
    }

    @Test
    void pageLoadsArePacedOnlyDuringAnExam() {
        assertThat(admittedOf(3_000)).isEqualTo(3_000);
        capacity.update(new LoadSample(20, true, Duration.ZERO, 0.1, 1));
        assertThat(admittedOf(3_000)).isEqualTo(260);
        capacity.update(new LoadSample(200, true, Duration.ZERO, 0.1, 1));
        assertThat(admittedOf(3_000)).isZero();
        capacity.update(new LoadSample(200, true, Duration.ZERO, 0.1, 0.2));
        assertThat(admittedOf(3_000)).isEqualTo(2);
    }

    private long admittedOf(int loads) {
        return IntStream.range(0, loads).filter(_ -> capacity.tryAdmitVisitor()).count();
    }
}
