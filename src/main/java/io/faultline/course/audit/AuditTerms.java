package io.faultline.course.audit;

import io.faultline.course.classes.Identity;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The names and IDs that an audit entry records for its learner. Erasure searches other texts for them.
///
/// @param stored as hashed and stored: one term per line, as label, tab and value. Any text can be read, so a
///     modified row fails verification and does not prevent an erasure.
public record AuditTerms(String stored) {

    /// A name, or an ID such as `4711`.
    ///
    /// @param label empty for a name; otherwise the ID's label when the entry was written, such as `ID number`
    public record Term(String label, String value) {
        public boolean isName() {
            return label.isEmpty();
        }

        /// Returns the term as the text of an entry shows it.
        public String text() {
            return isName() ? value : label + " " + value;
        }
    }

    public static AuditTerms of(String name, Identity identity) {
        return encode(Stream.concat(Stream.of(new Term("", name)), idsOf(identity)));
    }

    public static AuditTerms ofNames(String... names) {
        return encode(Stream.of(names).map(name -> new Term("", name)));
    }

    public static AuditTerms ofIds(Identity... identities) {
        return encode(Stream.of(identities).flatMap(AuditTerms::idsOf));
    }

    public List<Term> list() {
        return stored.lines().map(AuditTerms::decode).toList();
    }

    public AuditTerms without(Predicate<Term> erased) {
        List<Term> terms = list();
        return terms.stream().anyMatch(erased) ? encode(terms.stream().filter(erased.negate())) : this;
    }

    private static Stream<Term> idsOf(Identity identity) {
        return Stream.of(
                new Term(Identity.STUDENT_ID_LABEL, identity.studentId()),
                new Term(Identity.LOGIN_LABEL, identity.login()),
                new Term(Identity.EMAIL_LABEL, identity.email()),
                new Term(Identity.CANVAS_ID_LABEL, identity.canvasId()));
    }

    /// Terms are matched word by word, so a space can stand for a control character.
    private static AuditTerms encode(Stream<Term> terms) {
        return new AuditTerms(terms.filter(term -> !term.value().isBlank())
                .map(term -> term.label() + "\t" + term.value().replaceAll("\\p{Cntrl}", " "))
                .distinct()
                .collect(Collectors.joining("\n")));
    }

    private static Term decode(String line) {
        int tab = line.indexOf('\t');
        return new Term(line.substring(0, Math.max(0, tab)), line.substring(tab + 1));
    }
}
