/// Class administration: creating, copying and archiving a class, reading its audit log and undoing changes.
@NullMarked
@NamedInterface("administration")
package io.faultline.course.administration;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
