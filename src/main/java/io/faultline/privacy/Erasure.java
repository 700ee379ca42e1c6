package io.faultline.privacy;

import io.faultline.account.LearnerSessions;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.course.access.Audit;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditRedaction;
import io.faultline.course.audit.AuditSubject;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.CourseId;
import io.faultline.planning.workshop.WorkshopData;
import io.faultline.planning.workshop.WorkshopId;
import io.faultline.workbench.AttemptEviction;
import io.faultline.workbench.model.AttemptId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Deletes learners and classes for good. Its methods run in a transaction that holds the lock of the course.
@Component
final class Erasure {

    private final JdbcClient sql;
    private final PrivacyRepository repository;
    private final CascadingDelete rows;
    private final Audit audit;
    private final LearnerSessions sessions;
    private final AttemptEviction attempts;
    private final WorkshopData workshops;

    Erasure(
            JdbcClient sql,
            PrivacyRepository repository,
            CascadingDelete rows,
            Audit audit,
            LearnerSessions sessions,
            AttemptEviction attempts,
            WorkshopData workshops) {
        this.sql = sql;
        this.repository = repository;
        this.rows = rows;
        this.audit = audit;
        this.sessions = sessions;
        this.attempts = attempts;
        this.workshops = workshops;
    }

    AuditRedaction eraseLearner(CourseClass courseClass, PersonId learner, Person by) {
        var directory = new CourseDirectory(sql, courseClass.course(), audit.all(courseClass.course()));
        var redaction = erase(courseClass.course(), repository.accountsOf(learner), directory, Optional.empty());
        var note = new Audit.Note(AuditKind.LEARNER_DELETED, AuditSubject.of(learner), "", redaction.describe(), "");
        audit.append(courseClass, by, List.of(note));
        return redaction;
    }

    void eraseClass(CourseClass courseClass, Person by) {
        var directory = new CourseDirectory(sql, courseClass.course(), audit.all(courseClass.course()));
        var learners = new HashSet<>(directory.learnersOf(courseClass.id()));
        learners.addAll(repository.learnersOf(courseClass));
        var redaction = erase(courseClass.course(), learners, directory, Optional.of(courseClass.id()));
        rows.delete("course_class", "id", List.of(courseClass.id().value()));
        var note = new Audit.Note(AuditKind.CLASS_ERASED, AuditSubject.NONE, "", redaction.describe(), "");
        audit.append(courseClass.course(), by, note);
    }

    /// Erases a local profile, which belongs to no course and appears in no audit log.
    void eraseProfile(PersonId profile) {
        evict(Set.of(profile));
        rows.delete("person", "id", List.of(profile.value()));
    }

    private void evict(Set<PersonId> owners) {
        attempts.evict(
                repository.attemptsOf(owners).stream().map(AttemptId::new).collect(Collectors.toSet()));
        workshops.evict(
                repository.workshopsOf(owners).stream().map(WorkshopId::new).toList());
    }

    private AuditRedaction erase(
            CourseId course, Set<PersonId> learners, CourseDirectory directory, Optional<ClassId> deletedClass) {
        evict(learners);
        learners.forEach(sessions::endAll);
        rows.delete("person", "id", PrivacyRepository.values(learners));
        var redactor = new Redactor(directory, learners, deletedClass);
        redactor.redactComments(sql, course);
        return audit.redact(course, redactor::redact);
    }
}
