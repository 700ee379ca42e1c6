/// Reports how far a long simulation run has come.
@NullMarked
@NamedInterface("progress")
package io.faultline.rehearsal.progress;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
