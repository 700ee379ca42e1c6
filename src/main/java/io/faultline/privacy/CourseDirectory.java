package io.faultline.privacy;

import io.faultline.account.person.PersonId;
import io.faultline.course.audit.ClassAuditEntry;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.CourseId;
import io.faultline.course.classes.Identity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The names and IDs, present and earlier, of the learners of a course and of all instructors.
final class CourseDirectory {

    private final Map<PersonId, PersonalTerms> people = new HashMap<>();
    private final Map<ClassId, Set<PersonId>> classes = new HashMap<>();
    private final List<PersonId> instructors = new ArrayList<>();

    CourseDirectory(JdbcClient sql, CourseId course, List<ClassAuditEntry> log) {
        sql.sql("select id, name from person where role = 'INSTRUCTOR'").query(row -> {
            var id = new PersonId(row.getLong("id"));
            instructors.add(id);
            people.put(id, new PersonalTerms(row.getString("name"), Identity.NONE));
        });
        sql.sql("""
                        select e.*, p.name from enrolment e join person p on p.id = e.person_id
                        join course_class c on c.id = e.class_id where c.course_id = ?""").param(course.value()).query(row -> {
            var identity = new Identity(
                    row.getString("student_id"),
                    row.getString("login"),
                    row.getString("email"),
                    "",
                    row.getString("canvas_id"));
            var id = new PersonId(row.getLong("person_id"));
            people.put(id, new PersonalTerms(row.getString("name"), identity));
            members(new ClassId(row.getLong("class_id"))).add(id);
        });
        // Earlier names and IDs are known only from the log.
        for (ClassAuditEntry logged : log) {
            logged.entry().about().learner().ifPresent(id -> {
                people.computeIfAbsent(id, _ -> new PersonalTerms("", Identity.NONE))
                        .learnFrom(logged.entry());
                logged.classId().ifPresent(classId -> members(classId).add(id));
            });
        }
    }

    /// Returns the learners of a class, including those who were erased and remain as numbers in the audit log.
    Set<PersonId> learnersOf(ClassId id) {
        return Set.copyOf(members(id));
    }

    /// Prepares the replacement of some learners' terms in the texts of a class, or of none.
    Mentions mentions(Set<PersonId> targets, Optional<ClassId> in, String replacement) {
        Set<PersonId> members = in.map(this::members).orElse(Set.of());
        var others = Stream.concat(instructors.stream(), members.stream()).filter(id -> !targets.contains(id));
        return new Mentions(
                terms(targets.stream()), terms(others), !Collections.disjoint(members, targets), replacement);
    }

    /// Returns the present and earlier names of people.
    List<String> names(Stream<PersonId> ids) {
        return terms(ids).stream().flatMap(terms -> terms.names().stream()).toList();
    }

    private Set<PersonId> members(ClassId id) {
        return classes.computeIfAbsent(id, _ -> new HashSet<>());
    }

    private List<PersonalTerms> terms(Stream<PersonId> ids) {
        return ids.flatMap(id -> Stream.ofNullable(people.get(id))).toList();
    }
}
