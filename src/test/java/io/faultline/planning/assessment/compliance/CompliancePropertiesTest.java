package io.faultline.planning.assessment.compliance;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.advisor.Advisor;
import io.faultline.advisor.Need;
import io.faultline.advisor.OrganizationPolicy;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.format.ExamplePolicies;
import io.faultline.planning.assessment.current.OverviewBuilder;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.compliance.ComplianceRow;
import io.faultline.planning.result.compliance.ComplianceState;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.simulation.RandomInventories;
import io.faultline.planning.simulation.RandomScenarios;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The table agrees with the verdicts, for generated customers under the example policies.
@NullMarked
@Tag("long")
class CompliancePropertiesTest {

    private static final Assessor RULES = new Assessor(Advisor.shipped());

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Sweep.of(8, 150));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aDesignThatMeetsItsRequirementsViolatesNoLimitThatItWasPlannedFor(long seed) {
        OrganizationPolicy policy = ExamplePolicies.ALL.get((int) (seed / 2 % 2));
        Scenario drawn =
                seed % 2 == 0 ? Scenario.of("test", RandomScenarios.small(seed)) : RandomInventories.scenario(seed);
        Scenario scenario = drawn.withPolicy(policy).withDefaultDate(LocalDate.of(2027, 1, 9));
        List<String> limits =
                OverviewBuilder.of(scenario, RULES).build(Optional.empty(), List.of()).compliance().rows().stream()
                        .map(ComplianceRow::key)
                        .toList();

        for (DesignResult design : RULES.assess(scenario).designs()) {
            assertThat(design.compliance().rows())
                    .map(ComplianceRow::key)
                    .isNotEmpty()
                    .isEqualTo(limits);
            assertThat(design.compliance().withState(ComplianceState.UNKNOWN))
                    .allMatch(row -> !row.actual().isEmpty());
            if (design.isBuilt() && design.state().compareTo(VerdictState.UNKNOWN) < 0) {
                assertThat(design.compliance().withState(ComplianceState.VIOLATES))
                        .as(design.title())
                        .noneMatch(row -> isPlannedFor(row, design));
            }
        }
    }

    /// Only a requirement for every VM makes a design cover a situation, or recover from the loss of a spare host.
    private static boolean isPlannedFor(ComplianceRow row, DesignResult design) {
        Optional<Need> need =
                row.key().equals("spareHosts") ? Optional.of(Need.UNPLANNED_HOST_FAILURE) : Need.of(row.key());
        return need.map(required -> design.coverage().unprotected().isEmpty()
                        && design.requirements().stream()
                                        .filter(verdict -> verdict.need() == required)
                                        .count()
                                == design.groupCount())
                .orElse(true);
    }
}
