package io.faultline.lti;

import io.faultline.course.classes.ClassId;
import java.time.Instant;
import java.util.Optional;

/// A course of a platform and the class that it is linked to.
///
/// @param weighted false for a course that was linked before 0.8.0, until an instructor switches. It then has a column
///     for each lab, with that lab's points.
/// @param sendsZeros whether missing work is sent as 0 points
record CourseLink(
        long id,
        ClassId classId,
        PlatformCourse course,
        Optional<Instant> rosterSyncedAt,
        boolean weighted,
        boolean sendsZeros) {}
