/// The sites, hosts and links of a design as they are drawn, and what the failure of each does.
@NullMarked
@NamedInterface("diagram")
package io.faultline.planning.result.diagram;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
