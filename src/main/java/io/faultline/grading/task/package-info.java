/// The progress of a lab as a learner sees it: tasks and steps, where the grader knows checks. It changes no grade.
@NullMarked
@NamedInterface("task")
package io.faultline.grading.task;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
