/// Describes candidates to the architecture rules, and orders them as those rules prefer.
@NullMarked
@NamedInterface("architecture")
package io.faultline.planning.assessment.architecture;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
