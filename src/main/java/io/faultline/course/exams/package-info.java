/// Time limits, pauses, downtime and withheld labs. [io.faultline.course.exams.ExamSchedule] calculates a learner's
/// deadlines, and [io.faultline.course.exams.ExamPolicy] tells the workbench what to enforce.
@NullMarked
@NamedInterface("exams")
package io.faultline.course.exams;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
