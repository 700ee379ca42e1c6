package io.faultline.workbench.view;

import io.faultline.grading.AcceptanceReport;
import io.faultline.grading.HealthResult;
import io.faultline.grading.Score;
import io.faultline.grading.Sheet;
import io.faultline.grading.Verdict;
import io.faultline.lab.Guard;
import io.faultline.lab.Lab;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The totals of an attempt as a viewer may see them.
///
/// @param passing the points that decide whether it passes
/// @param acceptance empty until the results are shown in full
public record ResultTotals(
        Score score,
        Score passing,
        HealthResult health,
        List<ConstraintViolation> violations,
        Optional<AcceptanceReport> acceptance) {

    static ResultTotals hidden(int possible) {
        var none = new Score(0, possible, 0, 0, false);
        return new ResultTotals(none, none, HealthResult.NONE, List.of(), Optional.empty());
    }

    /// @param early the points of checks that hold only because an earlier action is not done yet
    static ResultTotals of(Lab lab, Sheet sheet, Set<Aid> aids, int early) {
        if (!aids.contains(Aid.POINTS)) {
            return hidden(sheet.score().possible());
        }
        return new ResultTotals(
                without(sheet.score(), early),
                without(sheet.passing(), early),
                sheet.health(),
                sheet.guards().stream()
                        .filter(guard -> guard.state() == Verdict.State.FAILED)
                        .map(guard -> new ConstraintViolation(
                                guard.checkId(),
                                guard.why(),
                                guard.seen(),
                                Optional.ofNullable(guard.at()),
                                -guard.points()))
                        .toList(),
                Optional.of(lab)
                        .filter(_ -> aids.contains(Aid.FULL_RESULTS) && lab.hasAcceptanceTests())
                        .map(_ -> AcceptanceReport.of(lab, sheet)));
    }

    private static Score without(Score score, int points) {
        return points == 0
                ? score
                : new Score(
                        Math.max(0, score.earned() - points),
                        score.possible(),
                        score.waiting(),
                        score.penalty(),
                        score.voided());
    }

    public Optional<ConstraintViolation> violationOf(Guard guard) {
        return violations.stream()
                .filter(violation -> violation.guard().equals(guard.id()))
                .findFirst();
    }
}
