package io.faultline.planning.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.facts.LinkLoad;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.DesignCondition;
import io.faultline.planning.result.verdict.VerdictState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A replication link is judged by the average writes, and by what the backlog of a peak does to the RPO.
class ReplicationBacklogTest {

    private static final Assessor ASSESSOR = new Assessor(Advisor.shipped());
    private static final String BASE =
            "vmStorage: 2TB, writes: 15MB/s, averageWrites: 200GB/day, betweenSites: 100Mbit/s, ";
    private static final String FIXED = BASE + "buy: nothing, ";

    private static Scenario scenario(String rpo, String have) {
        return SoundScenario.of("siteDisaster: { rpo: " + rpo + ", rto: 1h }", have);
    }

    private static DesignResult assess(String rpo, String have) {
        return ASSESSOR.assess(scenario(rpo, have)).recommended();
    }

    private static Duration rpo(DesignResult design) {
        return design.requirements().getFirst().expected().orElseThrow().rpo();
    }

    private static List<String> conditions(DesignResult design) {
        return design.conditions().stream().map(DesignCondition::text).toList();
    }

    @ParameterizedTest
    @CsvSource({"30s, PT14M49S", "5m, PT22M53S", "15m, PT40M50S"})
    void theRpoIncludesTheBacklog(String frequency, Duration rpo) {
        DesignResult design = assess("8h", FIXED + "peakDuration: 30m, replicationFrequency: " + frequency);

        assertThat(design.state()).isEqualTo(VerdictState.MET);
        assertThat(rpo(design)).isEqualTo(rpo);
    }

    @ParameterizedTest
    @CsvSource({"1373s, MET", "1372s, MET_IF", "889s, MET_IF", "888s, NOT_MET"})
    void aShorterFrequencyIsTriedBeforeTheRpoIsMissed(String target, VerdictState state) {
        assertThat(assess(target, FIXED + "peakDuration: 30m").state()).isEqualTo(state);
    }

    @ParameterizedTest
    @CsvSource({"26Mbit/s, MET", "25Mbit/s, NOT_MET"})
    void theAverageNeedsHeadroomWhateverTheRpo(String link, VerdictState state) {
        assertThat(assess("8h", FIXED + "peakDuration: 30m, betweenSites: " + link)
                        .state())
                .isEqualTo(state);
    }

    @Test
    void withoutADurationTheLongestTolerablePeakIsACondition() {
        DesignResult design = assess("30m", FIXED);

        assertThat(design.state()).isEqualTo(VerdictState.MET_IF);
        assertThat(design.changes()).isEmpty();
        assertThat(conditions(design)).anyMatch(text -> text.contains("15 MB/s last at most 45 min"));
        assertThat(design.limits()).flatExtracting(Check::fields).contains(ScenarioField.PEAK_DURATION);
        assertThat(rpo(design)).isEqualTo(rpo(assess("30m", FIXED + "peakDuration: 45m")));
        assertThat(assess("30m", FIXED + "peakDuration: 46m").changes()).isNotEmpty();
    }

    @Test
    void theRpoShownIsForNoLongerAPeakThanADaysChangesAllow() {
        DesignResult design = assess("8h", FIXED + "averageWrites: 40GB/day");

        assertThat(conditions(design))
                .anyMatch(text -> text.contains("at most 16 h 45 min; the RPO shown is for a peak of 46 min"));
        assertThat(rpo(design)).isEqualTo(Duration.parse("PT30M18S"));
    }

    @Test
    void aLinkThatToleratesAlmostNoPeakAsksForItsDuration() {
        DesignResult design = assess("2m", FIXED);

        assertThat(design.state()).isEqualTo(VerdictState.UNKNOWN);
        assertThat(design.questions()).anyMatch(check -> check.fields().contains(ScenarioField.PEAK_DURATION));
        assertThat(assess("59s", FIXED).state()).isEqualTo(VerdictState.NOT_MET);
    }

    @ParameterizedTest
    @CsvSource({"30s, PT36S", "5m, PT6M", "15m, PT17M59S"})
    void withoutAPeakTheRpoFollowsFromTheAverage(String frequency, Duration rpo) {
        String have =
                FIXED + "writes: unknown, averageWrites: 100GB/day, betweenSites: 50Mbit/s, replicationFrequency: ";
        DesignResult design = assess("1h", have + frequency);

        assertThat(design.state()).isEqualTo(VerdictState.MET_IF);
        assertThat(rpo(design)).isEqualTo(rpo);
        assertThat(conditions(design))
                .anyMatch(text -> text.contains("stay below 5.9 MB/s") && text.contains("steady"));
    }

    @Test
    void aPeakWithoutAnAverageIsAConstantRate() {
        assertThat(assess("8h", FIXED + "averageWrites: unknown, peakDuration: 30m")
                        .state())
                .isEqualTo(VerdictState.NOT_MET);
    }

    @ParameterizedTest
    @CsvSource({"1Gbit/s, NOT_MET", "2200Mbit/s, MET"})
    void synchronousReplicationStillCarriesThePeak(String link, VerdictState state) {
        String have = FIXED + "writes: 200MB/s, peakDuration: 1m, roundTrip: 2ms, betweenSites: " + link;

        assertThat(assess("0s", have).state()).isEqualTo(state);
    }

    @ParameterizedTest
    @CsvSource({"8h, 0, 50", "30m, 0, 100", "30m, 50, 200", "5m, 0, 200"})
    void theOrderedLinkIsTheSlowestThatMeetsTheRpo(String target, int growth, long megabits) {
        DesignResult design = assess(
                target, BASE + "peakDuration: 30m, betweenSites: 10Mbit/s, buy: [line], growthPercent: " + growth);

        assertThat(design.state()).isNotIn(VerdictState.NOT_MET, VerdictState.UNKNOWN);
        assertThat(design.design().get(ScenarioField.BETWEEN_SITES)).isEqualTo(megabits * 1_000_000);
    }

    @Test
    void releasedFiguresStillDescribeThePeak() {
        assertThat(assess("8h", FIXED).facts())
                .filteredOn(LinkLoad.class::isInstance)
                .extracting(fact -> ((LinkLoad) fact).requiredBitsPerSecond())
                .containsExactly(163_577_856L);
    }

    @Test
    void aPeakLongerThanADayIsRefused() {
        assertThatThrownBy(() -> scenario("8h", BASE + "peakDuration: 25h")).hasMessageContaining("peakDuration");
    }
}
