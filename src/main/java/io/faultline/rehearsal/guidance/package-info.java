/// Decides how long a learner waits, and for which timers.
@NullMarked
@NamedInterface("guidance")
package io.faultline.rehearsal.guidance;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
