/// A bill of materials as rows with one editable price each.
@NamedInterface("price")
@NullMarked
package io.faultline.planning.report.price;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
