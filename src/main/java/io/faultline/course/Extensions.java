package io.faultline.course;

import static io.faultline.course.classes.ClassPermission.MANAGE;

import io.faultline.account.access.ForInstructors;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.course.access.Audit;
import io.faultline.course.access.Audit.Note;
import io.faultline.course.access.ClassRoll;
import io.faultline.course.access.Reason;
import io.faultline.course.access.Teaching;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditSubject;
import io.faultline.course.classes.CourseId;
import io.faultline.course.classes.Member;
import io.faultline.course.store.AssignmentTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Service;

/// Gives learners extra time or attempts in an assignment. Each call is one transaction with an audit entry for
/// each learner.
@Service
public class Extensions {

    private final Teaching teaching;
    private final AssignmentTables tables;
    private final ClassRoll roll;
    private final Audit audit;

    Extensions(Teaching teaching, AssignmentTables tables, ClassRoll roll, Audit audit) {
        this.teaching = teaching;
        this.tables = tables;
        this.roll = roll;
        this.audit = audit;
    }

    /// Replaces the exceptions of the named learners, all or none.
    ///
    /// @return why not; empty on success
    @ForInstructors
    public Optional<String> grant(AssignmentId id, List<Allowance> allowances) {
        var own = teaching.ownWhole(id, MANAGE);
        Set<PersonId> learners = allowances.stream().map(Allowance::learner).collect(Collectors.toSet());
        return audit.change(own.course(), () -> {
            Set<PersonId> enrolled = roll.of(own.assignment().classId()).stream()
                    .map(Member::person)
                    .map(Person::id)
                    .collect(Collectors.toSet());
            if (!enrolled.containsAll(learners)) {
                throw Teaching.noSuch("learner");
            }
            Optional<String> fault = validate(allowances, learners);
            if (fault.isEmpty()) {
                store(own.course(), own.assignment().id(), allowances);
            }
            return fault;
        });
    }

    /// Removes the exceptions of the named learners, so that the settings of the class apply to them.
    @ForInstructors
    public void remove(AssignmentId id, Set<PersonId> learners) {
        var own = teaching.ownWhole(id, MANAGE);
        audit.change(own.course(), () -> {
            List<Note> notes = new ArrayList<>();
            for (Allowance before : tables.allowances(id)) {
                if (learners.contains(before.learner())) {
                    tables.withdraw(id, before.learner());
                    var about = AuditSubject.of(own.assignment().id(), before.learner());
                    notes.add(new Note(AuditKind.ALLOWANCE_TAKEN_BACK, about, before.words(), "", ""));
                }
            }
            audit.append(own.course(), notes);
            return id;
        });
    }

    private static Optional<String> validate(List<Allowance> allowances, Set<PersonId> learners) {
        if (allowances.isEmpty()) {
            return Optional.of("Select at least one learner.");
        }
        if (learners.size() < allowances.size()) {
            return Optional.of("A learner can have only one exception in an assignment.");
        }
        return allowances.stream()
                .flatMap(allowance -> allowance.fault().or(() -> Reason.fault(allowance.reason())).stream())
                .findFirst();
    }

    private void store(CourseId course, AssignmentId id, List<Allowance> allowances) {
        Map<PersonId, String> before =
                tables.allowances(id).stream().collect(Collectors.toMap(Allowance::learner, Allowance::words));
        List<Note> notes = new ArrayList<>();
        for (Allowance allowance : allowances) {
            tables.allow(id, allowance);
            notes.add(new Note(
                    AuditKind.ALLOWANCE_GIVEN,
                    AuditSubject.of(id, allowance.learner()),
                    before.getOrDefault(allowance.learner(), ""),
                    allowance.words(),
                    allowance.reason()));
        }
        audit.append(course, notes);
    }
}
