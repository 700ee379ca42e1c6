package io.faultline.account;

import io.faultline.account.person.NameScope;
import io.faultline.account.person.Person;

/// A person with what only this room may see.
///
/// @param revocations how often the person's sessions have been ended
record Account(
        Person person,
        NameScope scope,
        String nameKey,
        String secretHash,
        boolean mustChangePassword,
        long revocations) {}
