/// Calculates the figures of a design as facts for the design rules. Nothing is judged here.
@NullMarked
@NamedInterface("figures")
package io.faultline.planning.assessment.figures;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
