/// Grades as files that other gradebooks read. Start at [io.faultline.course.export.GradeFiles]. It does not know
/// where grades come from.
@NullMarked
@NamedInterface("export")
package io.faultline.course.export;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
