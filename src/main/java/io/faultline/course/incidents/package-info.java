/// Which incident a learner gets, and which causes they have solved. Both are derived from stored attempts.
@NullMarked
@NamedInterface("incidents")
package io.faultline.course.incidents;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
