/// The settings and the supervision of an exam. Start at [io.faultline.ui.course.exam.ExamView].
@NullMarked
package io.faultline.ui.course.exam;

import org.jspecify.annotations.NullMarked;
