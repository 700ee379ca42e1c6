package io.faultline.course.audit;

import io.faultline.course.classes.ClassId;
import java.util.Optional;

/// An audit entry and the class that lists it.
///
/// @param classId empty for an entry about the server
public record ClassAuditEntry(Optional<ClassId> classId, AuditEntry entry) {}
