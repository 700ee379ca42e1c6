package io.faultline.oidc;

import io.faultline.account.person.PersonId;
import java.util.Optional;

/// What a visitor wanted when they were sent to the provider.
public sealed interface SignInIntent {

    /// Signs in.
    ///
    /// @param classCode present, even if blank, when the visitor wants to join or choose a class
    /// @param next a path on this server
    record SignIn(Optional<String> classCode, Optional<String> next) implements SignInIntent {}

    /// Links the organization account to the account of the person who is signed in.
    record Link(PersonId person) implements SignInIntent {}
}
