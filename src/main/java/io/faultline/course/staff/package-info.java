/// The staff of a class and the invitations to it.
@NullMarked
@NamedInterface("staff")
package io.faultline.course.staff;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
