package io.faultline.course.membership;

import io.faultline.account.RosterAccounts;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.course.access.Audit;
import io.faultline.course.access.ClassRoll;
import io.faultline.course.access.UndoHandler;
import io.faultline.course.access.UndoLog;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditSubject;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.Member;
import io.faultline.course.classes.UndoableAction;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/// Removes learners from a class, and undoes that. The caller holds the lock of the course.
@Component
public final class LearnerRemoval implements UndoHandler {

    public static final String CLASS_FULL = "A class can have at most " + CourseClass.MOST_MEMBERS + " learners.";

    private final RosterTable table;
    private final ClassRoll roll;
    private final RosterAccounts accounts;
    private final Audit audit;
    private final UndoLog log;
    private final InstantSource clock;

    LearnerRemoval(
            RosterTable table, ClassRoll roll, RosterAccounts accounts, Audit audit, UndoLog log, InstantSource clock) {
        this.table = table;
        this.roll = roll;
        this.accounts = accounts;
        this.audit = audit;
        this.log = log;
        this.clock = clock;
    }

    /// Removes learners of the class and signs them out, as one action that can be undone. Their work is kept.
    public RosterChange remove(CourseClass from, List<Person> learners) {
        var removed = new ArrayList<Person>();
        for (Person learner : learners) {
            if (table.remove(learner.id(), clock.instant())) {
                accounts.signOut(learner.id());
                removed.add(learner);
            }
        }
        if (removed.isEmpty()) {
            return new RosterChange.Refused("The learner has already been removed.");
        }
        audit.append(from, notes(AuditKind.LEARNER_LEFT, removed));
        Person first = removed.getFirst();
        boolean single = removed.size() == 1;
        return new RosterChange.Done(log.record(
                from.id(),
                kind(),
                first.id().value(),
                single ? Optional.of(first.id()) : Optional.empty(),
                "Removed " + (single ? first.name() : removed.size() + " learners") + " from the roster",
                removed.stream().map(LearnerRemoval::idOf).collect(Collectors.joining(","))));
    }

    @Override
    public String kind() {
        return "learner-removed";
    }

    @Override
    public ClassPermission permission() {
        return ClassPermission.MANAGE;
    }

    @Override
    public Optional<String> undo(CourseClass courseClass, UndoableAction action) {
        Set<String> ids = Set.copyOf(List.of(action.detail().split(",", -1)));
        Map<PersonId, LearnerStatus> statuses = table.statuses(courseClass.id());
        List<Person> returning = roll.of(courseClass.id()).stream()
                .map(Member::person)
                .filter(person -> ids.contains(idOf(person)) && statuses.get(person.id()) == LearnerStatus.REMOVED)
                .toList();
        if (returning.isEmpty()) {
            return Optional.of("There is nobody to restore. The learner has been re-enrolled, merged or deleted.");
        }
        returning.forEach(person -> table.undoRemoval(person.id()));
        if (roll.isOverLimit(courseClass.id())) {
            return Optional.of(CLASS_FULL);
        }
        audit.append(courseClass, notes(AuditKind.LEARNER_RETURNED, returning));
        return Optional.empty();
    }

    private static String idOf(Person person) {
        return String.valueOf(person.id().value());
    }

    private static List<Audit.Note> notes(AuditKind kind, List<Person> learners) {
        return learners.stream()
                .map(learner -> new Audit.Note(kind, AuditSubject.of(learner.id()), "", "", ""))
                .toList();
    }
}
