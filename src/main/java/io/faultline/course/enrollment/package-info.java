/// Enrolls learners in a class, with a class code or from a roster, and controls who can sign in.
@NullMarked
@NamedInterface("enrollment")
package io.faultline.course.enrollment;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
