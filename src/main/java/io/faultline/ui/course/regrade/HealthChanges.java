package io.faultline.ui.course.regrade;

import io.faultline.course.grades.GradeInputs;
import io.faultline.course.grades.HealthGrade.Damage;
import io.faultline.ui.verdict.Points;
import java.util.ArrayList;
import java.util.List;

/// Describes how a regrade would change the deductions of the health check.
final class HealthChanges {

    private HealthChanges() {}

    static List<String> describe(GradeInputs before, GradeInputs after) {
        List<String> changes = new ArrayList<>();
        for (Damage damage : after.damage()) {
            if (!before.damage().contains(damage)) {
                changes.add(describe(has(before, damage) ? "Changed" : "New", damage));
            }
        }
        before.damage().stream()
                .filter(damage -> !has(after, damage))
                .forEach(damage -> changes.add(describe("Removed", damage)));
        if (after.health().isUnfinished() && !before.health().isUnfinished()) {
            changes.add("Not checked: the health check could not finish.");
        }
        return changes;
    }

    private static String describe(String change, Damage damage) {
        return change + " deduction ("
                + (damage.waiver().isPresent()
                        ? "waived"
                        : damage.limitsGrade() ? "critical" : Points.of(damage.points()))
                + "): " + damage.text();
    }

    private static boolean has(GradeInputs inputs, Damage damage) {
        return inputs.damage().stream().anyMatch(other -> other.id().equals(damage.id()));
    }
}
