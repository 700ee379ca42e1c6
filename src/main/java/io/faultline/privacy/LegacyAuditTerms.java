package io.faultline.privacy;

import io.faultline.course.audit.AuditEntry;
import io.faultline.course.audit.AuditTerms.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads names and IDs from the text of an audit entry that was written before migration V0042.
final class LegacyAuditTerms {

    /// The labels of those releases. They must not follow later changes of wording.
    private static final Pattern LABEL = Pattern.compile("(?:^|,? )(ID number|username|email|section|Canvas ID) ");

    private LegacyAuditTerms() {}

    static List<Term> parse(AuditEntry entry) {
        if (!entry.what().recordsIdentity()) {
            return List.of();
        }
        return Stream.concat(split(entry.was()).stream(), split(entry.became()).stream())
                .filter(term -> !term.label().equals("section"))
                .filter(term -> !term.value().isBlank() && !term.value().contains(AuditEntry.REDACTED))
                .toList();
    }

    /// The text before the first label is a name.
    private static List<Term> split(String text) {
        var terms = new ArrayList<Term>();
        String label = "";
        int start = 0;
        for (MatchResult next : LABEL.matcher(text).results().toList()) {
            terms.add(new Term(label, text.substring(start, next.start())));
            label = next.group(1);
            start = next.end();
        }
        terms.add(new Term(label, text.substring(start)));
        return terms;
    }
}
