package io.faultline.privacy;

import io.faultline.course.audit.AuditEntry;
import io.faultline.course.audit.AuditTerms;
import io.faultline.course.audit.AuditTerms.Term;
import io.faultline.course.classes.Identity;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Pattern;

/// The names and IDs by which a text can refer to one person.
final class PersonalTerms {

    private static final Pattern NAMESAKE_SUFFIX = Pattern.compile(" \\([^()]*\\)$");

    private final Set<String> names = new LinkedHashSet<>();
    private final Set<Term> currentIds;
    private final Set<Term> allIds;

    PersonalTerms(String name, Identity identity) {
        addName(name);
        currentIds = new LinkedHashSet<>(AuditTerms.ofIds(identity).list());
        allIds = new LinkedHashSet<>(currentIds);
    }

    /// Adds the earlier names and IDs that an audit entry about this person records.
    void learnFrom(AuditEntry entry) {
        for (Term term : entry.terms().map(AuditTerms::list).orElseGet(() -> LegacyAuditTerms.parse(entry))) {
            if (term.isName()) {
                addName(term.value());
            } else {
                allIds.add(term);
            }
        }
    }

    /// Returns the present and earlier names, also with the surname first and without a suffix such as `(2)`.
    Set<String> names() {
        return names;
    }

    Set<Term> currentIds() {
        return currentIds;
    }

    Set<Term> allIds() {
        return allIds;
    }

    private void addName(String name) {
        if (name.isBlank() || name.contains(AuditEntry.REDACTED)) {
            return;
        }
        String plain = NAMESAKE_SUFFIX.matcher(name).replaceFirst("");
        names.add(name);
        names.add(plain);
        int lastSpace = plain.lastIndexOf(' ');
        if (lastSpace > 0) {
            names.add(plain.substring(lastSpace + 1) + ", " + plain.substring(0, lastSpace));
        }
    }
}
