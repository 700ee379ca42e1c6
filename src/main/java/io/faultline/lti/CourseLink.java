package io.faultline.lti;

import io.faultline.course.classes.ClassId;
import java.time.Instant;
import java.util.Optional;

/// A course of a platform and the class that it is linked to.
record CourseLink(long id, ClassId classId, PlatformCourse course, Optional<Instant> rosterSyncedAt) {}
