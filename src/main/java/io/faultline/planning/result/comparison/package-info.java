/// The rows and cells of the table that compares today with the designs, on Options and in the record.
@NamedInterface("comparison")
@NullMarked
package io.faultline.planning.result.comparison;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
