package io.faultline.course.classes;

/// Something that a member of the staff may do in a class. [StaffRole] says who may.
public enum ClassPermission {
    /// See the roster, the assignments, the attempts and the grades.
    VIEW(true),
    /// Score written answers.
    GRADE(false),
    /// Pause and resume an exam, send announcements and resolve help requests.
    SUPERVISE(false),
    /// Download grades and rosters, read the audit log, and copy the class.
    EXPORT(true),
    /// Change assignments, the roster, grades, labs and the settings of the class.
    MANAGE(false),
    /// Change the staff, archive or delete the class, and export or delete a learner's data.
    ADMINISTER(true);

    private final boolean allowedInArchive;

    ClassPermission(boolean allowedInArchive) {
        this.allowedInArchive = allowedInArchive;
    }

    public boolean isAllowedInArchive() {
        return allowedInArchive;
    }
}
