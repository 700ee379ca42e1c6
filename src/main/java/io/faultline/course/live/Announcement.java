package io.faultline.course.live;

import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.course.classes.ClassId;
import java.time.Instant;
import java.util.Optional;

/// A message from the staff of a class.
///
/// @param recipient empty for the whole class
/// @param message plain text
public record Announcement(
        long id, ClassId classId, Optional<Person> recipient, String author, String message, Instant sentAt) {

    boolean isFor(PersonId learner) {
        return recipient.isEmpty() || recipient.get().id().equals(learner);
    }
}
