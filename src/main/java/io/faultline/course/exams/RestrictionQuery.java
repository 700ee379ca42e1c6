package io.faultline.course.exams;

import io.faultline.account.person.PersonId;
import io.faultline.course.store.Chunks;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.OpenExam;
import io.faultline.workbench.model.Restrictions;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Finds out what exams keep from learners and guests.
final class RestrictionQuery {

    /// An attempt with its assignment, which is 0 for practice.
    private record OwnedAttempt(long owner, AttemptId id, String lab, long assignment) {
        String group() {
            return Restrictions.groupOf(lab);
        }
    }

    private final JdbcClient sql;
    private final UnfinishedFinalExams finals;
    private final InstantSource clock;

    RestrictionQuery(JdbcClient sql, UnfinishedFinalExams finals, InstantSource clock) {
        this.finals = finals;
        this.sql = sql;
        this.clock = clock;
    }

    /// Needs a single query while there is no exam and no withheld lab.
    Map<PersonId, Restrictions> of(Collection<PersonId> people) {
        List<RestrictionSource> sources = people.isEmpty() ? List.of() : sources();
        Map<PersonId, Restrictions> restrictions = new HashMap<>();
        if (!sources.isEmpty()) {
            List<String> withheld = sources.stream()
                    .filter(RestrictionSource::withholds)
                    .map(source -> Restrictions.groupOf(source.lab()))
                    .distinct()
                    .toList();
            for (var ids : Chunks.of(people.stream().map(PersonId::value).toList())) {
                var guests =
                        pairs("select id, id from person where role in ('GUEST', 'PROFILE') and id = any(:ids)", ids);
                var classes = pairs("select person_id, class_id from enrolment where person_id = any(:ids)", ids);
                var open = attempts("p.mode = 'EXAM' and p.handed_in_at is null", ids, withheld);
                Map<Long, List<OwnedAttempt>> finished =
                        withheld.isEmpty() ? Map.of() : attempts(finishedAt(withheld), ids, withheld);
                Map<Long, List<UnfinishedFinalExams.Part>> parts =
                        sources.stream().anyMatch(RestrictionSource::finalRunning) ? finals.find(ids) : Map.of();
                ids.forEach(id -> restrictions.put(
                        new PersonId(id),
                        of(
                                sources,
                                guests.containsKey(id),
                                classes.getOrDefault(id, Set.of()),
                                open.getOrDefault(id, List.of()),
                                parts.getOrDefault(id, List.of()),
                                finished.getOrDefault(id, List.of()))));
            }
        }
        return restrictions;
    }

    private static String finishedAt(List<String> groups) {
        String series = groups.contains(Restrictions.INCIDENTS) ? " or p.lab_id like 'incidents-%'" : "";
        return "(p.lab_id in (:labs)" + series + ") and (p.handed_in_at is not null or p.replaced)";
    }

    Restrictions ofGuests() {
        return of(sources(), true, Set.of(), List.of(), List.of(), List.of());
    }

    private static Restrictions of(
            List<RestrictionSource> sources,
            boolean guest,
            Set<Long> classes,
            List<OwnedAttempt> open,
            List<UnfinishedFinalExams.Part> submittedParts,
            List<OwnedAttempt> finished) {
        Map<String, String> withheld = new HashMap<>();
        Set<String> notSubmitted = new HashSet<>();
        List<OpenExam> exams = new ArrayList<>();
        Optional<String> advisor = Optional.empty();
        Optional<String> sandbox = Optional.empty();
        for (RestrictionSource source : sources) {
            String group = Restrictions.groupOf(source.lab());
            String subject = group.equals(Restrictions.INCIDENTS) ? "The incident catalog" : "This lab";
            if (source.withholds() && (guest || classes.contains(source.classId()))) {
                String reason = guest
                        ? " is reserved for graded work. Guests cannot open it until the grades are released."
                        : " is not available for practice until the grades of “" + source.title() + "” are released.";
                withheld.putIfAbsent(group, subject + reason);
                if (finished.stream().noneMatch(attempt -> attempt.assignment() == source.id())) {
                    notSubmitted.add(group);
                }
            }
            if (guest && source.makeUpRunning()) {
                withheld.putIfAbsent(group, subject + " is closed to guests while an exam is in progress.");
            }
            List<OpenExam> own = Stream.concat(
                            open.stream()
                                    .filter(attempt -> attempt.assignment() == source.id())
                                    .map(attempt -> source.toExam(attempt.id())),
                            submittedParts.stream()
                                    .filter(part -> part.assignmentId() == source.id())
                                    .map(source::toExam))
                    .distinct()
                    .toList();
            for (OpenExam exam : own) {
                exams.add(exam);
                advisor = source.advisor()
                        ? Optional.of("The advisor and workshops are closed " + exam.until())
                        : advisor;
                sandbox = source.sandbox() ? Optional.of("The sandbox is closed " + exam.until()) : sandbox;
            }
        }
        Set<AttemptId> reviewable = finished.stream()
                .filter(attempt -> withheld.containsKey(attempt.group()) && !notSubmitted.contains(attempt.group()))
                .map(OwnedAttempt::id)
                .collect(Collectors.toSet());
        return new Restrictions(withheld, reviewable, exams, advisor, sandbox);
    }

    private List<RestrictionSource> sources() {
        return RestrictionSource.findAll(sql, clock.instant());
    }

    /// Returns attempts by owner. A join in place of the subquery would read all past attempts.
    private Map<Long, List<OwnedAttempt>> attempts(String condition, List<Long> owners, List<String> labs) {
        String query = """
                select p.owner_id, p.id, p.lab_id, coalesce((select t.assignment_id from assigned_attempt t
                    where t.attempt_id = p.id and (t.collected_at is null or p.handed_in_at is not null)), 0)
                from attempt p where p.owner_id = any(:ids) and
                """ + condition;
        List<OwnedAttempt> attempts = sql.sql(query)
                .param("ids", owners.toArray(Long[]::new))
                .param("labs", labs)
                .query((row, _) -> new OwnedAttempt(
                        row.getLong(1), new AttemptId(row.getLong(2)), row.getString(3), row.getLong(4)))
                .list();
        return attempts.stream().collect(Collectors.groupingBy(OwnedAttempt::owner));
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
