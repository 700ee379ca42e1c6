package io.faultline.ui.course.grades;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.course.grades.HealthGrade.Damage;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HealthReviewActionsTest {
    @ParameterizedTest
    @CsvSource({"0, false, true", "5, false, false", "0, true, false"})
    void onlyAWaiverThatReturnsNothingHasAWarning(int points, boolean critical, boolean warns) {
        var damage = new Damage("vm-online", "DC01 is off.", points, critical, critical, "", Optional.empty());

        assertThat(HealthReviewActions.describe(damage).contains("returns no points"))
                .isEqualTo(warns);
    }
}
