/// The advisor's first answer: which technology to use for each requirement, and why.
@NullMarked
@NamedInterface("answer")
package io.faultline.planning.result.answer;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
