package io.faultline.course.audit;

/// What a redaction did to the audit log of a course.
///
/// @param previousSeq the number of the last entry before the redaction
/// @param previousHash the hash of that entry before the redaction
/// @param redacted the number of entries whose texts were changed
/// @param check the result of verifying the chain before the redaction
public record AuditRedaction(long previousSeq, String previousHash, int redacted, AuditCheck check) {

    /// Returns the text of the entry that records the redaction.
    public String describe() {
        String verification = switch (check) {
            case AuditCheck.Whole _ -> "The log was intact before.";
            case AuditCheck.Broken(long seq, var why) ->
                "Entry " + seq + " had failed verification before, and still does. " + why;
        };
        return redacted + (redacted == 1 ? " entry" : " entries") + " redacted. Previous last entry: " + previousSeq
                + ", hash " + previousHash + ". " + verification;
    }
}
