package io.faultline.grading;

import io.faultline.lab.Lab;
import java.util.List;

/// The acceptance tests, damage and violated constraints of a submission or its preview.
///
/// @param violations       for each violated constraint, its rule and what was observed
/// @param finished         false if the health check or a test could not finish
/// @param operationRunning whether the preview had to wait for an operation that is still running
public record AcceptanceReport(
        List<TestResult> tests,
        List<HealthResult.Deduction> damage,
        List<String> violations,
        boolean finished,
        boolean operationRunning) {

    /// Returns the report of a submitted attempt, whose lab has its drawn values filled in.
    public static AcceptanceReport of(Lab lab, Sheet sheet) {
        return of(lab, sheet, sheet.health(), false);
    }

    /// Returns the report that a submission with this health result would get.
    public static AcceptanceReport of(Lab lab, Sheet sheet, HealthResult health, boolean operationRunning) {
        List<TestResult> tests = !health.tests().isEmpty()
                ? health.tests()
                : HealthResult.notChecked(lab).tests();
        List<String> violations = lab.guards().stream()
                .flatMap(guard -> sheet.guards().stream()
                        .filter(verdict ->
                                verdict.checkId().equals(guard.id()) && verdict.state() == Verdict.State.FAILED)
                        .map(verdict -> (guard.rule() + " " + verdict.seen()).strip()))
                .toList();
        return new AcceptanceReport(
                tests,
                health.deductions(),
                violations,
                health.status() == HealthResult.Status.CHECKED,
                operationRunning);
    }

    /// Returns whether it is solved without any damage, as the repairs of an incident's author must be.
    public boolean isFlawless() {
        return isSolved() && damage.isEmpty();
    }

    /// Returns whether the requirements are met. Untidy work costs points, but still solves the ticket.
    public boolean isSolved() {
        return finished
                && !tests.isEmpty()
                && tests.stream().allMatch(TestResult::hasPassed)
                && damage.stream().allMatch(HealthResult.Deduction::isUntidy)
                && violations.isEmpty();
    }
}
