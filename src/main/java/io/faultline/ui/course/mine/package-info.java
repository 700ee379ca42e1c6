/// The learner's side of assignments: what is due, on the first page, and the released grades. Start at
/// [YourAssignments] and [MyGradesView].
@NullMarked
package io.faultline.ui.course.mine;

import org.jspecify.annotations.NullMarked;
