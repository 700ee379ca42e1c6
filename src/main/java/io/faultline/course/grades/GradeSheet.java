package io.faultline.course.grades;

import io.faultline.course.assignments.Lateness;
import io.faultline.course.marks.GradeOverride;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/// How the grade of one attempt comes about, line by line:
///
/// ```
/// override of the total
/// or ( Σ checks (override, or mark, or automatic)  − house rules − hints − damage;  0 if voided )  × attempt  × late
/// ```
///
/// Critical damage or a missed essential outcome limits the sum in parentheses; see [io.faultline.grading.GradeLimit].
/// The grade is never below zero or above what is possible. A pure function of its inputs; rounded to cents of a point,
/// half up, only at the end.
///
/// @param automatic what the machine alone says, before attempt and lateness
/// @param byHand    what people added to that or took away; empty when nobody did
/// @param waiting   points of texts that nobody has read yet; they may still be earned
/// @param points    the grade
/// @param needsLook the machine says something else now than when a person decided, or an unfinished health check
///     has not been reviewed
/// @param inputs    from which it was worked out
public record GradeSheet(
        List<CheckLine> checks,
        List<GradeLine> lines,
        BigDecimal automatic,
        Optional<BigDecimal> byHand,
        BigDecimal waiting,
        BigDecimal points,
        BigDecimal possible,
        boolean needsLook,
        GradeInputs inputs) {

    public GradeSheet {
        checks = List.copyOf(checks);
        lines = List.copyOf(lines);
    }

    public static GradeSheet of(GradeInputs inputs) {
        var checks = inputs.checks().stream()
                .map(result -> CheckLine.of(result, inputs))
                .toList();
        var possible = BigDecimal.valueOf(
                inputs.checks().stream().mapToInt(CheckResult::possible).sum());
        var machine = sum(inputs.checks().stream().map(CheckResult::automatic).toList());
        var counted = sum(checks.stream().map(CheckLine::counts).toList());
        var damage = inputs.damage();
        Predicate<String> missedAtFirst = isMissed(checks, line -> line.result().automatic());
        Predicate<String> missed = isMissed(checks, CheckLine::counts);
        var automatic = afterDeductions(machine, inputs, List.of(), missedAtFirst);
        // Because of the floor at zero, a waiver can return fewer points than its deduction.
        var waived = afterDeductions(machine, inputs, inputs.overrides(), missedAtFirst)
                .subtract(automatic);
        boolean limited = !inputs.health().result().missed().checks().isEmpty()
                || damage.stream()
                        .anyMatch(lost -> lost.limitsGrade() && lost.waiver().isEmpty());
        var byHand = limited
                ? afterDeductions(counted, inputs, inputs.overrides(), missed).subtract(automatic)
                : counted.subtract(machine).add(waived);
        var total = inputs.override(GradeOverride.TOTAL);
        var lines = new Steps(possible);
        lines.to(GradeLine.Kind.CHECKS, "Checks", counted);
        inputs.deductions()
                .forEach(lost -> lines.by(GradeLine.Kind.DEDUCTION, lost.words(), BigDecimal.valueOf(-lost.points())));
        damage.stream()
                .filter(lost -> !lost.limitsGrade())
                .forEach(lost ->
                        lines.by(GradeLine.Kind.DEDUCTION, lost.description(), BigDecimal.valueOf(-lost.cost())));
        // The limit applies once, at the first critical damage that is not waived.
        var remaining = inputs.health().limit(lines.at, possible.intValue(), inputs.overrides());
        var essentials = inputs.health().result().missed();
        var scaled = essentials.limit(lines.at, possible.intValue(), missed);
        damage.stream()
                .filter(HealthGrade.Damage::limitsGrade)
                .forEach(lost -> lines.to(
                        GradeLine.Kind.DEDUCTION,
                        lost.description(),
                        lost.waiver().isPresent() ? lines.at : remaining));
        if (scaled.compareTo(lines.at) < 0) {
            lines.to(
                    GradeLine.Kind.ESSENTIAL_OUTCOME,
                    "An essential outcome is missing, so the points are multiplied by "
                            + essentials.highest(possible.intValue()) + "/" + possible + " and rounded down",
                    scaled);
        }
        if (inputs.voided()) {
            lines.to(GradeLine.Kind.VOID, "Attempt voided by a constraint violation", BigDecimal.ZERO);
        }
        inputs.isDone().ifPresent(lines::complete);
        lines.times(GradeLine.Kind.ATTEMPT, attemptWords(inputs), inputs.worth());
        inputs.late().ifPresent(late -> lines.times(GradeLine.Kind.LATE, lateWords(late), late.factor()));
        lines.limit();
        total.ifPresent(lines::override);
        return new GradeSheet(
                checks,
                lines.done(),
                round(automatic),
                checks.stream().anyMatch(CheckLine::isByHand) || waived.signum() > 0
                        ? Optional.of(round(byHand))
                        : Optional.empty(),
                sum(checks.stream()
                        .filter(CheckLine::isWaiting)
                        .map(line -> BigDecimal.valueOf(line.result().possible()))
                        .toList()),
                lines.points(),
                possible,
                checks.stream().anyMatch(CheckLine::needsLook)
                        || inputs.needsHealthReview()
                        || damage.stream().anyMatch(HealthGrade.Damage::needsReview)
                        || total.filter(one -> differs(one, round(automatic))).isPresent(),
                inputs);
    }

    /// As it would be if the lab had no such checks; the same where a person set the total, or where nothing is
    /// left.
    GradeSheet without(Set<String> ids) {
        var other = ids.isEmpty() || isOverridden() ? this : of(inputs.without(ids));
        return other.possible.signum() == 0 ? this : other;
    }

    /// Returns the sheet as it would be if every ungraded answer got full points.
    public GradeSheet bestCase() {
        return of(inputs.withChecks(checks.stream()
                .map(line -> line.isWaiting() ? line.result().inFull() : line.result())
                .toList()));
    }

    /// The attempt that counts: the one worth most, and of equals the first. So trying again never lowers a grade.
    public static Optional<GradeSheet> best(List<GradeSheet> attempts) {
        return attempts.stream().reduce((one, other) -> other.isWorthMoreThan(one) ? other : one);
    }

    /// By the part of what is possible, for a regrade may change that.
    public boolean isWorthMoreThan(GradeSheet other) {
        return points.multiply(other.possible).compareTo(other.points.multiply(possible)) > 0;
    }

    /// The points on the scale of an assignment that is worth so many.
    public BigDecimal pointsOf(int whole) {
        return scale(points, whole);
    }

    /// Converts some of its points to another maximum.
    public BigDecimal scale(BigDecimal part, int whole) {
        var all = BigDecimal.valueOf(whole);
        return possible.signum() == 0 || possible.compareTo(all) == 0
                ? part
                : round(part.multiply(all).divide(possible, MathContext.DECIMAL64));
    }

    /// A person set the total.
    public boolean isOverridden() {
        return lines.stream().anyMatch(line -> line.kind() == GradeLine.Kind.OVERRIDE);
    }

    public BigDecimal percent() {
        return possible.signum() == 0
                ? BigDecimal.ZERO.setScale(2)
                : round(points.multiply(BigDecimal.valueOf(100)).divide(possible, MathContext.DECIMAL64));
    }

    /// Returns whether an essential check still lacks points after any override.
    public boolean missesEssential(String check) {
        return inputs.health().result().missed().checks().contains(check)
                && isMissed(checks, CheckLine::counts).test(check);
    }

    public Optional<CheckLine> check(String id) {
        return checks.stream().filter(line -> line.result().check().equals(id)).findFirst();
    }

    private static boolean differs(GradeOverride total, BigDecimal automatic) {
        return total.autoThen().map(then -> then.compareTo(automatic) != 0).orElse(true);
    }

    private static BigDecimal afterDeductions(
            BigDecimal points, GradeInputs inputs, List<GradeOverride> waivers, Predicate<String> missed) {
        int possible = inputs.checks().stream().mapToInt(CheckResult::possible).sum();
        int deducted = inputs.health().damage(waivers).stream()
                        .mapToInt(HealthGrade.Damage::cost)
                        .sum()
                + inputs.deductions().stream().mapToInt(Deduction::points).sum();
        var remaining = points.subtract(BigDecimal.valueOf(deducted)).max(BigDecimal.ZERO);
        return inputs.voided()
                ? BigDecimal.ZERO
                : inputs.health()
                        .limit(remaining, possible, waivers)
                        .min(inputs.health().result().missed().limit(remaining, possible, missed));
    }

    /// Tests whether the check with an ID has less than its full points.
    private static Predicate<String> isMissed(List<CheckLine> checks, Function<CheckLine, BigDecimal> earned) {
        return id -> checks.stream()
                .filter(line -> line.result().check().equals(id))
                .anyMatch(line -> earned.apply(line)
                                .compareTo(BigDecimal.valueOf(line.result().possible()))
                        < 0);
    }

    private static String attemptWords(GradeInputs inputs) {
        return "Attempt " + inputs.number() + " is worth " + percent(inputs.worth()) + "%";
    }

    private static String lateWords(Lateness late) {
        var days = late.days() == 1 ? "Up to 1 day late" : "Up to " + late.days() + " days late";
        return late.factor().signum() == 0 ? days + ": no credit" : days + ": " + percent(late.factor()) + "% credit";
    }

    private static String percent(BigDecimal factor) {
        return factor.movePointRight(2).stripTrailingZeros().toPlainString();
    }

    private static BigDecimal sum(List<BigDecimal> all) {
        return all.stream().reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    static BigDecimal round(BigDecimal exact) {
        return exact.setScale(2, RoundingMode.HALF_UP);
    }

    /// The way from the checks to the grade. It is walked exactly; a line shows the difference of the rounded
    /// places before and after it, so that the lines add up.
    private static final class Steps {

        private final BigDecimal possible;
        private final List<GradeLine> lines = new ArrayList<>();
        private BigDecimal at = BigDecimal.ZERO;

        Steps(BigDecimal possible) {
            this.possible = possible;
        }

        void to(GradeLine.Kind kind, String words, BigDecimal next) {
            lines.add(new GradeLine(kind, words, round(next).subtract(round(at)), Optional.empty()));
            at = next;
        }

        void by(GradeLine.Kind kind, String words, BigDecimal amount) {
            to(kind, words, at.add(amount));
        }

        void times(GradeLine.Kind kind, String words, BigDecimal factor) {
            if (factor.compareTo(BigDecimal.ONE) != 0) {
                to(kind, words, at.multiply(factor));
            }
        }

        void limit() {
            var within = at.max(BigDecimal.ZERO).min(possible);
            if (within.compareTo(at) != 0) {
                to(
                        GradeLine.Kind.LIMIT,
                        at.signum() < 0 ? "Raised to the minimum of 0 points" : "Capped at the maximum points",
                        within);
            }
        }

        /// Practice earns all points or none.
        void complete(boolean done) {
            limit();
            to(
                    GradeLine.Kind.LIMIT,
                    done
                            ? "Done: practice that passes earns all points"
                            : "Not done: practice counts only if it passes",
                    done ? possible : BigDecimal.ZERO);
        }

        void override(GradeOverride total) {
            var next = total.points().max(BigDecimal.ZERO).min(possible);
            lines.add(new GradeLine(
                    GradeLine.Kind.OVERRIDE,
                    "Overridden by " + total.grader(),
                    round(next).subtract(round(at)),
                    Optional.of(total)));
            at = next;
        }

        List<GradeLine> done() {
            return lines;
        }

        BigDecimal points() {
            return round(at);
        }
    }
}
