package io.faultline.course.staff;

import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.StaffRole;
import java.time.Duration;
import java.time.Instant;

/// An invitation to the staff of a class. Its link works once.
///
/// @param recipient the owner's note of whom it is for
public record StaffInvitation(
        long id, ClassId classId, String className, StaffRole role, String recipient, Instant expiresAt) {

    public static final Duration VALIDITY = Duration.ofDays(7);
}
