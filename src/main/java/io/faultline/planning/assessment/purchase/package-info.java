/// What must be bought for a design, in quantities, and how such lists compare.
@NullMarked
@NamedInterface("purchase")
package io.faultline.planning.assessment.purchase;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
