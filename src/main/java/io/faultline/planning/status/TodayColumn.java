package io.faultline.planning.status;

import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Technology;
import io.faultline.planning.assessment.current.CurrentCluster;
import io.faultline.planning.result.comparison.ComparisonCell;
import io.faultline.planning.result.comparison.ComparisonColumn;
import io.faultline.planning.result.comparison.ComparisonRow;
import io.faultline.planning.result.diagram.DesignDiagram;
import io.faultline.planning.result.diagram.DesignDiagram.Role;
import io.faultline.planning.result.diagram.DiagramState;
import io.faultline.planning.result.diagram.DiagramState.Vms;
import io.faultline.planning.result.diagram.FailedPart;
import io.faultline.planning.result.diagram.FailureOutcome;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.failure.FailureSummary;
import io.faultline.planning.result.verdict.MissCause;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.search.Assessor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// The environment as it is, in the table that compares the options. It renders the rows of the Today step.
public final class TodayColumn implements ComparisonColumn {
    private final ClusterAssessment assessment;
    private final List<FailureResult> sweep;
    private final ResilienceStatus status;
    private final Map<ComparisonRow, ComparisonCell> cells = new ConcurrentHashMap<>();

    private TodayColumn(ClusterAssessment assessment, List<FailureResult> sweep) {
        this.assessment = assessment;
        this.sweep = sweep;
        status = assessment.withSweep(sweep);
    }

    /// Returns the column; empty if no hosts are described.
    ///
    /// @param sweep all simulated failures of the current state, or none
    public static Optional<TodayColumn> of(ClusterAssessment assessment, List<FailureResult> sweep) {
        CurrentCluster cluster = assessment.cluster();
        return cluster.hostCount() == 0 || cluster.isIdle()
                ? Optional.empty()
                : Optional.of(new TodayColumn(assessment, sweep));
    }

    /// Returns the column of a typed environment.
    public static Optional<TodayColumn> of(Scenario scenario, Assessor rules) {
        return of(new ClusterAssessment(CurrentCluster.of(scenario, rules), rules), List.of());
    }

    @Override
    public String name() {
        return assessment.cluster().isVmware() ? "Today (assessed as Hyper-V)" : "Today";
    }

    @Override
    public ComparisonCell cell(ComparisonRow row) {
        return cells.computeIfAbsent(row, this::calculate);
    }

    private ComparisonCell calculate(ComparisonRow row) {
        return switch (row) {
            case ComparisonRow.Requirement requirement -> requirement(requirement);
            case ComparisonRow.Failure(FailedPart part) ->
                topicOf(part).map(topic -> cell(status.row(topic))).orElseGet(() -> withoutTopic(part));
            case ComparisonRow.Topic.PROCESSORS -> cell(status.row(ResilienceTopic.PROCESSORS));
            case ComparisonRow.Topic.QUORUM -> cell(status.row(ResilienceTopic.QUORUM));
            case ComparisonRow.Topic.POLICY -> ComparisonCell.of(status.compliance());
            case ComparisonRow.Topic.PURCHASES, ComparisonRow.Topic.COST -> ComparisonCell.EMPTY;
        };
    }

    private ComparisonCell requirement(ComparisonRow.Requirement row) {
        if (row.need() == Need.NO_EXTERNAL_SAN && !assessment.assessed().hasPool()) {
            // The row on storage failures also counts a replica, which does not meet this requirement.
            return assessment.cluster().isStorageKnown()
                    ? ComparisonCell.of(
                            VerdictState.NOT_MET,
                            "No storage pool",
                            assessment.assessed().storage())
                    : ComparisonCell.of(VerdictState.UNKNOWN, "Unknown", "Which storage do the VMs use?");
        }
        ClusterAssessment judged = row.forAll() ? assessment : assessment.forWorkloads(row.workloads());
        return cell(ResilienceTopic.SITUATIONS.stream()
                .filter(topic -> topic.need().equals(Optional.of(row.need())))
                .findFirst()
                .map(topic -> (row.forAll() ? status : judged.withSweep(sweep)).row(topic))
                .orElseGet(() -> judged.calculatedRows().plannedSiteMove()));
    }

