package io.faultline.rehearsal.incident;

import io.faultline.blueprint.ScriptLine;
import io.faultline.console.CommandTraits;
import io.faultline.lab.Lab;
import io.faultline.lab.incident.CauseDetails;
import io.faultline.lab.incident.IncidentCause;
import io.faultline.lab.incident.IncidentDraw;
import io.faultline.source.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Checks that the queries of a cause show it at the learner's prompt.
final class EvidenceLint {
    private EvidenceLint() {}

    /// Compares the output of each query with that in the same draw without its only cause.
    static List<Problem> check(Lab series, IncidentDraw draw, IncidentRun broken) {
        var withoutCause = new IncidentDraw(draw.symptom(), draw.target(), List.of(), draw.seed());
        var healthy = new IncidentRun(IncidentRun.playOf(series, withoutCause));
        List<Problem> problems = new ArrayList<>();
        for (CauseDetails.Evidence evidence :
                draw.detailsOf(draw.causes().getFirst()).evidence()) {
            ScriptLine query = evidence.query();
            var position = new Position(query.file(), query.line());
            String expected = (evidence.present() ? "show '" : "lack '") + evidence.marker() + "'";
            if (!CommandTraits.isReadOnly(query.command())
                    || CommandTraits.simulatorCmdlet(query.command()).isPresent()) {
                problems.add(position.problem(
                        "'" + query.command() + "' is not a read-only Windows command.",
                        "Use a pipeline of queries, without assignments or method calls."));
            } else if (!evidence.isShownBy(broken.run(query))) {
                problems.add(position.problem(
                        "The output of '" + query.command() + "' does not " + expected + ".",
                        "Look at the output with --run."));
            } else if (evidence.isShownBy(healthy.run(query))) {
                problems.add(position.problem(
                        "The output of '" + query.command() + "' would " + expected + " without the cause, too.",
                        "Narrow the query, or expect a more specific text."));
            }
        }
        return problems;
    }

    /// Requires only one query to show the cause, because the error of the other cause can hide its own.
    static Optional<Problem> checkInPair(IncidentDraw draw, IncidentCause cause, IncidentRun broken) {
        if (draw.detailsOf(cause).evidence().stream()
                .anyMatch(evidence -> evidence.isShownBy(broken.run(evidence.query())))) {
            return Optional.empty();
        }
        return Optional.of(Position.of(cause.template(), "evidence")
                .problem(
                        "With " + String.join(" and ", draw.key().causeIds()) + ", no query shows this cause.",
                        "Add a query for the setting itself, or list the other cause in 'conflicts'."));
    }
}
