package io.faultline.course.classes;

import io.faultline.account.person.Person;
import java.time.Instant;
import java.util.Optional;

/// One line of a roster.
///
/// @param identity how other systems know this person
/// @param leftAt   when they were marked as left; nothing of theirs is lost by it
public record Member(Person person, Instant since, Identity identity, Optional<Instant> leftAt) {

    public Member(Person person, Instant since) {
        this(person, since, Identity.NONE, Optional.empty());
    }

    public boolean isIn() {
        return leftAt.isEmpty();
    }

    /// Returns the name to sort by: with the imported surname first, as long as the name contains it.
    public String sortName() {
        String name = person.name();
        String surname = identity.surname();
        int start = name.lastIndexOf(surname);
        return surname.isEmpty() || start < 0
                ? name
                : surname + ", " + name.substring(0, start) + name.substring(start + surname.length());
    }
}
