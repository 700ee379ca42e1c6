package io.faultline.account.person;

import java.io.Serializable;
import org.springframework.security.core.AuthenticatedPrincipal;

/// A person as others may see them. This is also the principal kept in the HTTP session.
public record Person(PersonId id, String name, Role role) implements AuthenticatedPrincipal, Serializable {

    public static final String ADMINISTRATOR_NAME = "instructor";

    public boolean isInstructor() {
        return role == Role.INSTRUCTOR;
    }

    /// Returns whether this is the account that the first start created, which also manages the server's settings.
    public boolean isAdministrator() {
        return isInstructor() && name.equals(ADMINISTRATOR_NAME);
    }

    public boolean isGuest() {
        return role == Role.GUEST;
    }

    public boolean isLocalProfile() {
        return role == Role.PROFILE;
    }

    @Override
    public String getName() {
        return name;
    }
}
