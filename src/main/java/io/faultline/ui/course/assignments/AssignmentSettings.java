package io.faultline.ui.course.assignments;

import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.assignments.AssignmentTerms;
import io.faultline.course.assignments.Dates;
import io.faultline.course.exams.ExamSettings;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Everything that the settings form of an assignment holds.
///
/// @param partLimits the time limit of each part of a final exam, in minutes
@NullMarked
record AssignmentSettings(
        AssignmentTerms terms,
        BigDecimal weight,
        Dates dates,
        ExamSettings exam,
        Map<AssignmentId, Optional<Integer>> partLimits) {}
