package io.faultline.course.grades;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.person.PersonId;
import io.faultline.course.marks.GradeOverride;
import io.faultline.grading.DamageOverlap;
import io.faultline.grading.HealthResult;
import io.faultline.grading.Verdict;
import io.faultline.lab.health.DamageLevel;
import io.faultline.workbench.model.HealthJson;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/// The limit for critical damage in the gradebook, with the decisions of an instructor.
@NullMarked
class CriticalDamageTest {

    private static final HealthResult RESULT = new HealthResult(
            HealthResult.Status.CHECKED,
            List.of(
                    new HealthResult.Deduction(
                            "vm-data", "SQL01 was deleted.", DamageLevel.CRITICAL, DamageOverlap.NONE),
                    new HealthResult.Deduction(
                            "vm-online",
                            "DC01 is not online.",
                            DamageLevel.SERIOUS,
                            new DamageOverlap(List.of("task"), List.of(), 5))),
            List.of());

    @Test
    void theLimitAppliesAfterDeductionsAndBeforeTheAttemptWeight() {
        assertThat(grade("1").points()).isEqualByComparingTo("15");
        assertThat(grade("0.8").points()).isEqualByComparingTo("12");
        assertThat(grade("1").automatic()).isEqualByComparingTo("15");
    }

    @Test
    void pointsFromAnInstructorAreLimitedToo() {
        GradeSheet sheet = grade("1", override("essay", 35));

        assertThat(sheet.points()).isEqualByComparingTo("25");
        assertThat(sheet.byHand().orElseThrow()).isEqualByComparingTo("10");
        assertThat(grade("1").bestCase().points()).isEqualByComparingTo("25");
    }

    @Test
    void aWaiverOrAnOverrideOfTheTotalLiftsTheLimit() {
        assertThat(grade("1", override(HealthGrade.waiverKey("vm-data"), 0)).points())
                .isEqualByComparingTo("50");
        assertThat(grade("1", override(HealthGrade.waiverKey("vm-online"), 0)).points())
                .isEqualByComparingTo("18");
        assertThat(grade("1", override(GradeOverride.TOTAL, 70)).points()).isEqualByComparingTo("70");
    }

    @Test
    void levelsAreStoredAndOlderResultsKeepTheirFormat() {
        String older = """
                {"status":"CHECKED","deductions":[{"id":"vm-data","text":"Gone.","percent":100}],"unmet":[]}""";

        assertThat(HealthJson.read(HealthJson.write(RESULT))).isEqualTo(RESULT);
        assertThat(HealthJson.write(HealthJson.read(older))).isEqualTo(older);
        assertThat(HealthJson.read(older).penalty(100)).isEqualTo(100);
    }

    private static GradeSheet grade(String weight, GradeOverride... overrides) {
        List<CheckResult> checks = List.of(
                new CheckResult("task", Verdict.State.PARTLY, 60, 65, Optional.empty(), "", ""),
                new CheckResult("essay", Verdict.State.WAITING, 0, 35, Optional.empty(), "", ""));
        GradeSheet sheet = GradeSheet.of(new GradeInputs(
                checks,
                List.of(),
                false,
                List.of(),
                List.of(overrides),
                1,
                new BigDecimal(weight),
                Optional.empty(),
                HealthGrade.of(RESULT, 100)));
        assertThat(sheet.lines().stream().map(GradeLine::amount).reduce(BigDecimal.ZERO, BigDecimal::add))
                .isEqualByComparingTo(sheet.points());
        return sheet;
    }

    private static GradeOverride override(String key, int points) {
        return new GradeOverride(
                key,
                BigDecimal.valueOf(points),
                "Reviewed.",
                new PersonId(1),
                "Ada",
                Instant.EPOCH,
                Optional.empty(),
                1);
    }
}
