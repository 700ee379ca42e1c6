package io.faultline.rehearsal.incident;

import io.faultline.blueprint.Blueprint;
import io.faultline.blueprint.ScriptLine;
import io.faultline.lab.Lab;
import io.faultline.lab.incident.Incident;
import io.faultline.lab.incident.IncidentDraw;
import io.faultline.rehearsal.Play;
import io.faultline.rehearsal.Rehearsal;
import io.faultline.rehearsal.Witness;
import io.faultline.source.Problem;
import java.util.List;

/// Checks that the past of a drawn incident happens as it is written.
public final class SetupLint {
    private SetupLint() {}

    /// Returns the first invalid line, or else each refused command outside the symptom's `script`.
    public static List<Problem> check(Play play) {
        List<Problem> invalid = play.validateSetup();
        if (!invalid.isEmpty()) {
            return invalid;
        }
        Lab lab = play.lab();
        IncidentDraw draw = lab.incident().flatMap(Incident::draw).orElseThrow();
        var start = new Blueprint("", lab.fabric(play.variant()), draw.seed(), lab.startsAt(), lab.windows());
        Rehearsal rehearsal = Rehearsal.of(start, draw.seed(), Witness.NOBODY);
        lab.setup().script().forEach(rehearsal::play);
        List<ScriptLine> mayFail = draw.symptomDetails().script();
        return rehearsal.run().refusals().stream()
                .filter(refused -> !mayFail.contains(refused.line()))
                .map(refused ->
                        problem(refused.line(), refused.refusals().getFirst().text()))
                .toList();
    }

    private static Problem problem(ScriptLine line, String error) {
        return new Problem(
                line.file(),
                line.line(),
                line.command(),
                "The setup command '" + line.command() + "' is refused: " + error,
                "Correct it, use 'afterCause: false' or 'conflicts', or add -ErrorAction SilentlyContinue if that is intended.");
    }
}
