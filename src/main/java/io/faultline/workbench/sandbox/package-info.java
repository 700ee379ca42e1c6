/// What a sandbox is opened from, and what it is downloaded as.
@NullMarked
@NamedInterface("sandbox")
package io.faultline.workbench.sandbox;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
