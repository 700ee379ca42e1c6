package io.faultline.planning.report.json;

import io.faultline.advisor.format.AdviceJson;
import io.faultline.planning.result.compliance.ComplianceRow;
import io.faultline.planning.result.compliance.ComplianceState;
import io.faultline.planning.result.compliance.ComplianceTable;
import io.faultline.planning.result.compliance.PolicyCompliance;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Writes compliance as JSON, in the same form for `advise` and `audit`.
public final class ComplianceJson {

    private ComplianceJson() {}

    /// Returns the result of an audit.
    public static ObjectNode of(ComplianceTable table) {
        ObjectNode root = JsonNodeFactory.instance
                .objectNode()
                .put("format", "faultline/audit/1")
                .put("violations", table.count(ComplianceState.VIOLATES))
                .put("unknown", table.count(ComplianceState.UNKNOWN))
                .put("waived", table.count(ComplianceState.WAIVED));
        ArrayNode clusters = root.putArray("clusters");
        table.columns().forEach(column -> addTo(clusters.addObject().put("name", column.name()), column.compliance()));
        return root;
    }

    /// Adds `compliance` to a cluster or a design, unless there is no limit.
    public static void addTo(ObjectNode owner, PolicyCompliance compliance) {
        if (compliance.rows().isEmpty()) {
            return;
        }
        ArrayNode limits = owner.putObject("compliance")
                .put("state", AdviceJson.word(compliance.state()))
                .putArray("limits");
        for (ComplianceRow row : compliance.rows()) {
            ArrayNode changes = limits.addObject()
                    .put("key", row.key())
                    .put("title", row.title())
                    .put("required", row.required())
                    .put("state", AdviceJson.word(row.state()))
                    .put("actual", row.actual())
                    .put("detail", row.detail())
                    .put("rule", row.rule())
                    .putArray("changes");
            row.changes().forEach(changes::add);
        }
    }
}
