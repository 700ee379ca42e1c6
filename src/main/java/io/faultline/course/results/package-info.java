/// What a class did not understand: the outcomes of its tasks and its damage, by assignment and by technology.
/// Everything is read from stored results, without a replay. Start at [io.faultline.course.ClassResults].
/// [LabGrades] and [FinalExamGrades] give each learner's grade and status.
@NullMarked
@NamedInterface("results")
package io.faultline.course.results;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
