/// Turns a solution that was recorded in a sandbox into an ordinary lab folder. Start at
/// [io.faultline.rehearsal.exercise.ExerciseGenerator].
@NullMarked
@NamedInterface("exercise")
package io.faultline.rehearsal.exercise;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
