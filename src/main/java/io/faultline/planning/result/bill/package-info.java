/// What must be bought for a design, without prices.
@NullMarked
@NamedInterface("bill")
package io.faultline.planning.result.bill;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
