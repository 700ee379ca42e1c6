package io.faultline.privacy;

import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.account.person.Role;
import io.faultline.course.classes.UndoableAction;

/// What the undo log keeps about a deletion.
///
/// @param by who asked for it, and in whose name it becomes final
/// @param previous what undoing it restores: the name of a class, or whether a learner had withdrawn
record DeletionDetail(Person by, String previous) {

    static DeletionDetail of(UndoableAction action) {
        String[] parts = action.detail().split(" ", 2);
        var by = new Person(new PersonId(Long.parseLong(parts[0])), action.doneBy(), Role.INSTRUCTOR);
        return new DeletionDetail(by, parts[1]);
    }

    String text() {
        return by.id().value() + " " + previous;
    }
}
