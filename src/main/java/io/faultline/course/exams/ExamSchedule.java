package io.faultline.course.exams;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.assignments.AssignedAttempt;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AttemptRule;
import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.LateRule;
import io.faultline.lab.Mode;
import io.faultline.workbench.model.AttemptId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.springframework.util.function.SingletonSupplier;

/// Everything that decides the deadlines of one assignment, as read at one instant. Outside Exam mode, only the
/// learner's exception does.
public final class ExamSchedule {

    private final Assignment assignment;
    private final Optional<Integer> limitMinutes;
    private final int otherPartsMinutes;
    private final Map<PersonId, Integer> extraPercent;
    private final Map<AttemptId, TimeLimit> attemptLimits;
    private final Map<Optional<PersonId>, List<ExamTables.Pause>> pauses;
    private final MakeUpDates makeUps;
    private final Supplier<Sittings> sittings;
    private final Stoppages downtime;
    private final Instant now;

    ExamSchedule(
            Assignment assignment,
            Optional<Integer> limitMinutes,
            int otherPartsMinutes,
            Map<PersonId, Integer> extraPercent,
            Map<AttemptId, TimeLimit> attemptLimits,
            List<ExamTables.Pause> pauses,
            MakeUpDates makeUps,
            Supplier<Sittings> sittings,
            Stoppages downtime,
            Instant now) {
        this.assignment = assignment;
        this.limitMinutes = limitMinutes;
        this.otherPartsMinutes = otherPartsMinutes;
        this.extraPercent = extraPercent;
        this.attemptLimits = attemptLimits;
        this.pauses = pauses.stream().collect(Collectors.groupingBy(ExamTables.Pause::learner));
        this.makeUps = makeUps;
        this.sittings = SingletonSupplier.of(sittings);
        this.downtime = downtime;
        this.now = now;
    }

    /// Returns the deadlines of an attempt.
    public LearnerTiming of(AssignedAttempt attempt, Optional<Allowance> allowance) {
        return timing(attempt, allowance, Optional.ofNullable(attemptLimits.get(attempt.id())));
    }

    /// Returns the deadlines that an open attempt would have under other settings of the assignment.
    LearnerTiming withSettings(
            AssignedAttempt attempt,
            Optional<Allowance> allowance,
            Dates dates,
            LateRule late,
            Optional<Integer> minutes) {
        return timing(
                attempt.learner(),
                makeUps.started().getOrDefault(attempt.id(), dates.extendedBy(allowance)),
                late,
                minutes.map(limit -> new TimeLimit(limit, extraPercent(attempt.learner()))),
                Optional.of(attempt.openedAt()));
    }

    /// Returns the deadlines that an open attempt would have with another percentage of extra time.
    LearnerTiming withExtraTime(AssignedAttempt attempt, Optional<Allowance> allowance, int percent) {
        return timing(attempt, allowance, limitMinutes.map(limit -> new TimeLimit(limit, percent)));
    }

    /// Returns the deadlines of a learner who has no open attempt.
    public LearnerTiming beforeStart(PersonId learner, Optional<Allowance> allowance) {
        var limit = limitMinutes.map(minutes -> new TimeLimit(minutes, extraPercent(learner)));
        Dates dates = makeUps.granted().getOrDefault(learner, assignment.datesFor(allowance));
        return timing(learner, dates, assignment.late(), limit, Optional.empty());
    }

    /// Returns whether a learner has a make-up that they have not started. It may have expired.
    public boolean hasMakeUp(PersonId learner) {
        return makeUps.granted().containsKey(learner);
    }

    /// Returns whether the release of the grades keeps a learner from starting an attempt.
    public boolean isEndedByRelease(PersonId learner) {
        return assignment.mode() == Mode.EXAM && assignment.isReleased() && !hasMakeUp(learner);
    }

    /// Returns how many attempts a learner has used, who has started so many. In a final exam, those are the sittings
    /// before the one in which they would start this part next.
    public int used(PersonId learner, int started) {
        return assignment.isPartOfFinalExam() ? nextSitting(learner) - 1 : started;
    }

    /// Returns the sitting of a learner's next attempt, which is always 1 outside a final exam.
    public int nextSitting(PersonId learner) {
        int current = currentSitting(learner);
        if (hasMakeUp(learner)) {
            return makeUps.sittings().getOrDefault(learner, current + 1);
        }
        return sittings.get().lacks(learner, assignment.id()) ? current : current + 1;
    }

    /// Returns the last sitting of a final exam that a learner has started, or 0.
    public int currentSitting(PersonId learner) {
        return sittings.get().current(learner);
    }

    /// Returns whether a learner must finish their sitting of a final exam before they can repeat this part.
    public boolean awaitsOtherParts(PersonId learner) {
        return !hasMakeUp(learner)
                && sittings.get().isUnfinished(learner)
                && !sittings.get().lacks(learner, assignment.id());
    }

    /// Returns the attempts of a learner who has [#used] so many. A make-up is exactly one more.
    public AttemptRule attempts(PersonId learner, Optional<Allowance> allowance, int used) {
        return hasMakeUp(learner)
                ? new AttemptRule(
                        Math.min(used + 1, Allowance.MOST_ATTEMPTS),
                        assignment.attempts().factors())
                : assignment.attemptsFor(allowance);
    }

    /// Returns whether the release, the dates and the number of attempts let a learner start one, now or later.
    public boolean canStart(PersonId learner, Optional<Allowance> allowance, int started) {
        int used = used(learner, started);
        return !isEndedByRelease(learner)
                && attempts(learner, allowance, used).allows(used + 1)
                && beforeStart(learner, allowance).closedSince().isEmpty();
    }

    public int extraPercent(PersonId learner) {
        return extraPercent.getOrDefault(learner, 0);
    }

    /// Returns whether a pause of one learner lasts, or without a learner one of the whole exam.
    public boolean isPaused(Optional<PersonId> learner) {
        return pauses.getOrDefault(learner, List.of()).stream()
                .anyMatch(pause -> pause.endedAt().isEmpty());
    }

    private LearnerTiming timing(AssignedAttempt attempt, Optional<Allowance> allowance, Optional<TimeLimit> limit) {
        Dates dates = makeUps.started().getOrDefault(attempt.id(), assignment.datesFor(allowance));
        return timing(attempt.learner(), dates, assignment.late(), limit, Optional.of(attempt.openedAt()));
    }

    private LearnerTiming timing(
            PersonId learner, Dates dates, LateRule late, Optional<TimeLimit> limit, Optional<Instant> begun) {
        var own = new ArrayList<>(pauses.getOrDefault(Optional.<PersonId>empty(), List.of()));
        own.addAll(pauses.getOrDefault(Optional.of(learner), List.of()));
        // Extra time in one part of the final exam must not shorten the others.
        Duration extra = limit.map(time -> new TimeLimit(otherPartsMinutes, time.extraPercent()).extra())
                .orElse(Duration.ZERO);
        var later = new Dates(
                dates.opensAt(),
                dates.dueAt().map(due -> due.plus(extra)),
                dates.closesAt().map(close -> close.plus(extra)));
        return new LearnerTiming(later, late, limit, begun, own, downtime, now);
    }
}
