package io.faultline.account.person;

import java.util.Optional;
import java.util.stream.Stream;

/// What a person may do here. Routes name a role by its constant: `@RolesAllowed(Role.INSTRUCTORS)`.
public enum Role {
    INSTRUCTOR,
    LEARNER,
    /// An anonymous learner in no class, who has the rights of a learner.
    GUEST,
    /// A local profile: a former guest with a name and a recovery phrase. It has no class and never expires.
    PROFILE;

    /// For annotations, which take constants only; equal to `INSTRUCTOR.name()`.
    public static final String INSTRUCTORS = "INSTRUCTOR";

    /// For annotations, which take constants only; equal to `LEARNER.name()`.
    public static final String LEARNERS = "LEARNER";

    public static Optional<Role> named(String name) {
        return Stream.of(values()).filter(role -> role.name().equals(name)).findFirst();
    }

    /// Spring Security's spelling of a role.
    public String authority() {
        return "ROLE_" + (this == GUEST || this == PROFILE ? LEARNER : this).name();
    }
}
