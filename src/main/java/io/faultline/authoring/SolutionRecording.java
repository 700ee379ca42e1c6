package io.faultline.authoring;

import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.sandbox.SandboxHistory.Position;
import java.util.Optional;

/// A part of a sandbox's history that an instructor demonstrates as the solution of an exercise.
///
/// ```
/// start ──► running ── stop ──► stopped ── generate ──► finished (has a lab, which can be generated again)
///              ▲─────── resume ────┘
/// ```
///
/// @param environment the title of the sandbox
/// @param end         empty while it runs
/// @param lab         the ID of the lab that was generated from it
/// @param labVersion  the version of that lab's draft when it was last generated
public record SolutionRecording(
        long id,
        AttemptId sandbox,
        String environment,
        Position start,
        Optional<Position> end,
        Optional<String> lab,
        long labVersion) {

    public boolean isRunning() {
        return end.isEmpty();
    }
}
