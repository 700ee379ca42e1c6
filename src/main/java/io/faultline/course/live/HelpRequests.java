package io.faultline.course.live;

import io.faultline.account.CurrentPerson;
import io.faultline.account.access.ForInstructors;
import io.faultline.account.access.ForSignedIn;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.account.person.Role;
import io.faultline.course.access.Teaching;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.ClassPermission;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Task;
import java.time.InstantSource;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionTemplate;

/// The queue of learners who are waiting for the staff of their class.
@Service
public class HelpRequests {

    private final Teaching teaching;
    private final InboxRepository inboxes;
    private final LearnerPages pages;
    private final CurrentPerson current;
    private final JdbcClient sql;
    private final TransactionTemplate transactions;
    private final InstantSource clock;

    HelpRequests(
            Teaching teaching,
            InboxRepository inboxes,
            LearnerPages pages,
            CurrentPerson current,
            JdbcClient sql,
            TransactionTemplate transactions,
            InstantSource clock) {
        this.teaching = teaching;
        this.inboxes = inboxes;
        this.pages = pages;
        this.current = current;
        this.sql = sql;
        this.transactions = transactions;
        this.clock = clock;
    }

    /// Adds the caller to the queue. Asking again replaces the request and keeps its place.
    ///
    /// @param attempt ignored unless it is the caller's and the staff may open it; if empty, a request that is
    ///     replaced passes on its attempt
    /// @return why the request was refused; empty on success
    @ForSignedIn
    public Optional<String> ask(Optional<AttemptId> attempt, String message) {
        PersonId learner = current.require().id();
        Optional<String> problem = MessageText.validate(message)
                .or(() -> Objects.requireNonNull(transactions.execute(_ -> save(learner, attempt, message))));
        if (problem.isEmpty()) {
            pages.reportChange(Optional.of(learner));
        }
        return problem;
    }

    private Optional<String> save(PersonId learner, Optional<AttemptId> attempt, String message) {
        Optional<ClassId> classId = inboxes.lockEnrollment(learner);
        if (classId.isEmpty()) {
            return Optional.of("You are not enrolled in an active class, so nobody would see your request.");
        }
        OffsetDateTime askedAt = sql.sql(
                        "select asked_at from help_request where learner_id = ? order by asked_at fetch first 1 rows only")
                .param(learner.value())
                .query((row, _) -> row.getObject(1, OffsetDateTime.class))
                .optional()
                .orElseGet(() -> clock.instant().atOffset(ZoneOffset.UTC));
        long linked = attempt.map(AttemptId::value)
                .orElseGet(() -> sql.sql("select coalesce(max(attempt_id), 0) from help_request where learner_id = ?")
                        .param(learner.value())
                        .query(Long.class)
                        .single());
        // A new ID, so that resolving the old text does not remove one that the staff has not seen.
        deleteRequests(learner);
        sql.sql("""
                        insert into help_request (class_id, learner_id, attempt_id, message, asked_at)
                        values (:class, :learner, (select id from attempt where id = :attempt and owner_id = :learner
                            and coalesce(blueprint_name, '') <> :confidential), :message, :asked)""")
                .param("class", classId.get().value())
                .param("learner", learner.value())
                .param("attempt", linked)
                .param("confidential", Task.FreeBench.CONFIDENTIAL.blueprint())
                .param("message", MessageText.toStored(message))
                .param("asked", askedAt)
                .update();
        return Optional.empty();
    }

    /// Returns the text of the caller's request; an empty text if there is none.
    @ForSignedIn
    public String findOwnMessage() {
        return sql.sql("select message from help_request where learner_id = ? order by id desc fetch first 1 rows only")
                .param(current.require().id().value())
                .query((row, _) -> row.getString(1))
                .optional()
                .orElse("");
    }

    /// Removes the caller from the queue.
    @ForSignedIn
    public void cancel() {
        PersonId learner = current.require().id();
        deleteRequests(learner);
        pages.reportChange(Optional.of(learner));
    }

    private void deleteRequests(PersonId learner) {
        sql.sql("delete from help_request where learner_id = ?")
                .param(learner.value())
                .update();
    }

    /// Returns the requests of enrolled learners, oldest first.
    @ForInstructors
    public List<HelpRequest> findWaiting(ClassId id) {
        if (teaching.own(id, ClassPermission.VIEW).isArchived()) {
            return List.of();
        }
        return sql.sql("""
                        select h.id, h.learner_id, p.name, h.attempt_id, h.message, h.asked_at from help_request h
                        join enrolment e on e.class_id = h.class_id and e.person_id = h.learner_id
                        join person p on p.id = h.learner_id
                        where h.class_id = ? and e.left_at is null order by h.asked_at, h.id""")
                .param(id.value())
                .query((row, _) -> new HelpRequest(
                        row.getLong("id"),
                        new Person(new PersonId(row.getLong("learner_id")), row.getString("name"), Role.LEARNER),
                        Optional.ofNullable(row.getObject("attempt_id", Long.class))
                                .map(AttemptId::new),
                        row.getString("message"),
                        row.getObject("asked_at", OffsetDateTime.class).toInstant()))
                .list();
    }

    /// Removes a request from the queue, if it is still there.
    @ForInstructors
    public void resolve(ClassId id, long request) {
        teaching.own(id, ClassPermission.SUPERVISE);
        Optional<PersonId> learner = sql.sql("select learner_id from help_request where id = ? and class_id = ?")
                .params(request, id.value())
                .query((row, _) -> new PersonId(row.getLong(1)))
                .optional();
        if (learner.isPresent()) {
            sql.sql("delete from help_request where id = ?").param(request).update();
            pages.reportChange(learner);
        }
    }
}
