package io.faultline.ui.workshop.flow;

import static io.faultline.ui.advisor.AnswerFixture.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.ApplicationContext;

/// A workshop that is created from the Advisor gets default requirements only if none was answered.
@Tag("essential")
class DefaultRequirementsTest extends FlowFixture {

    DefaultRequirementsTest(ApplicationContext beans) {
        super(beans);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                           | { plannedHostMaintenance: yes, unplannedHostFailure: yes }
            { unplannedHostFailure: no } | { unplannedHostFailure: no }
            { noExternalSan: yes }       | { noExternalSan: yes }
            """)
    void answersAreKept(String entered, String stored) {
        var browser = advisor(scenario("needs: " + entered + "\nhave: { hosts: 2 }"), FlowStep.REQUIREMENTS)
                .press("Invite")
                .press("Continue as a guest")
                .fill("Workshop name", "Office")
                .press("Create workshop");

        assertThat(state(browser).workshop()).isPresent();
        assertThat(state(browser).inputs().given().demands())
                .isEqualTo(scenario("needs: " + stored).demands());
    }
}
