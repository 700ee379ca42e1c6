package io.faultline.planning.workshop.analysis;

import io.faultline.planning.assessment.current.OverviewBuilder;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.current.EnvironmentOverview;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.status.ClusterAssessment;
import io.faultline.planning.status.ResilienceStatus;
import java.util.List;
import java.util.Optional;

/// The assessment of an environment as it is, to which simulated failures can be added.
public final class TodayAssessment {
    private final ClusterAssessment assessment;
    private final OverviewBuilder overview;

    /// The rows that the sandbox and `audit` have too, and the headline, findings and capacity around them.
    public record Result(ResilienceStatus status, EnvironmentOverview overview) {}

    TodayAssessment(ClusterAssessment assessment, OverviewBuilder overview) {
        this.assessment = assessment;
        this.overview = overview;
    }

    /// Returns the result.
    ///
    /// @param current the result of the current design; empty until it is calculated, and without an inventory
    /// @param simulated all failures of the current state, or none
    public Result with(Optional<DesignResult> current, List<FailureResult> simulated) {
        ResilienceStatus status = assessment.withSweep(simulated);
        return new Result(status, overview.build(current, simulated, status.compliance(), status::covers));
    }
}
