package io.faultline.planning.workshop.analysis;

import io.faultline.advisor.Advisor;
import io.faultline.planning.assessment.current.CurrentCluster;
import io.faultline.planning.assessment.current.OverviewBuilder;
import io.faultline.planning.environment.InventoryClusters;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.current.EnvironmentOverview;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.status.ClusterAssessment;
import io.faultline.planning.status.ResilienceStatus;
import io.faultline.planning.status.TodayColumn;
import io.faultline.planning.workshop.WorkshopInputs;
import java.util.List;
import java.util.Optional;

/// The assessment of an environment as it is, to which simulated failures can be added.
public final class TodayAssessment {
    private final ClusterAssessment assessment;
    private final OverviewBuilder overview;

    /// The rows that the sandbox and `audit` have too, and the headline, findings and capacity around them.
    public record Result(ResilienceStatus status, EnvironmentOverview overview) {}

    private TodayAssessment(ClusterAssessment assessment, OverviewBuilder overview) {
        this.assessment = assessment;
        this.overview = overview;
    }

    /// Checks the environment as it is, which takes a few runs of the design rules and needs no requirements.
    ///
    /// @return empty if the inventory is invalid
    public static Optional<TodayAssessment> of(WorkshopInputs inputs, Advisor advisor) {
        var rules = new Assessor(advisor);
        return inputs.inventory()
                .map(inventory -> inputs.environment()
                        .map(environment -> CurrentCluster.of(
                                environment, InventoryClusters.of(inventory).volumeBytes(inputs.cluster()), rules)))
                .orElseGet(() -> Optional.of(CurrentCluster.of(inputs.scenario(), rules)))
                .map(cluster ->
                        new TodayAssessment(new ClusterAssessment(cluster, rules), new OverviewBuilder(cluster)));
    }

    /// Returns the column for the comparison with the designs; empty if no hosts are described.
    ///
    /// @param simulated all failures of the current state, or none
    public Optional<TodayColumn> column(List<FailureResult> simulated) {
        return TodayColumn.of(assessment, simulated);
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
