package io.faultline.course.classes;

import org.springframework.security.access.AccessDeniedException;

/// Refuses a member of the staff whose role does not allow an action, or whose class is archived. The message is
/// written for that person.
public final class ClassPermissionException extends AccessDeniedException {

    private static final long serialVersionUID = 1;

    public ClassPermissionException(ClassAccess access, ClassPermission permission) {
        super(message(access, permission));
    }

    private static String message(ClassAccess access, ClassPermission permission) {
        if (access.role().has(permission)) {
            return "This class is archived and cannot be changed. An owner can restore it under Settings.";
        }
        return "Your role in this class is " + access.role().label() + ". This needs the role "
                + (StaffRole.INSTRUCTOR.has(permission) ? "Instructor or Owner." : "Owner.");
    }
}
