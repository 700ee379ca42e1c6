package io.faultline.course.access;

import io.faultline.account.CurrentPerson;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.course.audit.AuditCheck;
import io.faultline.course.audit.AuditEntry;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditRedaction;
import io.faultline.course.audit.AuditSubject;
import io.faultline.course.audit.AuditTerms;
import io.faultline.course.audit.ClassAuditEntry;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.CourseId;
import io.faultline.course.store.AuditChain;
import io.faultline.course.store.AuditTables;
import io.faultline.course.store.StoredText;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Writes down who changed what, in the transaction of the change: both are there, or neither is. Changes of
/// one course come one after the other, so whoever calls [#lock] first may read, decide and write in peace.
public final class Audit {

    public static final int LONGEST_VALUE = 4_000;

    /// A change to be noted.
    ///
    /// @param was    empty where nothing was before
    /// @param became empty where nothing is left
    public record Note(
            AuditKind what, AuditSubject about, String was, String became, String reason, Optional<AuditTerms> terms) {

        public Note {
            if (what.recordsIdentity() && terms.isEmpty()) {
                throw new IllegalArgumentException(what + " needs the learner's names and IDs; use Note.ofIdentity.");
            }
        }

        public Note(AuditKind what, AuditSubject about, String was, String became, String reason) {
            this(what, about, was, became, reason, Optional.empty());
        }

        /// Returns a note that sets or changes a learner's name or IDs.
        ///
        /// @param terms all names and IDs in `was` and `became`
        public static Note ofIdentity(AuditKind what, PersonId learner, String was, String became, AuditTerms terms) {
            return new Note(what, AuditSubject.of(learner), was, became, "", Optional.of(terms));
        }
    }

    private final AuditTables tables;
    private final CurrentPerson current;
    private final TransactionOperations transactions;
    private final InstantSource clock;

    Audit(AuditTables tables, CurrentPerson current, TransactionOperations transactions, InstantSource clock) {
        this.tables = tables;
        this.current = current;
        this.transactions = transactions;
        this.clock = clock;
    }

    /// Does something to a course while nobody else does, in a transaction.
    public <T> T change(CourseId course, Supplier<T> change) {
        return Objects.requireNonNull(transactions.execute(_ -> {
            tables.lock(course);
            return change.get();
        }));
    }

    /// Makes others who want to change this course wait until the transaction ends.
    public void lock(CourseId course) {
        requireTransaction();
        tables.lock(course);
    }

    /// Appends an entry about an assignment or the server.
    ///
    /// @return the number of the entry, which is larger than that of every one before
    public long append(CourseId course, Note note) {
        append(course, List.of(note));
        return tables.last(course).seq();
    }

    /// Appends entries about assignments, whose class is known, or about the server.
    public void append(CourseId course, List<Note> notes) {
        append(course, Optional.empty(), current.require(), notes);
    }

    /// Appends an entry about a class or one of its learners.
    public void append(CourseClass about, Note note) {
        append(about, current.require(), List.of(note));
    }

    /// Appends entries about a class or its learners.
    public void append(CourseClass about, List<Note> notes) {
        append(about, current.require(), notes);
    }

    /// Appends entries in the name of somebody who is not signed in.
    public void append(CourseClass about, Person who, List<Note> notes) {
        append(about.course(), Optional.of(about.id()), who, notes);
    }

    /// Appends an entry about no class in the name of somebody who is not signed in.
    public void append(CourseId course, Person who, Note note) {
        append(course, Optional.empty(), who, List.of(note));
    }

