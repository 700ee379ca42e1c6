package io.faultline.privacy;

import io.faultline.course.audit.AuditEntry;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.classes.Identity;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The names and IDs by which a text can refer to one person.
final class PersonalTerms {

    /// An ID with the label that it has in audit entries, such as `ID number` and `4711`.
    record Identifier(String label, String value) {}

    /// The labels that [Identity#words] writes.
    private static final Pattern LABEL = Pattern.compile("(?:^|,? )(ID number|username|email|section|Canvas ID) ");

    private static final Pattern NAMESAKE_SUFFIX = Pattern.compile(" \\([^()]*\\)$");

    private final Set<String> names = new LinkedHashSet<>();
    private final Set<Identifier> currentIds;
    private final Set<Identifier> allIds;

    PersonalTerms(String name, Identity identity) {
        addName(name);
        currentIds = identifiers(identity.words());
        allIds = new LinkedHashSet<>(currentIds);
    }

    /// Adds the earlier names and IDs that an audit entry about this person records.
    void learnFrom(AuditEntry entry) {
        if (entry.what() == AuditKind.LEARNER_JOINED
                || entry.what() == AuditKind.LEARNER_ENROLLED
                || entry.what() == AuditKind.LEARNER_CHANGED) {
            for (String value : List.of(entry.was(), entry.became())) {
                Matcher label = LABEL.matcher(value);
                addName(label.find() ? value.substring(0, label.start()) : value);
                allIds.addAll(identifiers(value));
            }
        }
    }

    /// Returns the present and earlier names, also with the surname first and without a suffix such as `(2)`.
    Set<String> names() {
        return names;
    }

    Set<Identifier> currentIds() {
        return currentIds;
    }

    Set<Identifier> allIds() {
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

    private static Set<Identifier> identifiers(String text) {
        var found = new LinkedHashSet<Identifier>();
        List<MatchResult> labels = LABEL.matcher(text).results().toList();
        for (int i = 0; i < labels.size(); i++) {
            MatchResult label = labels.get(i);
            String value = text.substring(
                    label.end(), i + 1 < labels.size() ? labels.get(i + 1).start() : text.length());
            if (!label.group(1).equals("section") && !value.contains(AuditEntry.REDACTED)) {
                found.add(new Identifier(label.group(1), value));
            }
        }
        return found;
    }
}
