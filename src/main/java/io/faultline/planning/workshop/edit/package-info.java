/// The values of a scenario that can be edited one at a time, and which of them to ask for.
@NullMarked
@NamedInterface("edit")
package io.faultline.planning.workshop.edit;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
