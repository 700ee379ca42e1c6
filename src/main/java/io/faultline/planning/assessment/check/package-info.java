/// What the rules report about a design, and the changes that resolve them.
@NullMarked
@NamedInterface("check")
package io.faultline.planning.assessment.check;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
