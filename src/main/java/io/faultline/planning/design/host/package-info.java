/// The names, processors and occupancy of the hosts of a design. Only `design` uses them.
@NullMarked
package io.faultline.planning.design.host;

import org.jspecify.annotations.NullMarked;