    private static ComparisonCell cell(ResilienceRow row) {
        String result = row.brief().isEmpty() ? row.label() : row.brief();
        String reason = row.summary().equals(result + ".") ? "" : row.summary();
        return switch (row.verdict()) {
            case NOT_APPLICABLE -> ComparisonCell.unjudged(result, reason);
            case COVERED ->
                ComparisonCell.of(
                        VerdictState.MET,
                        result,
                        row.brief().isEmpty()
                                ? reason
                                : row.technology().map(Technology::displayName).orElse(""));
            case PARTLY_COVERED, AT_RISK -> ComparisonCell.of(VerdictState.MET_IF, result, reason);
            case UNKNOWN -> ComparisonCell.of(VerdictState.UNKNOWN, result, reason);
            case NOT_COVERED -> ComparisonCell.of(VerdictState.NOT_MET, result, reason);
        };
    }

    private static Optional<ResilienceTopic> topicOf(FailedPart part) {
        return Optional.ofNullable(
                switch (part) {
                    case HOST -> ResilienceTopic.HOST_FAILURE;
                    case STORAGE -> ResilienceTopic.STORAGE_FAILURE;
                    case SITE -> ResilienceTopic.SITE_FAILURE;
                    case NONE, WITNESS, WAN_LINK -> null;
                });
    }

    /// Only the simulation of an inventory says what the loss of the witness or the link does.
    private ComparisonCell withoutTopic(FailedPart part) {
        if (!part.existsIn(assessment.assessed())) {
            return ComparisonCell.unjudged(isDrawn() ? FailureOutcome.withoutFailure(part) : "Unknown", "");
        }
        return simulated(part)
                .map(result -> ComparisonCell.unjudged(String.join("; ", FailureSummary.phrases(result)), ""))
                .orElse(ComparisonCell.unjudged("Not simulated", ""));
    }

    private Optional<FailureResult> simulated(FailedPart part) {
        return sweep.stream()
                .filter(result ->
                        part.kind().equals(Optional.of(result.failure().kind())))
                .findFirst();
    }

    private boolean isDrawn() {
        return assessment.cluster().isLayoutKnown();
    }

    /// Returns the sites and hosts; empty if a picture would show an assumed cluster or storage.
    public Optional<DesignDiagram> diagram() {
        return isDrawn() ? Optional.of(DesignDiagram.of(assessment.assessed())) : Optional.empty();
    }

    /// Returns where VMs run after a failure, as far as that is known.
    public DiagramState stateAfter(FailedPart part) {
        DiagramState undecided = DiagramState.of(assessment.assessed(), part);
        Map<Role, Vms> vms = topicOf(part)
                .map(topic -> vmsAfter(status.row(topic)))
                .or(() -> simulated(part)
                        .filter(result -> result.interrupted().isEmpty())
                        .map(_ -> DiagramState.of(assessment.assessed(), FailedPart.NONE)
                                .vms()))
                .orElse(undecided.vms());
        return new DiagramState(undecided.failed(), Role.PRIMARY, vms, Optional.empty());
    }

    private Map<Role, Vms> vmsAfter(ResilienceRow row) {
        if (row.verdict() == ResilienceVerdict.UNKNOWN) {
            return Map.of();
        }
        boolean recovers = row.verdict() != ResilienceVerdict.NOT_COVERED
                || row.forecast()
                        .filter(known ->
                                known.offline().size() < known.interruptions().size())
                        .isPresent();
        boolean oneHost = assessment.cluster().hostCount() == 1;
        boolean stops = switch (row.topic()) {
            case HOST_FAILURE ->
                oneHost
                        || row.forecast().stream()
                                .flatMap(known -> known.offline().stream())
                                .anyMatch(vm -> vm.cause() == MissCause.QUORUM_LOST);
            case STORAGE_FAILURE ->
                oneHost || assessment.assessed().design().storage().kind().isArray();
            default -> true;
        };
        if (stops) {
            Vms elsewhere = recovers ? Vms.RUNNING : Vms.IDLE;
            return Map.of(Role.PRIMARY, Vms.STOPPED, Role.SECOND, elsewhere, Role.AZURE, elsewhere);
        }
        // Without a simulation, a cluster whose quorum is not met may or may not go on.
        return row.forecast().isEmpty() && status.row(ResilienceTopic.QUORUM).verdict() == ResilienceVerdict.NOT_COVERED
                ? Map.of()
                : Map.of(Role.PRIMARY, Vms.RUNNING);
    }
}
