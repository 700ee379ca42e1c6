/// What the planner provides to the lab engine, which must not depend on it.
@NullMarked
@NamedInterface("spi")
package io.faultline.advisor.spi;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
