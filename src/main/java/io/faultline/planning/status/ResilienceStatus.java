package io.faultline.planning.status;

import io.faultline.advisor.Finding;
import io.faultline.advisor.Need;
import io.faultline.planning.result.compliance.ComplianceRow;
import io.faultline.planning.result.compliance.ComplianceState;
import io.faultline.planning.result.compliance.PolicyCompliance;
import java.util.List;
import java.util.Map;

/// What one cluster, or the standalone hosts, would survive.
///
/// @param rows one for each topic
/// @param compliance has no rows if no policy applies
/// @param otherFindings what the live rules report that belongs to no row, the worst first
/// @param offlineVms the VMs that should run but do not respond; no forecast includes them
public record ResilienceStatus(
        List<ResilienceRow> rows, PolicyCompliance compliance, List<Finding> otherFindings, List<String> offlineVms) {

    /// The limits of a policy that cannot be kept while a topic is not covered.
    private static final Map<ResilienceTopic, List<String>> LIMITS = Map.of(
            ResilienceTopic.HOST_MAINTENANCE, List.of(Need.PLANNED_HOST_MAINTENANCE.key()),
            ResilienceTopic.HOST_FAILURE, List.of(Need.UNPLANNED_HOST_FAILURE.key(), "spareHosts"),
            ResilienceTopic.SITE_FAILURE, List.of(Need.SITE_DISASTER.key()));

    public ResilienceRow row(ResilienceTopic topic) {
        return rows.stream().filter(row -> row.topic() == topic).findFirst().orElseThrow();
    }

    ResilienceStatus with(ResilienceRow changed) {
        return new ResilienceStatus(
                rows.stream()
                        .map(row -> row.topic() == changed.topic() ? changed : row)
                        .toList(),
                compliance,
                otherFindings,
                offlineVms);
    }

    /// Returns the status with a row that a simulated failure has refuted, and with the limits that fall with it.
    ResilienceStatus withFailed(ResilienceRow failed) {
        List<String> keys = LIMITS.getOrDefault(failed.topic(), List.of());
        List<ComplianceRow> limits = compliance.rows().stream()
                .map(limit -> keys.contains(limit.key())
                                && (limit.state() == ComplianceState.COMPLIES
                                        || limit.state() == ComplianceState.UNKNOWN)
                        ? new ComplianceRow(
                                limit.key(),
                                limit.title(),
                                limit.required(),
                                ComplianceState.VIOLATES,
                                failed.label(),
                                failed.summary(),
                                limit.rule(),
                                limit.exceptionRules(),
                                limit.changes())
                        : limit)
                .toList();
        return new ResilienceStatus(with(failed).rows, new PolicyCompliance(limits), otherFindings, offlineVms);
    }
}
