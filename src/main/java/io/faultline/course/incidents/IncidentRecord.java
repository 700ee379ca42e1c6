package io.faultline.course.incidents;

import io.faultline.lab.incident.CauseSummary;
import io.faultline.lab.incident.IncidentSeries;
import io.faultline.workbench.model.AttemptId;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/// An attempt at an incident, as far as its viewer may know it.
///
/// @param title of the ticket
/// @param causes for the learner, empty unless they solved it
public record IncidentRecord(
        AttemptId attempt,
        IncidentSeries series,
        String title,
        Instant startedAt,
        boolean assigned,
        IncidentStatus status,
        List<CauseSummary> causes) {
    public IncidentRecord {
        causes = List.copyOf(causes);
    }

    /// Returns a line such as `Cause: An ISO file on a local disk`; empty without causes.
    public String describeCauses() {
        return causes.isEmpty()
                ? ""
                : causes.stream()
                        .map(CauseSummary::title)
                        .collect(Collectors.joining("; ", causes.size() == 1 ? "Cause: " : "Causes: ", ""));
    }

    IncidentRecord withoutCauses() {
        return new IncidentRecord(attempt, series, title, startedAt, assigned, status, List.of());
    }
}
