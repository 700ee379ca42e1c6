package io.faultline.course.grades;

import io.faultline.course.assignments.Lateness;
import io.faultline.course.marks.GradeOverride;
import io.faultline.course.marks.ManualMark;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// All that the grade of one attempt is worked out from. Nothing else of a grade is kept anywhere.
///
/// @param number  of the attempt, counted from 1
/// @param worth   of an attempt of this number, 0 to 1
/// @param completion for submitted practice, what decides between all points and none
public record GradeInputs(
        List<CheckResult> checks,
        List<Deduction> deductions,
        boolean voided,
        List<ManualMark> marks,
        List<GradeOverride> overrides,
        int number,
        BigDecimal worth,
        Optional<Lateness> late,
        HealthGrade health,
        Optional<PassMark> completion) {

    public GradeInputs {
        checks = List.copyOf(checks);
        deductions = List.copyOf(deductions);
        marks = List.copyOf(marks);
        overrides = List.copyOf(overrides);
    }

    /// Creates the inputs of a graded attempt.
    public GradeInputs(
            List<CheckResult> checks,
            List<Deduction> deductions,
            boolean voided,
            List<ManualMark> marks,
            List<GradeOverride> overrides,
            int number,
            BigDecimal worth,
            Optional<Lateness> late,
            HealthGrade health) {
        this(checks, deductions, voided, marks, overrides, number, worth, late, health, Optional.empty());
    }

    /// Creates the inputs of an attempt without a health check.
    public GradeInputs(
            List<CheckResult> checks,
            List<Deduction> deductions,
            boolean voided,
            List<ManualMark> marks,
            List<GradeOverride> overrides,
            int number,
            BigDecimal worth,
            Optional<Lateness> late) {
        this(checks, deductions, voided, marks, overrides, number, worth, late, HealthGrade.NONE);
    }

    /// A first attempt, in time, that nobody has looked at.
    public static GradeInputs of(List<CheckResult> checks) {
        return new GradeInputs(checks, List.of(), false, List.of(), List.of(), 1, BigDecimal.ONE, Optional.empty());
    }

    /// As if the lab had no such checks.
    GradeInputs without(Set<String> ids) {
        return withChecks(
                checks.stream().filter(one -> !ids.contains(one.check())).toList());
    }

    public GradeInputs with(AutomaticResult other) {
        return new GradeInputs(
                other.checks(),
                other.deductions(),
                other.voided(),
                marks,
                overrides,
                number,
                worth,
                late,
                other.health(),
                completion);
    }

    public GradeInputs withoutManualChanges() {
        return new GradeInputs(
                checks, deductions, voided, List.of(), List.of(), number, worth, late, health, completion);
    }

    GradeInputs withChecks(List<CheckResult> others) {
        return new GradeInputs(others, deductions, voided, marks, overrides, number, worth, late, health, completion);
    }

    /// Returns whether submitted practice passes its lab. Neither lateness nor an unread answer counts against it.
    /// An incident must be solved, unless an instructor has overridden a part of its result.
    public Optional<Boolean> isDone() {
        return completion.map(mark -> mark.mustBeSolved() && overrides.isEmpty() && !health.isUnfinished()
                ? health.result().isAccepted() && health.result().violations().isEmpty()
                : mark.passes(GradeSheet.of(new GradeInputs(
                                checks,
                                deductions,
                                voided,
                                marks,
                                overrides,
                                1,
                                BigDecimal.ONE,
                                Optional.empty(),
                                health))
                        .bestCase()));
    }

    public Optional<ManualMark> mark(String check) {
        return marks.stream().filter(mark -> mark.check().equals(check)).findFirst();
    }

    Optional<GradeOverride> override(String check) {
        return overrides.stream().filter(one -> one.check().equals(check)).findFirst();
    }

    /// Returns the deductions of the health check, which are not among [#deductions].
    public List<HealthGrade.Damage> damage() {
        return health.damage(overrides);
    }

    /// Returns whether the health check did not finish, and no instructor has reviewed the attempt.
    public boolean needsHealthReview() {
        return health.isUnfinished() && health.review(overrides).isEmpty();
    }
}
