package io.faultline.course.results;

import io.faultline.lab.Lab;
import io.faultline.lab.incident.CauseSummary;
import java.util.List;
import java.util.Optional;

/// How a class did in one assignment. The lists have the most mistakes first.
///
/// @param lab empty if its revision can no longer be read
/// @param submissions how many learners are counted
/// @param tasks empty for incidents
/// @param causes empty except for incidents
/// @param ofFirstTries whether it is about first tries, as in practice
public record AssignmentResults(
        Optional<Lab> lab,
        int submissions,
        List<TaskResult> tasks,
        List<Cause> causes,
        List<DamageCount> damage,
        boolean ofFirstTries) {

    /// The incidents with one cause. An incident with two causes counts under both.
    public record Cause(CauseSummary cause, OutcomeCounts counts) {}
}
