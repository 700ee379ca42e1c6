package io.faultline.planning.status;

import io.faultline.advisor.Finding;
import io.faultline.advisor.Need;
import io.faultline.planning.result.compliance.ComplianceRow;
import io.faultline.planning.result.compliance.ComplianceState;
import io.faultline.planning.result.compliance.PolicyCompliance;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What one cluster, or the standalone hosts, would survive.
///
/// @param rows one for each topic
/// @param compliance has no rows if no policy applies
/// @param otherFindings what the live rules report that belongs to no row, the worst first
public record ResilienceStatus(List<ResilienceRow> rows, PolicyCompliance compliance, List<Finding> otherFindings) {

    public ResilienceRow row(ResilienceTopic topic) {
        return rows.stream().filter(row -> row.topic() == topic).findFirst().orElseThrow();
    }

    ResilienceStatus with(ResilienceRow changed) {
        return new ResilienceStatus(
                rows.stream()
                        .map(row -> row.topic() == changed.topic() ? changed : row)
                        .toList(),
                compliance,
                otherFindings);
    }

    /// Returns the status with a row that a simulated failure has refuted, and with the limits that fall with it.
    ResilienceStatus withFailed(ResilienceRow failed) {
        List<String> keys =
                new ArrayList<>(failed.topic().need().map(Need::key).stream().toList());
        // VMs that only return too late have found a host.
        if (failed.topic() == ResilienceTopic.HOST_FAILURE
                && !failed.forecast().orElseThrow().offline().isEmpty()) {
            keys.add("spareHosts");
        }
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
        return new ResilienceStatus(with(failed).rows, new PolicyCompliance(limits), otherFindings);
    }

    /// Returns whether the VMs that a need is required of are known to survive its situation.
    public boolean covers(Need need) {
        return rows.stream()
                .anyMatch(row -> row.topic().need().equals(Optional.of(need))
                        && row.topic() != ResilienceTopic.STORAGE_FAILURE
                        && (row.verdict() == ResilienceVerdict.COVERED
                                || row.verdict() == ResilienceVerdict.PARTLY_COVERED));
    }
}
