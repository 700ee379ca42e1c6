package io.faultline.course.classes;

/// The role of an instructor account in one class.
public enum StaffRole {
    OWNER("Owner"),
    INSTRUCTOR("Instructor"),
    ASSISTANT("Assistant");

    private final String label;

    StaffRole(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }

    public boolean has(ClassPermission permission) {
        return switch (permission) {
            case VIEW, GRADE, SUPERVISE -> true;
            case EXPORT, MANAGE -> this != ASSISTANT;
            case ADMINISTER -> this == OWNER;
        };
    }
}
