package io.faultline.course.grades;

import io.faultline.course.marks.GradeOverride;
import io.faultline.grading.GradeLimit;
import io.faultline.grading.HealthResult;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/// The result of a health check in points.
///
/// An instructor's decisions about it are stored as [GradeOverride]s, under keys that are not valid check IDs. They
/// therefore survive a regrade, and reach the learner when the grades are released.
///
/// @param labPoints the maximum of the lab revision that was checked
public record HealthGrade(HealthResult result, int labPoints) {

    public static final HealthGrade NONE = new HealthGrade(HealthResult.NONE, 0);
    /// The key of the override that marks an unfinished check as reviewed.
    public static final String REVIEW_KEY = "health:";

    /// One deduction.
    ///
    /// @param points      its fixed cost without a waiver
    /// @param limitsGrade whether it costs a share of the earned points instead
    /// @param explanation what its cause costs in total; empty if that is `points`
    public record Damage(
            String id,
            String text,
            int points,
            boolean critical,
            boolean limitsGrade,
            String explanation,
            Optional<GradeOverride> waiver) {

        /// Returns the points that the grade loses.
        public int cost() {
            return waiver.isPresent() ? 0 : points;
        }

        /// Returns whether a regrade has changed the cost since it was waived.
        public boolean needsReview() {
            return waiver.flatMap(GradeOverride::autoThen)
                    .filter(then -> then.intValue() != points)
                    .isPresent();
        }

        String description() {
            return (waiver.isPresent() ? "Damage, waived: " : "Damage: ")
                    + text
                    + (waiver.isPresent() || explanation.isEmpty() ? "" : " " + explanation);
        }
    }

    public static HealthGrade of(HealthResult result, int labPoints) {
        return result.isEmpty() ? NONE : new HealthGrade(result, labPoints);
    }

    /// Returns the key of the override that waives a deduction.
    public static String waiverKey(String deduction) {
        return REVIEW_KEY + deduction;
    }

    /// Returns the cost of all deductions without waivers.
    public int penalty() {
        return result.penalty(labPoints);
    }

    public boolean isUnfinished() {
        return result.status() == HealthResult.Status.NOT_CHECKED;
    }

    /// Returns the deductions with their waivers.
    public List<Damage> damage(List<GradeOverride> overrides) {
        return result.deductions().stream()
                .map(deduction -> new Damage(
                        deduction.id(),
                        deduction.text(),
                        deduction.points(labPoints),
                        deduction.isCritical(),
                        deduction.limitsGrade(),
                        deduction.explanation(labPoints),
                        find(overrides, waiverKey(deduction.id()))))
                .toList();
    }

    /// Returns the points that remain after the limit for critical damage, unless that damage is waived.
    BigDecimal limit(BigDecimal points, int possible, List<GradeOverride> overrides) {
        return GradeLimit.apply(
                points,
                possible,
                result.deductions().stream()
                        .filter(deduction ->
                                find(overrides, waiverKey(deduction.id())).isEmpty())
                        .toList());
    }

    /// Returns the instructor's review of an unfinished check.
    public Optional<GradeOverride> review(List<GradeOverride> overrides) {
        return find(overrides, REVIEW_KEY);
    }

    private static Optional<GradeOverride> find(List<GradeOverride> overrides, String key) {
        return overrides.stream()
                .filter(override -> override.check().equals(key))
                .findFirst();
    }
}
