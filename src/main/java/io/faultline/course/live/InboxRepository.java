package io.faultline.course.live;

import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.account.person.Role;
import io.faultline.course.classes.ClassId;
import io.faultline.course.store.Chunks;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Reads announcements and inboxes, with at most four queries per 1,000 learners.
@Component
final class InboxRepository {

    private static final Duration SHOWN_FOR = Duration.ofDays(7);
    private static final int MAX_PER_LEARNER = 20;

    private final JdbcClient sql;
    private final InstantSource clock;

    InboxRepository(JdbcClient sql, InstantSource clock) {
        this.sql = sql;
        this.clock = clock;
    }

    /// Returns the current announcements of classes, newest first.
    List<Announcement> findAnnouncements(Collection<ClassId> classes) {
        return sql.sql("""
                        select n.id, n.class_id, n.learner_id, n.message, n.sent_at,
                            (select p.name from person p where p.id = n.author_id) as author,
                            (select p.name from person p where p.id = n.learner_id) as recipient
                        from announcement n
                        where n.class_id = any(:classes) and n.sent_at > :since and n.withdrawn_at is null
                            and not exists (select 1 from enrolment e
                                where e.person_id = n.learner_id and e.left_at is not null)
                        order by n.id desc""")
                .param(
                        "classes",
                        classes.stream().map(ClassId::value).distinct().toArray(Long[]::new))
                .param("since", clock.instant().minus(SHOWN_FOR).atOffset(ZoneOffset.UTC))
                .query((row, _) -> readAnnouncement(row))
                .list();
    }

    private static Announcement readAnnouncement(ResultSet row) throws SQLException {
        long learner = row.getLong("learner_id");
        return new Announcement(
                row.getLong("id"),
                new ClassId(row.getLong("class_id")),
                Optional.ofNullable(row.getString("recipient"))
                        .map(name -> new Person(new PersonId(learner), name, Role.LEARNER)),
                row.getString("author"),
                row.getString("message"),
                row.getObject("sent_at", OffsetDateTime.class).toInstant());
    }

    LearnerInbox findInbox(PersonId learner) {
        return findInboxes(List.of(learner)).getOrDefault(learner, LearnerInbox.EMPTY);
    }

    /// Returns the inboxes of those learners who are enrolled in an active class.
    Map<PersonId, LearnerInbox> findInboxes(Collection<PersonId> learners) {
        Map<PersonId, LearnerInbox> inboxes = new HashMap<>();
        for (List<PersonId> chunk : Chunks.of(learners)) {
            Long[] ids = chunk.stream().map(PersonId::value).toArray(Long[]::new);
            Map<PersonId, ClassId> classes = findActiveClasses(ids);
            List<Announcement> all = findAnnouncements(classes.values());
            var byClass = all.stream().collect(Collectors.groupingBy(Announcement::classId));
            Map<PersonId, Set<Long>> read =
                    all.isEmpty() ? Map.of() : findRead(ids, all.getLast().id());
            Set<PersonId> waiting = sql.sql("select learner_id from help_request where learner_id = any(:ids)")
                    .param("ids", ids)
                    .query((row, _) -> new PersonId(row.getLong(1)))
                    .set();
            classes.forEach((learner, classId) -> {
                var own = byClass.getOrDefault(classId, List.of()).stream()
                        .filter(announcement -> announcement.isFor(learner))
                        .limit(MAX_PER_LEARNER)
                        .toList();
                Set<Long> readIds = read.getOrDefault(learner, Set.of());
                var unread =
                        own.stream().filter(one -> !readIds.contains(one.id())).toList();
                inboxes.put(learner, new LearnerInbox(own, unread, waiting.contains(learner)));
            });
        }
        return inboxes;
    }

    /// Locks a learner's enrollment until the transaction ends, and returns their class if it is active.
    Optional<ClassId> lockEnrollment(PersonId learner) {
        sql.sql("select class_id from enrolment where person_id = ? for update")
                .param(learner.value())
                .query(_ -> {});
        return Optional.ofNullable(
                findActiveClasses(new Long[] {learner.value()}).get(learner));
    }

    private Map<PersonId, ClassId> findActiveClasses(Long[] learners) {
        Map<PersonId, ClassId> classes = new HashMap<>();
        sql.sql("""
                select e.person_id, e.class_id from enrolment e join course_class c on c.id = e.class_id
                where e.person_id = any(:ids) and e.left_at is null
                    and c.archived_at is null and c.deleted_at is null""").param("ids", learners).query(row -> {
            classes.put(new PersonId(row.getLong(1)), new ClassId(row.getLong(2)));
        });
        return classes;
    }

    private Map<PersonId, Set<Long>> findRead(Long[] learners, long oldest) {
        Map<PersonId, Set<Long>> read = new HashMap<>();
        sql.sql("""
                        select learner_id, announcement_id from announcement_read
                        where learner_id = any(:ids) and announcement_id >= :oldest""").param("ids", learners).param("oldest", oldest).query(row -> {
            read.computeIfAbsent(new PersonId(row.getLong(1)), _ -> new HashSet<>())
                    .add(row.getLong(2));
        });
        return read;
    }
}
