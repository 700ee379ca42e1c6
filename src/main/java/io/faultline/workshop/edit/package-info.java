/// The values of a scenario that can be edited one at a time.
@NullMarked
@NamedInterface("edit")
package io.faultline.workshop.edit;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
