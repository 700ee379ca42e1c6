/// Practice without a class: guest access and local profiles.
@NullMarked
@NamedInterface("guests")
package io.faultline.course.guests;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
