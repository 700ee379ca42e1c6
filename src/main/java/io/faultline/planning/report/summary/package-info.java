/// The results of an assessment in a few words, as every step of the Advisor and of a workshop shows them. The decision
/// record takes its worst-case figures and its conditions from here too.
///
/// Start at [io.faultline.planning.result.AssessmentSummary].
@NullMarked
@NamedInterface("summary")
package io.faultline.planning.report.summary;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
