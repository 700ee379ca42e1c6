package io.faultline.course.audit;

import io.faultline.account.person.PersonId;
import io.faultline.course.classes.CourseId;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/// One change in the audit log. Only the deletion of a learner or a class alters it, by redacting its texts.
///
/// @param who     their name then; names may change
/// @param was     empty where nothing was before
/// @param became  empty where nothing is left
/// @param terms   present if the kind [AuditKind#recordsIdentity], except in entries from before migration V0042
/// @param hash    covers all of this and the hash of the entry before
public record AuditEntry(
        CourseId course,
        long seq,
        Instant at,
        PersonId whoId,
        String who,
        AuditKind what,
        AuditSubject about,
        String was,
        String became,
        String reason,
        Optional<AuditTerms> terms,
        String hash) {

    /// Replaces a text, or a part of one, that was about a deleted learner.
    public static final String REDACTED = "[deleted]";

    /// Replaces the name in the entries that a deleted learner made.
    public static final String DELETED_LEARNER = "Deleted learner";

    public AuditEntry withTexts(String newWho, String newWas, String newBecame, String newReason) {
        return new AuditEntry(course, seq, at, whoId, newWho, what, about, newWas, newBecame, newReason, terms, hash);
    }

    public AuditEntry withTerms(Optional<AuditTerms> newTerms) {
        return new AuditEntry(course, seq, at, whoId, who, what, about, was, became, reason, newTerms, hash);
    }

    public AuditEntry withHash(String newHash) {
        return new AuditEntry(course, seq, at, whoId, who, what, about, was, became, reason, terms, newHash);
    }

    /// Returns whether a deletion has removed the values and the reason.
    public boolean isRedacted() {
        var texts =
                Stream.of(was, became, reason).filter(text -> !text.isEmpty()).toList();
        return !texts.isEmpty() && texts.stream().allMatch(REDACTED::equals);
    }
}
