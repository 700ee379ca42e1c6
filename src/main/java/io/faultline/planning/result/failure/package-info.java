/// What a simulated failure does to each VM.
@NullMarked
@NamedInterface("failure")
package io.faultline.planning.result.failure;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
