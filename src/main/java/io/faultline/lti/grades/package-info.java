/// What a platform is told about grades: the columns, the scores and their states. Nothing here is sent or stored.
@NullMarked
@NamedInterface("grades")
package io.faultline.lti.grades;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
