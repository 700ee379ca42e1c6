package io.faultline.course.classes;

/// A class and the caller's role in it.
public record ClassAccess(CourseClass courseClass, StaffRole role) {

    public boolean allows(ClassPermission permission) {
        return role.has(permission) && (permission.isAllowedInArchive() || !courseClass.isArchived());
    }
}
