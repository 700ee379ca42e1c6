package io.faultline.cli.audit;

import io.faultline.planning.status.ResilienceRow;
import io.faultline.planning.status.ResilienceStatus;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Writes what an audited cluster would survive, by calculation.
final class StatusReport {
    private StatusReport() {}

    static String text(String cluster, ResilienceStatus status) {
        return status.rows().stream()
                .map(row -> "  " + row.topic().title() + ": " + row.label() + ". " + row.summary() + "\n")
                .collect(Collectors.joining("", "\nWhat " + cluster + " would survive (calculated)\n", ""));
    }

    static void addTo(ObjectNode cluster, ResilienceStatus status) {
        ArrayNode rows = cluster.putArray("status");
        for (ResilienceRow row : status.rows()) {
            rows.addObject()
                    .put("topic", row.topic().key())
                    .put("verdict", row.verdict().name())
                    .put("summary", row.summary());
        }
    }
}
