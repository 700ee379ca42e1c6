package io.faultline.planning.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.planning.result.DesignResult;
import io.faultline.testing.SharedAssessments;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// The calculated RPO and RTO of a design contain what its simulation measures.
@Tag("long")
class ClaimsTest {
    private static final int RUNS = 3;

    @TestFactory
    List<DynamicTest> claimsHold() throws IOException {
        List<Scenario> all = Scenarios.all();
        assertThat(all).hasSizeGreaterThanOrEqualTo(30);
        return all.stream()
                .map(one -> DynamicTest.dynamicTest(one.name(), () -> holds(one)))
                .toList();
    }

    private static void holds(Scenario scenario) {
        List<DesignResult> designs = SharedAssessments.of(scenario).designs();
        assertThat(designs).isNotEmpty();
        for (DesignResult design : designs) {
            if (SimulationCoverage.whyTooLarge(design.design()).isPresent()) {
                assertThat(design.design().topology().primaryHosts()).isGreaterThan(64);
                continue;
            }
            assertThat(new Proof(design, ProductLimits.shipped(), RUNS, 1).run().evidence())
                    .as(design.title())
                    .allMatch(one -> one.runs().size() == RUNS)
                    .flatExtracting(one -> one.runs().stream()
                            .filter(run -> !run.withinEstimate())
                            .map(run -> run.accident() + ": " + run.rpo() + " lost, back after " + run.rto())
                            .toList())
                    .isEmpty();
        }
    }
}
