/// Changes to who is on a roster: removing, re-enrolling and merging learners, and undoing that. The tables that a
/// merge moves are listed in [io.faultline.course.membership.PersonReference].
@NullMarked
@NamedInterface("membership")
package io.faultline.course.membership;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
