package io.faultline.course.classes;

import io.faultline.account.Admission;

/// The outcome of a request for a guest account.
public sealed interface GuestResult {

    record Started(Admission admission) implements GuestResult {}

    /// Guest access is turned off.
    record Disabled() implements GuestResult {}

    /// The server has its maximum number of guests.
    record Full() implements GuestResult {}

    /// Too many guests were created from the client's address.
    record TooSoon(int seconds) implements GuestResult {}
}
