package io.faultline.grading;

import io.faultline.grading.HealthResult.Deduction;
import io.faultline.lab.Lab;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/// The checks and constraints that fail for the same cause as a damage. That cause costs the larger of the two amounts.
///
/// @param constraints an outage rule is listed once for each VM that the cause took offline
/// @param points what they cost. A lost point counts for only one damage.
public record DamageOverlap(List<String> checks, List<String> constraints, int points) {

    public static final DamageOverlap NONE = new DamageOverlap(List.of(), List.of(), 0);

    public DamageOverlap {
        checks = List.copyOf(checks);
        constraints = List.copyOf(constraints);
    }

    /// Assigns the lost points to the deductions: first up to the cost of each, and then the rest.
    static List<Deduction> distribute(
            List<Deduction> deductions, Lab lab, List<Verdict> checks, List<Verdict> constraints) {
        Map<String, Integer> inChecks = new TreeMap<>();
        Map<String, Integer> inConstraints = new TreeMap<>();
        checks.forEach(verdict -> lab.check(verdict.checkId())
                .ifPresent(check -> inChecks.put(check.id(), check.points() - verdict.points())));
        constraints.forEach(verdict -> inConstraints.put(verdict.checkId(), -verdict.points()));

        List<Deduction> result = new ArrayList<>(deductions);
        result.replaceAll(damage -> damage.withOverlapPoints(0));
        int[] charged = result.stream()
                .mapToInt(damage -> damage.overlap().charges(lab))
                .toArray();
        List<ToIntFunction<Deduction>> rounds = List.of(
                damage -> damage.fullPoints(lab.points()),
                damage -> damage.limitsGrade() ? Integer.MAX_VALUE : 0,
                _ -> Integer.MAX_VALUE);
        for (ToIntFunction<Deduction> limit : rounds) {
            for (int i = 0; i < result.size(); i++) {
                Deduction damage = result.get(i);
                int points = damage.overlap().points();
                int ofConstraints = take(
                        inConstraints,
                        damage.overlap().constraints(),
                        Math.min(charged[i], limit.applyAsInt(damage) - points));
                charged[i] -= ofConstraints;
                points += ofConstraints;
                points += take(inChecks, damage.overlap().checks(), limit.applyAsInt(damage) - points);
                result.set(i, damage.withOverlapPoints(points));
            }
        }
        return result;
    }

    private int charges(Lab lab) {
        return lab.guards().stream()
                .mapToInt(guard -> guard.penalty() * Collections.frequency(constraints, guard.id()))
                .sum();
    }

    private static int take(Map<String, Integer> available, List<String> ids, int limit) {
        int taken = 0;
        for (String id : ids) {
            int share = Math.max(0, Math.min(limit - taken, available.getOrDefault(id, 0)));
            available.merge(id, -share, Integer::sum);
            taken += share;
        }
        return taken;
    }

    /// States the total of a cause whose damage alone would cost so many points.
    String explain(int damage) {
        if (points == 0) {
            return "";
        }
        int total = Math.max(damage, points);
        String where = checks.isEmpty() ? "a constraint" : constraints.isEmpty() ? "tasks" : "tasks and constraints";
        return "This costs " + total + (total == 1 ? " point" : " points") + " in total"
                + (points >= damage
                        ? ", already lost in " + where + "."
                        : ": " + points + " in " + where + " and " + (damage - points) + " for the damage.");
    }
}
