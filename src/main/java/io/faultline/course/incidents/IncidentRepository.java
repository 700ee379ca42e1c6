package io.faultline.course.incidents;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.classes.ClassId;
import io.faultline.course.store.Chunks;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.incident.IncidentSeries;
import io.faultline.source.ProblemException;
import io.faultline.workbench.library.Labs;
import io.faultline.workbench.model.AttemptId;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Reads attempts at incidents from the ordinary tables of attempts and assignments.
@Component
final class IncidentRepository {
    private static final String SELECT = """
            select p.id, p.owner_id, p.lab_id, p.content_hash, p.seed, p.title, p.opened_at, p.closed_at,
            p.handed_in_at, a.mode, a.released_at, r.result
            from attempt p left join assigned_attempt t on t.attempt_id = p.id
            left join assignment a on a.id = t.assignment_id and a.taken_back_at is null
            left join regrade_result r on r.job_id = t.judged_by and r.attempt_id = p.id
            where p.lab_id like 'incidents-%' and (not p.replaced or p.handed_in_at is not null) and\s""";

    private final JdbcClient sql;
    private final Labs labs;

    IncidentRepository(JdbcClient sql, Labs labs) {
        this.sql = sql;
        this.labs = labs;
    }

    List<StoredIncident> findByIds(Collection<AttemptId> ids) {
        return find("p.id = any(:ids)", ids.stream().map(AttemptId::value).toList());
    }

    /// Returns the attempts of each owner, newest first.
    List<StoredIncident> findByOwners(Collection<PersonId> owners) {
        return find(
                "p.owner_id = any(:ids)", owners.stream().map(PersonId::value).toList());
    }

    List<StoredIncident> findByAssignment(AssignmentId id) {
        return find(
                "p.id in (select attempt_id from assigned_attempt where assignment_id = any(:ids))",
                List.of(id.value()));
    }

    /// Returns the position of a learner in a class, counted from 0.
    int positionOf(PersonId learner, ClassId classId) {
        return sql.sql("select count(*) from enrolment where class_id = ? and person_id < ?")
                .params(classId.value(), learner.value())
                .query(Integer.class)
                .single();
    }

    /// Returns the hints that were read, each as `step#number`.
    Set<String> findHints(AttemptId id) {
        return sql.sql("select line from attempt_line where attempt_id = ? and kind = 'HINT'")
                .param(id.value())
                .query((row, _) -> row.getString(1))
                .set();
    }

    private List<StoredIncident> find(String condition, List<Long> ids) {
        List<StoredIncident> found = new ArrayList<>();
        Map<String, Optional<Lab>> revisions = new HashMap<>();
        for (List<Long> chunk : Chunks.of(ids)) {
            // Reading a revision can need a connection, so this one is released first.
            List<Row> rows = sql.sql(SELECT + condition + " order by p.id desc")
                    .param("ids", chunk.toArray(Long[]::new))
                    .query(Row.class)
                    .list();
            for (Row row : rows) {
                IncidentSeries.ofId(row.labId())
                        .ifPresent(series -> found.add(row.toIncident(
                                series,
                                revisions.computeIfAbsent(row.contentHash(), hash -> readRevision(series, hash)))));
            }
        }
        return found;
    }

    private Optional<Lab> readRevision(IncidentSeries series, String hash) {
        try {
            return Optional.of(labs.lab(series.id(), hash)).filter(Lab::isIncident);
        } catch (ProblemException unreadable) {
            return Optional.empty();
        }
    }

    /// A row of the query. The mode is that of the assignment, and null for practice.
    record Row(
            long id,
            long ownerId,
            String labId,
            String contentHash,
            long seed,
            String title,
            OffsetDateTime openedAt,
            @Nullable OffsetDateTime closedAt,
            @Nullable OffsetDateTime handedInAt,
            @Nullable String mode,
            @Nullable OffsetDateTime releasedAt,
            @Nullable String result) {
        StoredIncident toIncident(IncidentSeries series, Optional<Lab> revision) {
            Optional<Instant> submitted = Optional.ofNullable(handedInAt).map(OffsetDateTime::toInstant);
            Optional<Instant> released = Mode.EXAM.name().equals(mode)
                    ? Optional.ofNullable(releasedAt).map(OffsetDateTime::toInstant)
                    : submitted;
            return new StoredIncident(
                    new AttemptId(id),
                    new PersonId(ownerId),
                    series,
                    revision,
                    seed,
                    title,
                    openedAt.toInstant(),
                    mode != null,
                    closedAt != null,
                    submitted,
                    submitted.flatMap(at -> released.map(since -> since.isAfter(at) ? since : at)),
                    Optional.ofNullable(result));
        }
    }
}
