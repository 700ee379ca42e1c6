package io.faultline.ui.course.grades;

import io.faultline.course.audit.AuditKind;
import io.faultline.lab.Mode;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Rewords the values of audit entries for display. The stored values are hashed, so they keep their format.
final class AuditValues {
    private static final Pattern CREATED =
            Pattern.compile(": (\\S+) r(\\d+), (\\w+), (opens \\d{4}-[^ ]*(, (due|closes) \\S*)*)$");

    private AuditValues() {}

    /// Returns the text to show for the old or new value of an entry. Titles and comments are not changed.
    static String display(AuditKind kind, String stored) {
        if (kind == AuditKind.TERMS_CHANGED) {
            return stored.replaceFirst(
                            ": attempts (any number|\\d+) worth (\\[[^]]*]), late ([^:]*)$",
                            ": attempts $1, credit $2, late $3")
                    .replaceFirst(": attempts any number(, credit [^:]*)$", ": attempts unlimited$1")
                    .replaceFirst("late ([\\d.]+) % a day$", "late penalty $1% per day")
                    .replaceFirst("late not accepted$", "no credit for late work");
        }
        if (kind == AuditKind.ALLOWANCE_GIVEN || kind == AuditKind.ALLOWANCE_TAKEN_BACK) {
            return stored.replace(" more minutes", " min extra")
                    .replace("any number of attempts", "unlimited attempts")
                    .replace(", 1 attempts", ", 1 attempt");
        }
        if (kind == AuditKind.RELEASED) {
            return stored.replaceFirst("^1 answers unread$", "1 ungraded answer")
                    .replace("answers unread", "ungraded answers");
        }
        if (kind == AuditKind.REGRADE_PUBLISHED
                || kind == AuditKind.REGRADE_TRIED
                || kind == AuditKind.REGRADE_DISCARDED
                || kind == AuditKind.REGRADE_UNDONE) {
            return stored.replaceFirst("^r(\\d+)", "lab revision $1")
                    .replaceFirst(" 1 attempts$", " 1 attempt")
                    .replace(", in full: ", ", checks with full points: ")
                    .replace(", left out: ", ", excluded checks: ");
        }
        if (kind == AuditKind.ASSIGNMENT_CREATED) {
            return CREATED.matcher(stored)
                    .replaceFirst(match -> " (lab ID $1, revision $2), " + modeName(match.group(3)) + " mode, $4")
                    .replaceFirst("\\(lab ID (decide|own)-\\p{XDigit}{20,}, ", "(");
        }
        return stored;
    }

    private static String modeName(String stored) {
        return Stream.of(Mode.values())
                .filter(mode -> mode.toString().equals(stored))
                .map(Mode::shown)
                .findFirst()
                .orElse(stored);
    }
}
