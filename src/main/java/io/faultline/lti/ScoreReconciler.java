package io.faultline.lti;

import io.faultline.account.person.PersonId;
import io.faultline.course.ReleasedGrades;
import io.faultline.course.administration.ExternalClasses;
import io.faultline.course.assignments.AssignmentId;
import java.math.BigDecimal;
import java.math.RoundingMode;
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
        String revision = links.sendsZeros(link.id())
                ? grades.revisionWithDeadlines(link.classId())
                : grades.revision(link.classId());
        if (links.findGradeRevision(link.id()).filter(revision::equals).isPresent()) {
            return;
        }
        transactions.executeWithoutResult(_ -> {
            if (links.lock(link.id())) {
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
        boolean sendsZeros = links.sendsZeros(link.id());
        for (ReleasedGrades.Grade found : grades.findByClass(link.classId())) {
            ReleasedGrades.Grade grade = sendsZeros ? found.withZeroIfMissing() : found;
            if (grade.possible() > 0) {
                subjects.getOrDefault(grade.learner(), List.of())
                        .forEach(subject -> released.put(new Key(grade.assignment(), subject), grade));
            }
        }
        return released;
    }

    /// Returns false if a sender has claimed a score in the meantime, so that it must be compared again.
    private boolean update(CourseLink link, Map<Key, ReleasedGrades.Grade> released) {
        boolean complete = true;
        for (QueuedScore score : queue.findAll(link)) {
            ReleasedGrades.Grade grade = released.remove(new Key(score.assignment(), score.subject()));
            // A grade that never left Faultline needs no clearing, which could erase one entered in the platform.
            if (grade == null
                    || (grade.points().isEmpty() && score.lastAttemptAt().isEmpty())) {
                if (score.state() == ScoreState.PENDING || score.state() == ScoreState.FAILED) {
                    complete &= queue.withhold(score);
                }
            } else if (score.state() == ScoreState.WITHHELD || differs(score, grade)) {
                queue.replace(score, grade);
            } else if (!score.submittedAt().equals(grade.submittedAt())) {
                // Sending a grade again without need would overwrite a change that was made in the platform.
                if (grade.submittedAt().filter(score::isUnreported).isPresent()) {
                    queue.replace(score, grade);
                } else {
                    queue.setSubmittedAt(score, grade.submittedAt());
                }
            }
        }
        released.forEach((key, grade) -> {
            if (grade.points().isPresent()) {
                queue.insert(link, key.subject(), grade);
            }
        });
        return complete;
    }

    private static boolean differs(QueuedScore score, ReleasedGrades.Grade grade) {
        return !score.learner().equals(grade.learner())
                || score.possible() != grade.possible()
                || !score.points()
                        .map(ScoreReconciler::rounded)
                        .equals(grade.points().map(ScoreReconciler::rounded));
    }

    private static BigDecimal rounded(BigDecimal points) {
        return points.setScale(2, RoundingMode.HALF_UP);
    }
}
