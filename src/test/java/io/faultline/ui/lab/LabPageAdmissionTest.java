package io.faultline.ui.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LabPageAdmissionTest {
    private final LabPageAdmission admission = new LabPageAdmission(1, Duration.ZERO);

    private boolean isAnotherRequestAdmitted() {
        return CompletableFuture.supplyAsync(
                        () -> {
                            admission.requestStart(null, null);
                            boolean admitted = admission.admit();
                            admission.requestEnd(null, null, null);
                            return admitted;
                        },
                        Thread::startVirtualThread)
                .join();
    }

    @Test
    void aRequestKeepsOnePermitUntilItEnds() {
        admission.requestStart(null, null);
        assertThat(admission.admit()).isTrue();
        assertThat(admission.admit()).as("a second navigation in the request").isTrue();
        assertThat(isAnotherRequestAdmitted()).isFalse();
        assertThat(isAnotherRequestAdmitted()).isFalse();

        admission.requestEnd(null, null, null);

        assertThat(isAnotherRequestAdmitted()).isTrue();
    }

    @Test
    void aNavigationOutsideARequestTakesNoPermit() {
        assertThat(admission.admit()).isFalse();
        assertThat(isAnotherRequestAdmitted()).isTrue();
    }
}
