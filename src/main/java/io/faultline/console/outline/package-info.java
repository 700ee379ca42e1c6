/// What a command does and which of its values depend on the environment, for reference lists and lint.
@NullMarked
@NamedInterface("outline")
package io.faultline.console.outline;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
