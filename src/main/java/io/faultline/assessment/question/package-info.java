/// Finds the missing values that can change a recommendation.
@NullMarked
@NamedInterface("question")
package io.faultline.assessment.question;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
