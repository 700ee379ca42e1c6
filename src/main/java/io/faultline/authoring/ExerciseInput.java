package io.faultline.authoring;

import io.faultline.rehearsal.exercise.ExerciseSelection;
import java.util.List;

/// What an instructor has entered for a recording so far. Its component names, and those of its parts, are
/// the stored format.
///
/// A check is identified by its proposed text, because its ID changes when the recording is continued.
///
/// @param selection     may be incomplete; points that were left blank are 0
/// @param clearedChecks the proposed checks that are not selected, as opposed to those that a longer
///     recording adds
public record ExerciseInput(ExerciseSelection selection, List<String> clearedChecks) {}
