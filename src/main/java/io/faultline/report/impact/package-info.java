/// What the failure of one part does to a design, for the comparison of designs.
@NullMarked
@NamedInterface("impact")
package io.faultline.report.impact;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
