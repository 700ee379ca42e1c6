/// Searches the orderable sizes for hardware that passes the design rules, and describes the result.
@NullMarked
@NamedInterface("sizing")
package io.faultline.planning.search.sizing;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