    private void append(CourseId course, Optional<ClassId> classId, Person who, List<Note> notes) {
        requireTransaction();
        if (notes.isEmpty()) {
            return;
        }
        var last = tables.lock(course);
        var now = clock.instant().truncatedTo(ChronoUnit.MICROS);
        var entries = new ArrayList<AuditEntry>();
        var before = last.hash();
        long seq = last.seq();
        for (var note : notes) {
            seq++;
            var entry = new AuditEntry(
                    course,
                    seq,
                    now,
                    who.id(),
                    who.name(),
                    note.what(),
                    note.about(),
                    StoredText.of(cut(note.was())),
                    StoredText.of(cut(note.became())),
                    StoredText.of(note.reason()),
                    note.terms(),
                    "");
            before = AuditChain.hash(before, entry);
            entries.add(entry.withHash(before));
        }
        tables.add(classId, entries);
        tables.moveTo(course, new AuditTables.Last(seq, before));
    }

    /// What concerns one attempt: what was done to it, to its learner at its assignment, and to the whole
    /// assignment.
    public List<AuditEntry> about(Teaching.OwnAttempt own) {
        var attempt = own.attempt();
        return tables.about(own.course(), own.assignment(), attempt.learner(), attempt.id());
    }

    /// Returns the entries about a class, and for the administrator those about the server too; the latest first.
    public List<AuditEntry> latest(CourseClass about, int from, int most) {
        return tables.latest(about, current.require().isAdministrator(), from, most);
    }

    public AuditCheck verify(CourseId course) {
        var last = tables.last(course);
        var before = AuditChain.NOTHING;
        long seq = 0;
        for (var entry : tables.entries(course)) {
            seq++;
            if (entry.seq() != seq) {
                return new AuditCheck.Broken(seq, "The entry is missing.");
            }
            before = AuditChain.hash(before, entry);
            if (!before.equals(entry.hash())) {
                return new AuditCheck.Broken(seq, "The entry was modified, or an earlier entry is missing.");
            }
        }
        if (seq < last.seq()) {
            return new AuditCheck.Broken(seq + 1, "This entry and all later entries are missing.");
        }
        return seq > last.seq() || !before.equals(last.hash())
                ? new AuditCheck.Broken(last.seq() + 1, "The entry was not written by Faultline.")
                : new AuditCheck.Whole(seq);
    }

    /// Returns all entries of a course, the first one first.
    public List<ClassAuditEntry> all(CourseId course) {
        return tables.entriesWithClass(course);
    }

    /// Changes the texts and terms of entries, and hashes the chain again. The caller must append the result as an
    /// entry.
    ///
    /// A broken chain stays broken at the same entries: one that did not match its hash keeps that hash.
    public AuditRedaction redact(CourseId course, Function<ClassAuditEntry, AuditEntry> redaction) {
        requireTransaction();
        var head = tables.lock(course);
        var check = verify(course);
        var changed = new ArrayList<AuditEntry>();
        var oldBefore = AuditChain.NOTHING;
        var newBefore = AuditChain.NOTHING;
        int redacted = 0;
        for (var stored : all(course)) {
            var old = stored.entry();
            var texts = redaction.apply(stored);
            var entry = old.withTexts(texts.who(), texts.was(), texts.became(), texts.reason())
                    .withTerms(texts.terms());
            redacted += entry.equals(old) ? 0 : 1;
            if (AuditChain.hash(oldBefore, old).equals(old.hash())) {
                entry = entry.withHash(AuditChain.hash(newBefore, entry));
            }
            if (!entry.equals(old)) {
                changed.add(entry);
            }
            if (old.seq() == head.seq() && old.hash().equals(head.hash())) {
                tables.moveTo(course, new AuditTables.Last(head.seq(), entry.hash()));
            }
            oldBefore = old.hash();
            newBefore = entry.hash();
        }
        tables.rewrite(changed);
        return new AuditRedaction(head.seq(), head.hash(), redacted, check);
    }

    private static String cut(String value) {
        return value.length() <= LONGEST_VALUE ? value : value.substring(0, LONGEST_VALUE - 1) + "…";
    }

    private static void requireTransaction() {
        if (!TransactionSynchronizationManager.isActualTransactionActive()) {
            throw new IllegalStateException(
                    "An audit entry must be written in the transaction of its change, but no transaction is active.");
        }
    }
}
