/// The findings and figures of an environment as it is today.
@NullMarked
@NamedInterface("current")
package io.faultline.planning.result.current;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
