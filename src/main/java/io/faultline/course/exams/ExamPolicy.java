package io.faultline.course.exams;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.AssignedAttempt;
import io.faultline.course.store.AssignedAttempts;
import io.faultline.course.store.Chunks;
import io.faultline.lab.incident.IncidentSeries;
import io.faultline.workbench.AttemptPolicy;
import io.faultline.workbench.model.AttemptAccess;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Opening;
import io.faultline.workbench.model.Restrictions;
import io.faultline.workbench.model.Task;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Decides from the database what learners may do in their attempts, and what exams keep from them.
@Component
public final class ExamPolicy implements AttemptPolicy {

    public static final String ARCHIVED = "This class is archived, so its assignments are read-only.";
    private static final String DELETED = "This class has been deleted, so its assignments are read-only.";

    private record Assigned(
            AssignedAttempt attempt,
            boolean submitted,
            boolean archived,
            boolean deleted,
            boolean practiceDuringFinal) {}

    private final JdbcClient sql;
    private final ExamSchedules schedules;
    private final RestrictionQuery restrictions;
    private final GradedRetries retries;
    private final InstantSource clock;

    ExamPolicy(
            JdbcClient sql,
            ExamSchedules schedules,
            GradedRetries retries,
            UnfinishedFinalExams finals,
            InstantSource clock) {
        this.retries = retries;
        this.sql = sql;
        this.clock = clock;
        this.schedules = schedules;
        this.restrictions = new RestrictionQuery(sql, finals, clock);
    }

    @Override
    public Map<PersonId, Restrictions> restrictionsOf(Collection<PersonId> people) {
        return restrictions.of(people);
    }

    @Override
    public Restrictions restrictionsOfGuests() {
        return restrictions.ofGuests();
    }

    @Override
    public Map<AttemptId, AttemptAccess> accessTo(Collection<Opening> attempts) {
        var byOwner = restrictionsOf(attempts.stream().map(Opening::owner).collect(Collectors.toSet()));
        var assigned = assigned(attempts);
        Map<AttemptId, AttemptAccess> access = new HashMap<>();
        List<AssignedAttempt> running = new ArrayList<>();
        for (Opening opening : attempts) {
            var ofOwner = byOwner.getOrDefault(opening.owner(), Restrictions.NONE);
            Assigned one = assigned.get(opening.id());
            var withheld = ofOwner.ofAttempt(opening, one != null && !one.practiceDuringFinal());
            if (withheld.isPresent()) {
                access.put(opening.id(), AttemptAccess.refused(AttemptAccess.State.WITHHELD, withheld.get()));
            } else if (one != null && !one.submitted()) {
                if (one.archived() || one.deleted()) {
                    String reason = one.deleted() ? DELETED : ARCHIVED;
                    access.put(opening.id(), AttemptAccess.refused(AttemptAccess.State.READ_ONLY, reason));
                } else {
                    running.add(one.attempt());
                }
            }
        }
        access.putAll(schedules.accessTo(running));
        return access;
    }

    @Override
    public boolean hasGradedRetry(PersonId learner, String lab, AttemptId attempt) {
        // A retry of an incident has another draw, so its debrief is no answer key.
        return IncidentSeries.ofId(lab).isEmpty() && retries.existFor(learner, lab, attempt);
    }

    private Map<AttemptId, Assigned> assigned(Collection<Opening> attempts) {
        var labAttempts = attempts.stream()
                .filter(opening -> opening.task() instanceof Task.OfLab)
                .map(opening -> opening.id().value())
                .toList();
        Map<AttemptId, Assigned> assigned = new HashMap<>();
        for (var ids : Chunks.of(labAttempts)) {
            // With a join on `attempt`, PostgreSQL tends to read that table from its first row.
            Long[] array = ids.toArray(Long[]::new);
            sql.sql("""
                            select t.attempt_id, t.assignment_id, t.learner_id, t.attempt_no, t.opened_at, t.sitting,
                              (select p.handed_in_at from attempt p where p.id = t.attempt_id) as handed_in_at,
                              (a.assignment_kind = 'PRACTICE' and exists (select 1 from assignment f
                                where f.class_id = a.class_id and f.assignment_kind = 'FINAL_EXAM' and f.released_at is null
                                  and f.taken_back_at is null and f.opens_at <= :now)) as during_final,
                            c.archived_at, c.deleted_at from assigned_attempt t
                            join assignment a on a.id = t.assignment_id join course_class c on c.id = a.class_id
                            where t.attempt_id = any(:ids) and a.taken_back_at is null""")
                    .param("ids", array)
                    .param("now", clock.instant().atOffset(ZoneOffset.UTC))
                    .query(row -> {
                        var attempt = AssignedAttempts.attempt(row, 0);
                        assigned.put(
                                attempt.id(),
                                new Assigned(
                                        attempt,
                                        row.getObject("handed_in_at") != null,
                                        row.getObject("archived_at") != null,
                                        row.getObject("deleted_at") != null,
                                        row.getBoolean("during_final")));
                    });
        }
        return assigned;
    }
}
