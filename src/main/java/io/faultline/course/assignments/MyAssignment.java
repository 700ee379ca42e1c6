package io.faultline.course.assignments;

import io.faultline.lab.Mode;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// An assignment as a learner sees it.
///
/// @param dates those that hold for this learner
/// @param rule  the attempts that this learner has
/// @param tried the attempts that there are, in their order
/// @param used how many of their attempts they have used; in a final exam, these are sittings
/// @param parts those of a final exam, and otherwise none
public record MyAssignment(
        AssignmentId id,
        String className,
        String title,
        String lab,
        Mode mode,
        Dates dates,
        AttemptRule rule,
        LateRule late,
        List<MyAttempt> tried,
        boolean released,
        ClassState classState,
        ExamConditions exam,
        int used,
        List<MyAssignment> parts) {

    public MyAssignment {
        tried = List.copyOf(tried);
        parts = List.copyOf(parts);
    }

    /// Combines the parts of a final exam. Its dates and conditions are those of the part to work on next.
    public static MyAssignment ofFinalExam(Assignment exam, List<MyAssignment> parts) {
        MyAssignment next = Collections.min(
                parts,
                Comparator.comparing((MyAssignment part) -> part.open().isEmpty())
                        .thenComparing(part -> part.exam.endedByRelease())
                        .thenComparingInt(MyAssignment::used));
        return new MyAssignment(
                exam.id(),
                next.className,
                exam.title(),
                exam.lab().id(),
                exam.mode(),
                next.dates,
                next.rule,
                exam.late(),
                parts.stream().flatMap(part -> part.tried.stream()).toList(),
                exam.isReleased(),
                next.classState,
                next.exam,
                next.used,
                parts);
    }

    public static MyAssignment of(
            Assignment given, String className, Optional<Allowance> allowance, List<MyAttempt> tried) {
        return new MyAssignment(
                given.id(),
                className,
                given.title(),
                given.lab().id(),
                given.mode(),
                given.datesFor(allowance),
                given.attemptsFor(allowance),
                given.late(),
                tried,
                given.isReleased(),
                ClassState.OPEN,
                ExamConditions.NONE,
                tried.size(),
                List.of());
    }

    /// Returns a copy with the state of the class and the effects of an exam.
    public MyAssignment with(Dates shifted, ClassState state, ExamConditions conditions) {
        return new MyAssignment(
                id, className, title, lab, mode, shifted, rule, late, tried, released, state, conditions, used, parts);
    }

    public MyAssignment withAttempts(AttemptRule attempts, int usedUp) {
        return new MyAssignment(
                id,
                className,
                title,
                lab,
                mode,
                dates,
                attempts,
                late,
                tried,
                released,
                classState,
                exam,
                usedUp,
                parts);
    }

    /// Returns what can be attempted: the parts of a final exam, or else the assignment itself.
    public List<MyAssignment> withLabs() {
        return parts.isEmpty() ? List.of(this) : parts;
    }

    /// Returns whether work is outstanding: a first attempt, an open one, a make-up or the rest of a sitting.
    public boolean isUnfinished() {
        return tried.isEmpty()
                || open().isPresent()
                || (mode == Mode.EXAM && released && !exam.endedByRelease())
                || isInSitting();
    }

    /// Returns whether a sitting of a final exam has been started, and has a part that is not submitted.
    public boolean isInSitting() {
        return !parts.isEmpty() && (open().isPresent() || parts.stream().anyMatch(part -> part.used != used));
    }

    /// The attempt that is neither handed in nor lost.
    public Optional<MyAttempt> open() {
        return tried.stream().filter(attempt -> attempt.handedIn().isEmpty()).findFirst();
    }
}
