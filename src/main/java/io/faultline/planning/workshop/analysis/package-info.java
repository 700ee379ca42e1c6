/// Calculates and simulates designs in the background for workshops and the advisor, and writes a workshop's record.
@NullMarked
@NamedInterface("analysis")
package io.faultline.planning.workshop.analysis;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
