package io.faultline.privacy;

import io.faultline.account.person.PersonId;
import io.faultline.course.access.Audit;
import io.faultline.course.access.Reason;
import io.faultline.course.audit.AuditEntry;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditTerms.Term;
import io.faultline.course.audit.ClassAuditEntry;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.CourseId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Removes deleted learners from the texts that outlive them: audit entries, and the comments and reasons that
/// staff wrote for other learners. An instance serves one deletion.
final class Redactor {

    /// A column with free text.
    ///
    /// @param keys the columns of the primary key
    /// @param learner the expression for the learner whom a row is about, in which `x` is the table
    /// @param join leads from `x` to a row `a` with the `class_id`
    private record TextColumn(String table, String column, List<String> keys, String learner, String join) {}

    private static final String BY_ASSIGNMENT = "join assignment a on a.id = x.assignment_id";
    private static final String BY_ATTEMPT =
            "join assigned_attempt t on t.attempt_id = x.attempt_id join assignment a on a.id = t.assignment_id";
    private static final String BY_CLASS = "join (select id class_id from course_class) a on a.class_id = x.class_id";
    private static final List<String> CHECK_KEY = List.of("attempt_id", "check_id");
    private static final List<String> LEARNER_KEY = List.of("assignment_id", "learner_id");
    private static final List<TextColumn> COMMENTS = List.of(
            new TextColumn("manual_mark", "mark_comment", CHECK_KEY, "t.learner_id", BY_ATTEMPT),
            new TextColumn("grade_override", "reason", CHECK_KEY, "t.learner_id", BY_ATTEMPT),
            new TextColumn("grade_award", "reason", LEARNER_KEY, "x.learner_id", BY_ASSIGNMENT),
            new TextColumn("assignment_allowance", "reason", LEARNER_KEY, "x.learner_id", BY_ASSIGNMENT),
            new TextColumn("announcement", "message", List.of("id"), "coalesce(x.learner_id, x.author_id)", BY_CLASS),
            new TextColumn("help_request", "message", List.of("id"), "x.learner_id", BY_CLASS),
            new TextColumn("regrade_job", "reason", List.of("id"), "x.who_id", BY_ASSIGNMENT));

    private final CourseDirectory directory;
    private final Set<PersonId> learners;
    private final Optional<ClassId> deletedClass;
    private final Map<Optional<ClassId>, Mentions> mentions = new HashMap<>();

    Redactor(CourseDirectory directory, Set<PersonId> learners, Optional<ClassId> deletedClass) {
        this.directory = directory;
        this.learners = learners;
        this.deletedClass = deletedClass;
    }

    /// Removes all texts of an entry about a deleted learner or class, and their names and IDs from any other
    /// entry.
    AuditEntry redact(ClassAuditEntry logged) {
        AuditEntry entry = logged.entry();
        if (entry.what() == AuditKind.LEARNER_DELETED || entry.what() == AuditKind.CLASS_ERASED) {
            return entry; // the record of an earlier redaction, which names no learner
        }
        String who = learners.contains(entry.whoId()) ? AuditEntry.DELETED_LEARNER : entry.who();
        if (entry.about().learner().filter(learners::contains).isPresent()
                || (deletedClass.isPresent() && deletedClass.equals(logged.classId()))) {
            return entry.withTexts(who, blank(entry.was()), blank(entry.became()), blank(entry.reason()))
                    .withTerms(entry.terms().map(terms -> terms.without(_ -> true)));
        }
        Mentions deleted = mentionsIn(logged.classId());
        AuditEntry replaced = replaceMentions(entry, deleted, directory);
        // An ID of a deleted learner may have belonged to a classmate before.
        Predicate<Term> erased = term -> !deleted.inValue(term.text()).equals(term.text());
        AuditEntry kept = entry.withTerms(entry.terms().map(terms -> terms.without(erased)));
        return kept.withTexts(
                who,
                cut(replaced.was(), Audit.LONGEST_VALUE),
                cut(replaced.became(), Audit.LONGEST_VALUE),
                cut(replaced.reason(), Reason.LONGEST));
    }

    static AuditEntry replaceMentions(AuditEntry entry, Mentions mentions, CourseDirectory directory) {
        var concerned = directory.names(Stream.concat(Stream.of(entry.whoId()), entry.about().learner().stream()));
        // The values of a score end with its comment.
        UnaryOperator<String> value =
                entry.what() == AuditKind.MARK_GIVEN ? text -> mentions.inFreeText(text, concerned) : mentions::inValue;
        return entry.withTexts(
                entry.who(),
                value.apply(entry.was()),
                value.apply(entry.became()),
                mentions.inFreeText(entry.reason(), concerned));
    }

    /// Replaces the names and IDs in the comments and reasons of a course.
    void redactComments(JdbcClient sql, CourseId course) {
        COMMENTS.forEach(column -> redact(sql, course, column));
    }

    private void redact(JdbcClient sql, CourseId course, TextColumn text) {
        var updates = new ArrayList<List<Object>>();
        sql.sql("select x.*, a.class_id in_class, " + text.learner() + " concerned from " + text.table() + " x "
                        + text.join() + " join course_class c on c.id = a.class_id where c.course_id = ?")
                .param(course.value())
                .query(row -> {
                    String old = row.getString(text.column());
                    String redacted = mentionsIn(Optional.of(new ClassId(row.getLong("in_class"))))
                            .inFreeText(old, directory.names(Stream.of(new PersonId(row.getLong("concerned")))));
                    if (!redacted.equals(old)) {
                        var parameters = new ArrayList<Object>(List.of(cut(redacted, Reason.LONGEST)));
                        for (String key : text.keys()) {
                            parameters.add(row.getObject(key));
                        }
                        updates.add(parameters);
                    }
                });
        String update = "update " + text.table() + " set " + text.column() + " = ? where "
                + String.join(" = ? and ", text.keys()) + " = ?";
        updates.forEach(parameters -> sql.sql(update).params(parameters).update());
    }

    private Mentions mentionsIn(Optional<ClassId> classId) {
        return mentions.computeIfAbsent(classId, _ -> directory.mentions(learners, classId, AuditEntry.REDACTED));
    }

    private static String blank(String text) {
        return text.isEmpty() ? "" : AuditEntry.REDACTED;
    }

    /// The replacement can be longer than a short name, and the columns are limited.
    private static String cut(String text, int longest) {
        if (text.length() <= longest) {
            return text;
        }
        return text.substring(0, Character.isHighSurrogate(text.charAt(longest - 2)) ? longest - 2 : longest - 1) + "…";
    }
}
