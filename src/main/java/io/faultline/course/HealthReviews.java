package io.faultline.course;

import io.faultline.account.CurrentPerson;
import io.faultline.account.access.ForInstructors;
import io.faultline.course.access.Audit;
import io.faultline.course.access.Audit.Note;
import io.faultline.course.access.Reason;
import io.faultline.course.access.Teaching;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditSubject;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.grades.GradeInputs;
import io.faultline.course.grades.HealthGrade;
import io.faultline.course.grades.HealthGrade.Damage;
import io.faultline.course.marks.GradeOverride;
import io.faultline.course.marks.MarkResult;
import io.faultline.course.store.MarkTables;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.StorableText;
import java.math.BigDecimal;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.stereotype.Service;

/// An instructor's decisions about the health check of an attempt. Each needs a reason and is audited.
@Service
public class HealthReviews {

    private static final int MAX_AUDITED_TEXT = 2_000;

    private final MarkTables marks;
    private final Grades grades;
    private final Teaching teaching;
    private final Audit audit;
    private final CurrentPerson current;
    private final InstantSource clock;

    HealthReviews(
            MarkTables marks,
            Grades grades,
            Teaching teaching,
            Audit audit,
            CurrentPerson current,
            InstantSource clock) {
        this.marks = marks;
        this.grades = grades;
        this.teaching = teaching;
        this.audit = audit;
        this.current = current;
        this.clock = clock;
    }

    /// Waives a deduction. The waiver also applies to a deduction with the same ID after a regrade.
    @ForInstructors
    public MarkResult waive(AttemptId id, String deduction, String reason) {
        return setWaived(id, deduction, true, reason);
    }

    /// Removes the waiver of a deduction.
    @ForInstructors
    public MarkResult restore(AttemptId id, String deduction, String reason) {
        return setWaived(id, deduction, false, reason);
    }

    /// Clears the review flag of an attempt whose health check did not finish. Its points stay the same.
    @ForInstructors
    public MarkResult markReviewed(AttemptId id, String reason) {
        var own = teaching.own(id, ClassPermission.MANAGE);
        return change(own, reason, inputs -> {
            if (!inputs.needsHealthReview()) {
                return new MarkResult.Refused("The health check of this attempt needs no review. Reload the page.");
            }
            return store(id, HealthGrade.REVIEW_KEY, 0, reason, log(own, AuditKind.HEALTH_CHECK_REVIEWED, "", reason));
        });
    }

    private MarkResult setWaived(AttemptId id, String deduction, boolean waived, String reason) {
        var own = teaching.own(id, ClassPermission.MANAGE);
        return change(own, reason, inputs -> {
            Optional<Damage> damage = inputs.damage().stream()
                    .filter(found -> found.id().equals(deduction))
                    .findFirst();
            if (damage.isEmpty()) {
                return new MarkResult.Refused("The deduction was not found. Reload the page.");
            }
            if (damage.get().waiver().isPresent() == waived) {
                return new MarkResult.Refused(
                        "The deduction has already been " + (waived ? "waived" : "restored") + ". Reload the page.");
            }
            String text = StorableText.clean(damage.get().text(), MAX_AUDITED_TEXT) + " ("
                    + (damage.get().limitsGrade()
                            ? "critical damage"
                            : Points.words(BigDecimal.valueOf(damage.get().points()), ""))
                    + ")";
            long version = log(own, waived ? AuditKind.DEDUCTION_WAIVED : AuditKind.DEDUCTION_RESTORED, text, reason);
            if (waived) {
                return store(id, HealthGrade.waiverKey(deduction), damage.get().points(), reason, version);
            }
            marks.remove(id, HealthGrade.waiverKey(deduction));
            return new MarkResult.Done(0);
        });
    }

    /// Reads the grade under the course's lock, so that a colleague or a regrade cannot change it in between.
    private MarkResult change(Teaching.OwnAttempt own, String reason, Function<GradeInputs, MarkResult> decision) {
        return Reason.fault(reason)
                .<MarkResult>map(MarkResult.Refused::new)
                .orElseGet(() -> audit.change(
                        own.course(),
                        () -> decision.apply(
                                grades.of(own.assignment(), own.attempt()).inputs())));
    }

    private long log(Teaching.OwnAttempt own, AuditKind kind, String text, String reason) {
        var attempt = own.attempt();
        var subject = AuditSubject.of(attempt.assignment(), attempt.learner(), attempt.id(), "");
        return audit.append(own.course(), new Note(kind, subject, "", text, reason));
    }

    private MarkResult store(AttemptId id, String key, int points, String reason, long version) {
        var grader = current.require();
        marks.put(
                id,
                new GradeOverride(
                        key,
                        BigDecimal.ZERO,
                        reason,
                        grader.id(),
                        grader.name(),
                        clock.instant(),
                        Optional.of(BigDecimal.valueOf(points)),
                        version));
        return new MarkResult.Done(version);
    }
}
