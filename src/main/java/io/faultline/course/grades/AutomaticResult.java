package io.faultline.course.grades;

import io.faultline.grading.HintBought;
import io.faultline.grading.Sheet;
import io.faultline.grading.Verdict;
import io.faultline.lab.Lab;
import io.faultline.lab.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// All that the machine says about an attempt.
public record AutomaticResult(
        List<CheckResult> checks, List<Deduction> deductions, boolean voided, HealthGrade health) {

    public AutomaticResult {
        checks = List.copyOf(checks);
        deductions = List.copyOf(deductions);
    }

    /// From the sheet of a replay.
    public static AutomaticResult of(Lab lab, Sheet sheet) {
        var checks = new ArrayList<CheckResult>();
        for (int i = 0; i < sheet.verdicts().size(); i++) {
            var verdict = sheet.verdicts().get(i);
            checks.add(new CheckResult(
                    verdict.checkId(),
                    verdict.state(),
                    verdict.points(),
                    lab.checks().get(i).points(),
                    Optional.ofNullable(verdict.at()),
                    verdict.seen(),
                    sheet.answer(verdict.checkId())
                            .map(answer -> answer.given())
                            .orElse("")));
        }
        return new AutomaticResult(
                checks, deductions(lab, sheet), sheet.score().voided(), HealthGrade.of(sheet.health(), lab.points()));
    }

    public Optional<CheckResult> check(String id) {
        return checks.stream().filter(result -> result.check().equals(id)).findFirst();
    }

    private static List<Deduction> deductions(Lab lab, Sheet sheet) {
        var lost = new ArrayList<Deduction>();
        sheet.guards().stream()
                .filter(guard -> guard.state() == Verdict.State.FAILED && guard.points() < 0)
                .forEach(guard -> lost.add(new Deduction(
                        "Constraint violated: " + (guard.offline().isEmpty() ? guard.why() : guard.seen()),
                        -guard.points())));
        sheet.hints().stream()
                .filter(hint -> hint.cost() > 0)
                .forEach(hint -> lost.add(new Deduction(
                        hint.isWrongRepair()
                                ? "Wrong guess " + hint.number() + " with Repair-Fault"
                                : hintName(lab, hint),
                        hint.cost())));
        return lost;
    }

    /// Names the step by its number, as the lab page does. An incident shows no steps.
    private static String hintName(Lab lab, HintBought hint) {
        int step = lab.steps().stream().map(Step::id).toList().indexOf(hint.step()) + 1;
        return "Hint " + hint.number() + (lab.isIncident() || step == 0 ? "" : " for step " + step);
    }

    /// Returns the same points without feedback that could name a correct answer.
    public AutomaticResult withoutCorrectAnswers() {
        return new AutomaticResult(
                checks.stream().map(CheckResult::withoutCorrectAnswer).toList(), deductions, voided, health);
    }
}
