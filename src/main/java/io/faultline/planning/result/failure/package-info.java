/// What a failure does to a design, and in a simulation to each VM.
@NullMarked
@NamedInterface("failure")
package io.faultline.planning.result.failure;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
