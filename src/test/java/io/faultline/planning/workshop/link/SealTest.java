package io.faultline.planning.workshop.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.router.QueryParameters;
import io.faultline.advisor.Advice;
import io.faultline.advisor.Advisor;
import io.faultline.advisor.Option.Fit;
import io.faultline.advisor.Technology;
import io.faultline.planning.workshop.analysis.DesignKey;
import io.faultline.ui.advisor.AnswerFixture;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What a shared link remembers.
class SealTest {

    private static final Advice PAYROLL = Advisor.shipped().review(Founding.PAYROLL.scenario());

    @Test
    void aSealReadsBackAsItWasWritten() {
        var seal = Seal.of(PAYROLL);
        assertThat(seal.text()).matches("[A-Za-z0-9_-]+").hasSizeLessThan(600);
        assertThat(Seal.read(seal.text())).isEqualTo(Optional.of(seal));
        assertThat(seal.changes(seal)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(Founding.class)
    void theAddressOfAnAnswerCarriesScenarioAndRevision(Founding founding) {
        var selection = AnswerFixture.calculated(founding.scenario());
        assertThat(Asking.of(QueryParameters.fromString(Asking.query(selection)).getParameters()))
                .isEqualTo(new Asking.Answered(
                        founding.scenario(),
                        Optional.of(Seal.of(selection.advice())),
                        selection.aim(),
                        Optional.of(DesignKey.of(selection.design()))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "!!!", "abc", "S0osAgA", "AAAA"})
    void aDamagedSealIsForgottenAndTheScenarioIsStillJudged(String text) {
        assertThat(Seal.read(text)).isEmpty();
        var query = QueryParameters.fromString("case=payroll&r=" + text);
        assertThat(Asking.of(query.getParameters())).isEqualTo(AnswerFixture.answered(Founding.PAYROLL.scenario()));
    }

    @Test
    void aLinkThatIsOlderThanATechnologySaysNothingOfIt() {
        var now = Seal.of(PAYROLL);
        var older = Seal.read(Packed.of("783bbe645fb0.0.")).orElseThrow();
        assertThat(older.fits()).containsOnlyKeys(Technology.LIVE_MIGRATION);
        assertThat(older.changes(now)).noneMatch(line -> line.contains("Hyper-V Replica was"));
    }

    @Test
    void theDigitsOfAReleasedSealKeepTheirMeaning() {
        assertThat(Seal.read(Packed.of("783bbe645fb0.012345.")).orElseThrow().fits())
                .isEqualTo(Map.of(
                        Technology.LIVE_MIGRATION,
                        Fit.RECOMMENDED,
                        Technology.FAILOVER_CLUSTERING,
                        Fit.LIKELY,
                        Technology.STORAGE_SPACES_DIRECT,
                        Fit.LACKING,
                        Technology.HYPER_V_REPLICA,
                        Fit.SUPPORTS,
                        Technology.AZURE_SITE_RECOVERY,
                        Fit.BLOCKED,
                        Technology.STORAGE_LIVE_MIGRATION,
                        Fit.NOT_ITS_JOB));
    }

    @Test
    void otherRulesWithTheSameResultAreNoChange() {
        var now = Seal.of(PAYROLL);
        assertThat(new Seal("000000000000", now.fits(), List.of("XX-001")).changes(now))
                .isEmpty();
    }

    @Test
    void whatChangedIsSaidOfTechnologiesAndOfRules() {
        var now = Seal.of(PAYROLL);
        Map<Technology, Fit> fits = new EnumMap<>(now.fits());
        fits.put(Technology.HYPER_V_REPLICA, Fit.BLOCKED);
        var rules = new ArrayList<>(now.rules());
        rules.remove("HR-001");
        rules.add("HR-099");
        var shared = new Seal("000000000000", fits, List.copyOf(rules));
        assertThat(shared.changes(now))
                .containsExactly(
                        "The rating of Hyper-V Replica changed from “blocked” to “recommended”.",
                        "Rules that now apply: HR-001.",
                        "Rules that no longer apply: HR-099.");
    }
}
