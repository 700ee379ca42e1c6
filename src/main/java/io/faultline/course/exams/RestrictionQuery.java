package io.faultline.course.exams;

import io.faultline.account.PersonId;
import io.faultline.course.store.Chunks;
import io.faultline.lab.Mode;
import io.faultline.workbench.model.Restrictions;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Finds out what exams keep from learners and guests.
final class RestrictionQuery {

    private static final String FOR_GUESTS =
            "This lab is reserved for graded work. Guests cannot open it until the grades are released.";
    private static final String CURRENT_ASSIGNMENTS = """
            from assignment a join course_class c on c.id = a.class_id
            left join exam_settings s on s.assignment_id = a.id
            where a.taken_back_at is null and c.archived_at is null and c.deleted_at is null
            """;

    /// An assignment that restricts something.
    private record Source(
            long id,
            long classId,
            String lab,
            String title,
            boolean exam,
            boolean withholds,
            boolean advisor,
            boolean sandbox) {}

    private final JdbcClient sql;

    RestrictionQuery(JdbcClient sql) {
        this.sql = sql;
    }

    /// Needs a single query while no assignment restricts anything.
    Map<PersonId, Restrictions> of(Collection<PersonId> people) {
        List<Source> sources = people.isEmpty() ? List.of() : sources();
        Map<PersonId, Restrictions> restrictions = new HashMap<>();
        if (!sources.isEmpty()) {
            for (var ids : Chunks.of(people.stream().map(PersonId::value).toList())) {
                var guests = pairs("select id, id from person where role = 'GUEST' and id = any(:ids)", ids);
                var classes = pairs("select person_id, class_id from enrolment where person_id = any(:ids)", ids);
                // Practice in Exam mode gives 0, which is no assignment. A join would read all past attempts.
                var sitting = pairs("""
                        select p.owner_id, coalesce((select t.assignment_id from assigned_attempt t
                            where t.attempt_id = p.id and t.collected_at is null), 0)
                        from attempt p
                        where p.owner_id = any(:ids) and p.mode = 'EXAM' and p.handed_in_at is null""", ids);
                ids.forEach(id -> restrictions.put(
                        new PersonId(id),
                        of(
                                sources,
                                guests.containsKey(id),
                                classes.getOrDefault(id, Set.of()),
                                sitting.getOrDefault(id, Set.of()))));
            }
        }
        return restrictions;
    }

    Restrictions ofGuests() {
        return of(sources(), true, Set.of(), Set.of());
    }

    private static Restrictions of(List<Source> sources, boolean guest, Set<Long> classes, Set<Long> openAssignments) {
        Map<String, String> withheld = new HashMap<>();
        Map<String, String> examLabs = new HashMap<>();
        Optional<String> advisor = Optional.empty();
        Optional<String> sandbox = Optional.empty();
        for (Source source : sources) {
            if (source.withholds() && guest) {
                withheld.put(source.lab(), FOR_GUESTS);
            } else if (source.withholds() && classes.contains(source.classId())) {
                withheld.putIfAbsent(
                        source.lab(),
                        "This lab is not available for practice until the grades of “" + source.title()
                                + "” are released.");
            }
            if (source.exam() && openAssignments.contains(source.id())) {
                String until = " closed until you submit the exam “" + source.title() + "”.";
                if (source.withholds()) {
                    examLabs.put(source.lab(), "Other assignments of this lab are" + until);
                }
                advisor = source.advisor() ? Optional.of("The advisor and workshops are" + until) : advisor;
                sandbox = source.sandbox() ? Optional.of("The sandbox is" + until) : sandbox;
            }
        }
        return new Restrictions(withheld, examLabs, advisor, sandbox);
    }

    private List<Source> sources() {
        String withholds = "(a.released_at is null and coalesce(s.withhold_lab, a.mode = 'EXAM'))";
        return sql.sql("select a.id, a.class_id, a.lab_id, a.title, a.mode, s.close_advisor, s.close_sandbox, "
                        + withholds + " as withholds " + CURRENT_ASSIGNMENTS + "and (" + withholds
                        + " or s.close_advisor or s.close_sandbox) order by a.id")
                .query((row, _) -> new Source(
                        row.getLong("id"),
                        row.getLong("class_id"),
                        row.getString("lab_id"),
                        row.getString("title"),
                        Mode.EXAM.name().equals(row.getString("mode")),
                        row.getBoolean("withholds"),
                        row.getBoolean("close_advisor"),
                        row.getBoolean("close_sandbox")))
                .list();
    }

    /// Groups the second column of a query by its first.
    private Map<Long, Set<Long>> pairs(String query, List<Long> ids) {
        Map<Long, Set<Long>> pairs = new HashMap<>();
        sql.sql(query).param("ids", ids.toArray(Long[]::new)).query(row -> {
            pairs.computeIfAbsent(row.getLong(1), _ -> new HashSet<>()).add(row.getLong(2));
        });
        return pairs;
    }
}
