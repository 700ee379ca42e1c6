package io.faultline.course.membership;

import io.faultline.account.CurrentPerson;
import io.faultline.account.RosterAccounts;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.course.access.Audit;
import io.faultline.course.access.ClassRoll;
import io.faultline.course.access.UndoHandler;
import io.faultline.course.access.UndoLog;
import io.faultline.course.assignments.AssignedAttempt;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditSubject;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.Identity;
import io.faultline.course.classes.Member;
import io.faultline.course.classes.UndoableAction;
import io.faultline.course.marks.GradeOverride;
import io.faultline.course.store.AssignedAttempts;
import io.faultline.course.store.AssignmentTables;
import io.faultline.course.store.EnrolmentTable;
import io.faultline.course.store.MarkTables;
import java.math.BigDecimal;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/// Merges one learner into another, and undoes that. The caller holds the lock of the course.
///
/// A running attempt does not know its owner, but a page that shows it does. So whoever loses attempts is signed
/// out: the merged learner by the merge, and the kept learner when it is undone.
@Component
public final class LearnerMerge implements UndoHandler {

    private static final String OVER_LIMIT = "This attempt exceeds the attempt limit after two accounts were merged.";
    private static final JsonMapper JSON = JsonMapper.builder().build();

    /// What is needed to undo a merge; it is stored as JSON.
    record Journal(
            long kept,
            boolean wasEnrolled,
            Identity keptIdentity,
            List<MergeTables.Move> moves,
            List<MergeTables.Zeroed> zeroed) {}

    /// What a merge did.
    ///
    /// @param extraAttempts by assignment, how many of the combined attempts are beyond the limit
    public record Outcome(
            long undoId,
            Identity identity,
            List<MergePreview.Records> records,
            Map<AssignmentId, Integer> extraAttempts) {}

    private final MergeTables tables;
    private final RosterTable roster;
    private final EnrolmentTable enrollments;
    private final AssignmentTables assignments;
    private final AssignedAttempts attempts;
    private final MarkTables marks;
    private final ClassRoll roll;
    private final RosterAccounts accounts;
    private final Audit audit;
    private final UndoLog log;
    private final CurrentPerson current;
    private final InstantSource clock;

    LearnerMerge(
            MergeTables tables,
            RosterTable roster,
            EnrolmentTable enrollments,
            AssignmentTables assignments,
            AssignedAttempts attempts,
            MarkTables marks,
            ClassRoll roll,
            RosterAccounts accounts,
            Audit audit,
            UndoLog log,
            CurrentPerson current,
            InstantSource clock) {
        this.tables = tables;
        this.roster = roster;
        this.enrollments = enrollments;
        this.assignments = assignments;
        this.attempts = attempts;
        this.marks = marks;
        this.roll = roll;
        this.accounts = accounts;
        this.audit = audit;
        this.log = log;
        this.current = current;
        this.clock = clock;
    }

    /// Moves all work to the kept learner and closes the other account. It has no effect outside the transaction
    /// before that commits, so a preview can run it and roll back.
    public Outcome merge(CourseClass in, Member kept, Member merged, boolean countExtraAttempts) {
        PersonId to = kept.person().id();
        PersonId from = merged.person().id();
        Map<AssignmentId, Integer> usedBefore = new HashMap<>(attemptCounts(to));
        attemptCounts(from).forEach((id, count) -> usedBefore.merge(id, count, Math::max));

        List<MergeTables.Move> moves = tables.move(from, to);
        Identity identity = merged.identity().updatedBy(kept.identity());
        enrollments.updateIdentity(in.id(), to, identity);
        roster.markMerged(from, to, clock.instant());
        accounts.releaseName(from);
        accounts.signOut(from);
        audit.append(
                in,
                note(
                        AuditKind.LEARNERS_MERGED,
                        to,
                        merged.person().name(),
                        kept.person().name()));

        var extraAttempts = new HashMap<AssignmentId, Integer>();
        var zeroed = new ArrayList<MergeTables.Zeroed>();
        for (AssignedAttempt extra : beyondLimit(to, usedBefore)) {
            extraAttempts.merge(extra.assignment(), 1, Integer::sum);
            if (!countExtraAttempts) {
                zeroed.add(zero(in, extra));
            }
        }
        long undoId = log.record(
                in.id(),
                kind(),
                from.value(),
                Optional.of(to),
                "Merged " + merged.person().name() + " into " + kept.person().name(),
                JSON.writeValueAsString(new Journal(to.value(), merged.isIn(), kept.identity(), moves, zeroed)));
        return new Outcome(undoId, identity, records(moves), extraAttempts);
    }

