/// Calculates the figures of an imported or typed environment as it is today, and collects what the design rules and
/// the simulated failures report about it. A value that nobody stated never becomes a finding.
@NullMarked
@NamedInterface("current")
package io.faultline.planning.assessment.current;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
