package io.faultline.lti;

import io.faultline.account.person.PersonId;
import io.faultline.course.ReleasedGrades;
import io.faultline.course.administration.ExternalClasses;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.lti.grades.ColumnMaxima;
import io.faultline.lti.grades.QueuedScore;
import io.faultline.lti.grades.ScoreState;
import io.faultline.lti.grades.ScoreValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Brings the queue in line with the released grades of a class.
///
/// No service has to announce a change, and no crash loses one: the queue is stored together with the revision of
/// the grades that it was made from, and is compared again whenever the revision differs.
@Component
final class ScoreReconciler {

    private record Key(AssignmentId assignment, String subject) {}

    private final ReleasedGrades grades;
    private final ExternalClasses classes;
    private final CourseLinkRepository links;
    private final ScoreQueue queue;
    private final TransactionOperations transactions;

    ScoreReconciler(
            ReleasedGrades grades,
            ExternalClasses classes,
            CourseLinkRepository links,
            ScoreQueue queue,
            TransactionOperations transactions) {
        this.grades = grades;
        this.classes = classes;
        this.links = links;
        this.queue = queue;
        this.transactions = transactions;
    }

    void reconcile(Platform platform, CourseLink link) {
        // Read before the grades, so that a change in between leads to another comparison.
        String revision =
                link.weighted() + "/" + link.sendsZeros() + "/" + grades.revisionWithDeadlines(link.classId());
        if (links.findGradeRevision(link.id()).filter(revision::equals).isPresent()) {
            return;
        }
        transactions.executeWithoutResult(_ -> {
            // A link that has been switched in the meantime has its turn in the next round.
            if (links.lock(link.id())
                    && links.findByClass(link.classId())
                            .filter(now -> now.weighted() == link.weighted())
                            .isPresent()) {
                boolean complete = update(link, released(platform, link));
                links.setGradeRevision(link.id(), complete ? revision : "");
            }
        });
    }

    private Map<Key, ReleasedGrades.Grade> released(Platform platform, CourseLink link) {
        Map<PersonId, List<String>> subjects = new HashMap<>();
        classes.learnersBySubject(link.classId(), platform.settings().issuer())
                .forEach((subject, learner) -> subjects.computeIfAbsent(learner, _ -> new ArrayList<>())
                        .add(subject));
        var released = new LinkedHashMap<Key, ReleasedGrades.Grade>();
        ColumnMaxima maxima = ColumnMaxima.of(link.weighted(), classes.assignmentsWithPartsOf(link.classId()));
        for (ReleasedGrades.Grade grade : maxima.select(grades.findByClass(link.classId()))) {
            subjects.getOrDefault(grade.learner(), List.of())
                    .forEach(subject -> released.put(new Key(grade.assignment().id(), subject), grade));
        }
        return released;
    }

    /// Returns false if a sender has claimed a score in the meantime, so that it must be compared again.
    private boolean update(CourseLink link, Map<Key, ReleasedGrades.Grade> released) {
        boolean complete = true;
        for (QueuedScore score : queue.findAll(link)) {
            ReleasedGrades.Grade grade = released.remove(new Key(score.assignment(), score.subject()));
            complete &= grade == null ? withhold(score) : update(score, grade, ScoreValue.of(grade, link.sendsZeros()));
        }
        released.forEach((key, grade) -> {
            ScoreValue value = ScoreValue.of(grade, link.sendsZeros());
            if (!value.clears()) {
                queue.insert(link, key.subject(), grade, value);
            }
        });
        return complete;
    }

    private boolean update(QueuedScore score, ReleasedGrades.Grade grade, ScoreValue value) {
        // A grade that never left Faultline needs no clearing, which could erase one entered in the platform.
        if (value.clears() && score.lastAttemptAt().isEmpty()) {
            return withhold(score);
        }
        // Sending a grade again without need could overwrite a change that was made in the platform.
        if (score.state() == ScoreState.WITHHELD
                || !score.learner().equals(grade.learner())
                || value.differsFrom(score.value())
                || (score.state() != ScoreState.SENT
                        && value.kind() != score.value().kind())) {
            queue.replace(score, grade, value);
        } else if (!score.submittedAt().equals(grade.submittedAt())) {
            if (grade.submittedAt().filter(score::isUnreported).isPresent()) {
                queue.replace(score, grade, value);
            } else {
                queue.setSubmittedAt(score, grade.submittedAt());
            }
        }
        return true;
    }

    private boolean withhold(QueuedScore score) {
        return score.state() == ScoreState.SENT || score.state() == ScoreState.WITHHELD || queue.withhold(score);
    }
}