    private Map<AssignmentId, Integer> attemptCounts(PersonId learner) {
        return attempts.of(learner).stream()
                .collect(Collectors.toMap(AssignedAttempt::assignment, _ -> 1, Integer::sum));
    }

    /// A number of attempts that one of the accounts had on its own was allowed at the time, and stays allowed.
    private List<AssignedAttempt> beyondLimit(PersonId learner, Map<AssignmentId, Integer> usedBefore) {
        return attempts.of(learner).stream()
                .filter(attempt -> attempt.number() > usedBefore.getOrDefault(attempt.assignment(), 0))
                .filter(attempt -> assignments
                        .find(attempt.assignment())
                        .map(assignment -> assignment.attemptsFor(assignments.allowance(assignment.id(), learner)))
                        .filter(rule -> !rule.allows(attempt.number()))
                        .isPresent())
                .toList();
    }

    /// An override keeps the attempt and its marks visible, and an instructor can remove it like any other.
    private MergeTables.Zeroed zero(CourseClass in, AssignedAttempt attempt) {
        List<StoredRow> before = tables.totalOverride(attempt.id());
        var subject = AuditSubject.of(attempt.assignment(), attempt.learner(), attempt.id(), "");
        long version =
                audit.append(in.course(), new Audit.Note(AuditKind.TOTAL_OVERRIDDEN, subject, "", "0", OVER_LIMIT));
        Person by = current.require();
        marks.put(
                attempt.id(),
                new GradeOverride(
                        GradeOverride.TOTAL,
                        BigDecimal.ZERO,
                        OVER_LIMIT,
                        by.id(),
                        by.name(),
                        clock.instant(),
                        Optional.empty(),
                        version));
        return new MergeTables.Zeroed(attempt.id().value(), version, before);
    }

    private List<MergePreview.Records> records(List<MergeTables.Move> moves) {
        return moves.stream()
                .filter(move -> !move.reference().label().isEmpty())
                .filter(move -> !move.moved().isEmpty() || !move.dropped().isEmpty())
                .map(move -> new MergePreview.Records(
                        move.reference().label(),
                        move.moved().size(),
                        move.dropped().size(),
                        move.dropped().stream()
                                .flatMap(row -> row.number("assignment_id").stream())
                                .flatMap(id -> assignments.find(new AssignmentId(id)).stream())
                                .map(Assignment::title)
                                .toList()))
                .toList();
    }

    @Override
    public String kind() {
        return "learners-merged";
    }

    @Override
    public ClassPermission permission() {
        return ClassPermission.MANAGE;
    }

    @Override
    public Optional<String> undo(CourseClass courseClass, UndoableAction action) {
        Journal journal = JSON.readValue(action.detail(), Journal.class);
        var from = new PersonId(action.subjectId());
        var to = new PersonId(journal.kept());
        ClassId id = courseClass.id();
        Optional<Member> kept = roll.find(id, to);
        if (kept.isEmpty()) {
            return Optional.of("The kept learner has been merged or deleted since. Undo that first.");
        }
        if (hasLaterMerge(action)) {
            return Optional.of("Another row has been merged into this learner since. Undo that first.");
        }
        if (!accounts.reclaimName(from)) {
            return Optional.of("Another learner now has the name of the merged learner. Rename that learner first.");
        }
        roster.unmarkMerged(from);
        if (journal.wasEnrolled()) {
            enrollments.reenroll(id, from);
            if (roll.isOverLimit(id)) {
                return Optional.of(LearnerRemoval.CLASS_FULL);
            }
        }
        Member merged = roll.find(id, from).orElseThrow();
        journal.zeroed().forEach(tables::restore);
        try {
            tables.moveBack(journal.moves(), from, to);
        } catch (DataIntegrityViolationException parentDeleted) {
            return Optional.of("The merge cannot be undone, because an assignment that it changed has been deleted.");
        }
        enrollments.updateIdentity(id, to, kept.get().identity().reverted(merged.identity(), journal.keptIdentity()));
        accounts.signOut(to);
        String keptName = kept.get().person().name();
        audit.append(
                courseClass,
                List.of(
                        note(AuditKind.MERGE_UNDONE, to, "", keptName),
                        note(AuditKind.MERGE_UNDONE, from, "", merged.person().name())));
        return Optional.empty();
    }

    /// A later merge numbered and zeroed attempts on the basis of this one.
    private boolean hasLaterMerge(UndoableAction action) {
        return log.findByStaffMember(current.require().id()).stream()
                .anyMatch(other -> other.id() > action.id()
                        && other.kind().equals(kind())
                        && other.learner().equals(action.learner()));
    }

    private static Audit.Note note(AuditKind kind, PersonId learner, String was, String became) {
        return new Audit.Note(kind, AuditSubject.of(learner), was, became, "");
    }
}
