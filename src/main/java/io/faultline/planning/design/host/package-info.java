/// The names and the processors that the hosts of a design get. Only `design` uses them.
@NullMarked
package io.faultline.planning.design.host;

import org.jspecify.annotations.NullMarked;
