package io.faultline.planning.workshop.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.vaadin.flow.router.QueryParameters;
import io.faultline.source.ProblemException;
import io.faultline.ui.advisor.AnswerFixture;
import io.faultline.ui.advisor.FormInputs;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScenarioLinkTest {

    @ParameterizedTest
    @EnumSource(Founding.class)
    void aScenarioComesBackFromItsLinkAsItWas(Founding founding) {
        var link = ScenarioLink.of(founding.scenario());
        assertThat(link).matches("[A-Za-z0-9_-]+").hasSizeLessThan(700);
        assertThat(ScenarioLink.read(link)).isEqualTo(founding.scenario());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "!!!", "abc", "AAAA", "eJwrSy0qzszPAwAMmwMd", "%00", "S0osAgA"})
    void aDamagedLinkIsASentenceAndNoStackTrace(String link) {
        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> ScenarioLink.read(link))
                .satisfies(refused -> assertThat(refused.problems()).isNotEmpty());
    }

    @Test
    void twoHundredWorkloadsFitInALink() {
        var scenario = FormInputs.withWorkloads(200);
        assertThat(ScenarioLink.sizeError(scenario)).isEmpty();
        assertThat(ScenarioLink.read(ScenarioLink.of(scenario))).isEqualTo(scenario);
        assertThat(ScenarioLink.sizeError(FormInputs.withWorkloads(600))).isPresent();
    }

    @Test
    void aLinkThatWouldFillTheMemoryIsRefusedUnread() {
        assertThatExceptionOfType(ProblemException.class).isThrownBy(() -> ScenarioLink.read("A".repeat(100_000)));
    }

    @ParameterizedTest
    @EnumSource(Founding.class)
    void aFoundingScenarioHasAShortAddress(Founding founding) {
        var address = QueryParameters.fromString(Asking.address(founding.scenario()));
        assertThat(address.getQueryString()).isEqualTo("case=" + founding.key());
        assertThat(Asking.of(address.getParameters())).isEqualTo(AnswerFixture.answered(founding.scenario()));
        assertThat(Asking.of(QueryParameters.fromString(Asking.address(founding.scenario()) + "&edit")
                        .getParameters()))
                .isEqualTo(new Asking.Form(founding.scenario()));
    }

    @Test
    void anUnknownNameInTheAddressOffersTheNearest() {
        var asking = Asking.of(QueryParameters.fromString("case=host-failur").getParameters());
        assertThat(asking)
                .isInstanceOfSatisfying(
                        Asking.Unreadable.class,
                        unreadable -> assertThat(unreadable.problems())
                                .singleElement()
                                .satisfies(
                                        problem -> assertThat(problem.maybe()).contains("host-failure")));
    }

    @Test
    void aLinkThatIsTooLargeSaysSoAndDoesNotBlameCopying() {
        for (String link : List.of(ScenarioLink.of(FormInputs.withWorkloads(900)), Packed.of(" ".repeat(200_000)))) {
            assertThatExceptionOfType(ProblemException.class)
                    .isThrownBy(() -> ScenarioLink.read(link))
                    .withMessageContaining("too large for a link")
                    .withMessageNotContaining("was lost");
        }
    }

    @Test
    void aLinkWithFourHundredWorkloadsOpens() {
        var scenario = FormInputs.withWorkloads(400);
        assertThat(ScenarioLink.read(ScenarioLink.of(scenario))).isEqualTo(scenario);
    }
}
