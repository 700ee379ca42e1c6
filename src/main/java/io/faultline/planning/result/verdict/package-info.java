/// Verdicts with their figures, reasons, conditions and required changes.
@NullMarked
@NamedInterface("verdict")
package io.faultline.planning.result.verdict;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
