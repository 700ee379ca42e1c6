package io.faultline.grading;

import io.faultline.kernel.SimTime;
import io.faultline.lab.Lab;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The result of the health check of a submission. It is plain data, so that it can be stored.
///
/// @param deductions one for each cause of damage
/// @param unmet      the tasks whose required health facts do not hold
/// @param tests      the results of the acceptance tests, in the order of the lab
public record HealthResult(Status status, List<Deduction> deductions, List<UnmetTask> unmet, List<TestResult> tests) {

    public static final HealthResult NONE = new HealthResult(Status.NONE, List.of(), List.of());
    public static final HealthResult NOT_CHECKED = new HealthResult(Status.NOT_CHECKED, List.of(), List.of());

    public HealthResult {
        deductions = List.copyOf(deductions);
        unmet = List.copyOf(unmet);
        tests = List.copyOf(tests);
    }

    public HealthResult(Status status, List<Deduction> deductions, List<UnmetTask> unmet) {
        this(status, deductions, unmet, List.of());
    }

    /// Returns the result of a check that could not finish, with all tests of a lab whose values are filled in.
    public static HealthResult notChecked(Lab lab) {
        return new HealthResult(
                Status.NOT_CHECKED,
                List.of(),
                List.of(),
                lab.checks().stream()
                        .flatMap(check ->
                                check.testTitles().stream().map(title -> TestResult.notChecked(check.id(), title)))
                        .toList());
    }

    /// Returns whether there are acceptance tests, all of them passed, and nothing is damaged.
    public boolean isAccepted() {
        return status == Status.CHECKED
                && deductions.isEmpty()
                && !tests.isEmpty()
                && tests.stream().allMatch(TestResult::hasPassed);
    }

    /// Whether the check ran.
    public enum Status {
        /// The attempt is not submitted, or its lab has no health check.
        NONE,
        CHECKED,
        /// The check or an acceptance test could not finish, and an instructor should review the attempt.
        NOT_CHECKED
    }

    /// Damage with one cause.
    ///
    /// @param id      the ID of the health fact, or `required-fact`; unique within a result
    /// @param text    complete sentences that name the damaged objects
    /// @param percent the share of the lab's points that it costs
    public record Deduction(String id, String text, int percent) {

        public static final int ORDINARY_PERCENT = 15;
        public static final int CRITICAL_PERCENT = 100;

        /// Returns whether the attempt cannot pass with this damage.
        public boolean isCritical() {
            return percent >= CRITICAL_PERCENT;
        }

        /// Returns its cost in a lab with so many points, rounded up.
        public int points(int possible) {
            return Math.ceilDiv(possible * percent, 100);
        }
    }

    /// A check that earns nothing, and the reason in complete sentences.
    public record UnmetTask(String check, String reason) {}

    /// Returns the cost of all deductions in a lab with so many points.
    public int penalty(int possible) {
        return deductions.stream()
                .mapToInt(deduction -> deduction.points(possible))
                .sum();
    }

    /// Withdraws the points of a task whose required facts do not hold.
    Verdict review(Verdict verdict, @Nullable SimTime submitted) {
        for (UnmetTask task : unmet) {
            if (task.check().equals(verdict.checkId()) && verdict.state() == Verdict.State.PASSED) {
                return verdict.undone(task.reason(), submitted);
            }
        }
        return verdict;
    }
}
