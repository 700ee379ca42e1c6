package io.faultline.planning.whatif.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Times;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.planning.whatif.WhatIfOption;
import io.faultline.planning.whatif.WhatIfRules;
import io.faultline.planning.whatif.WhatIfValues;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.units.Units;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The expected figures are model-labelled: derived from the documented formulas, not measured on Windows.
@NullMarked
class RecoveryQuestionTest {

    private static final RecoveryQuestion QUESTION = new RecoveryQuestion();
    private static final WhatIfRules RULES = WhatIfRules.of(Advisor.shipped());

    @Test
    void theTextHasOnlyTheSubjectsOfTheEnteredValues() {
        assertThat(String.join("\n", answer("link=50").details()))
                .contains("RPO")
                .doesNotContain("RTO");
        assertThat(String.join("\n", answer("host-rto=1").details()))
                .contains("host failure")
                .doesNotContain("RPO");
    }

    @Test
    void aDurationWithoutAPeakIsNamed() {
        assertThat(answer("link=50&peak-duration=30").assumptions()).endsWith("Does not apply here: Peak duration.");
        assertThat(answer("link=50&peak=9&peak-duration=30").assumptions()).doesNotContain("Does not apply");
    }

    @Test
    void targetsAreMetOnlyWithKnownWritesAndAKnownLink() {
        assertThat(answer("rpo=15&site-rto=30&link=20").headline()).startsWith("Both targets can be met");
        assertThat(answer("rpo=15&site-rto=30&link=20&changes=10").headline()).startsWith("Both targets are met");
    }

    private static RecoveryAnswer answer(String query) {
        return QUESTION.answer(WhatIfValues.parse(query), RULES);
    }

    private static RecoveryAnswer example(String changes) {
        return QUESTION.answer(QUESTION.example().overriddenBy(WhatIfValues.parse(changes)), RULES);
    }

    private static List<String> rpos(RecoveryAnswer answer) {
        return answer.frequencies().stream()
                .map(row -> Times.words(row.rpo().orElseThrow()))
                .toList();
    }

    @Test
    void theExampleHasTheDocumentedFigures() {
        RecoveryAnswer answer = example("");

        assertThat(answer.headline())
                .isEqualTo("All three targets are met: with replication every 5 min, a site failure loses at most "
                        + "22 min 53 s of data.");
        assertThat(rpos(answer)).containsExactly("14 min 49 s", "22 min 53 s", "40 min 50 s");
        assertThat(answer.frequencies())
                .extracting(FrequencyRpo::verdict)
                .containsExactly(RecoveryVerdict.MET, RecoveryVerdict.MET, RecoveryVerdict.MISSED);
        assertThat(answer.frequencies())
                .extracting(row -> row.smallestLink().orElseThrow())
                .containsExactly(79_000_000L, 89_000_000L, 126_000_000L);
        assertThat(Units.size(answer.link().estimate().orElseThrow().backlogBytes()))
                .isEqualTo("5.4 GB");
        assertThat(answer.link().longestPeak()).contains(Duration.ofMinutes(45));
        assertThat(answer.link().initialReplication().map(RecoveryText::copyTime))
                .contains("61 h");
        assertThat(answer.details())
                .contains(
                        "Worst-case RTO of a host failure (target 10 min): 5 min 5 s, met",
                        "  Detection 20 s + Resiliency period 4 min + Boot 45 s",
                        "    (Get-Cluster -Name 'CLU1').ResiliencyDefaultPeriod = 0",
                        "Worst-case RTO of a site failure (target 30 min): 16 min 45 s, met",
                        "  Decision 15 min + Failover 1 min + Boot 45 s");
        assertThat(answer.json().at("/frequencies/1/rpoSeconds").asLong()).isEqualTo(1_373);
        assertThat(answer.json().at("/siteFailure/rtoSeconds").asLong()).isEqualTo(1_005);
    }

    @Test
    void fewerChangesLeaveTheRpoOfThePeak() {
        RecoveryAnswer answer = example("changes=40&rpo=8h");

        assertThat(rpos(answer)).isEqualTo(rpos(example("")));
        assertThat(answer.frequencies()).allMatch(row -> row.verdict() == RecoveryVerdict.MET);
    }

    @Test
    void aLinkBelowTheAverageHasNoRpo() {
        RecoveryAnswer answer = answer("changes=492&link=40&data=1");

        assertThat(answer.frequencies())
                .allMatch(row -> row.rpo().isEmpty() && row.verdict() == RecoveryVerdict.MISSED);
        assertThat(answer.link().initialReplication()).isEmpty();
        assertThat(answer.trace().getFirst().text()).contains("48.9 Mbit/s", "never catches up");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            link=50                           | at most 54 s, 8 min 51 s or 26 min 33 s | up to 386 GB of changes a day
            link=50&changes=100               | 50 Mbit/s keeps up | at most 36 s, 6 min or 17 min 59 s
            changes=492                       | at least 49 Mbit/s | 63.6 Mbit/s with 30% headroom
            changes=492&link=48               | never catches up | at least 49 Mbit/s
            changes=492&link=49               | keeps up | but 30% headroom needs 63.6 Mbit/s
            changes=492&link=50               | keeps up | at most 1 min, 9 min 54 s or 29 min 41 s
            changes=492&link=64               | keeps up with 492 GB of changes a day: | 8 min 50 s
            changes=7.6 GB a day&link=6       | 6 Mbit/s keeps up | 5 min 38 s
            changes=2 MB/s&rpo=15             | For an RPO of 15 min | at least 17 Mbit/s
            data=650 GB&link=100 Mbps         | initial replication of 650 GB | takes 16 h
            data=10&link=20                   | takes 51 days | seed it from external media
            data=1&changes=10%25&link=1 Gbps  | 102.4 GB of changes a day | initial replication takes 2 h 29 min
            data=2                            | depends on the daily changes | within 7 days needs 30 Mbit/s
            frequency=15 minutes              | at most 26 min 33 s | 1.3 Mbit/s for each 10 GB
            rpo=0                             | cannot meet an RPO of 0 s | synchronous
            rpo=30s                           | cannot meet an RPO of 30 s | transfer time
            rpo=45s&link=100                  | needs replication every 30 s | 6 MB/s on 100 Mbit/s
            rpo=5                             | can be met | every 30 s
            rpo=5&frequency=5min              | is missed | replicate every 30 s
            rpo=15&link=20                    | can be met | below 154 GB a day
            rpo=40s&changes=200&link=59       | is missed | provide 60 Mbit/s
            rpo=40s&changes=200&link=60       | is met | at most 40 s
            rpo=2&windows=2012                | is missed | 2012 R2 or later
            frequency=30s&windows=2012        | Windows Server 2012 does not support | 30 s
            peak=15&link=100                  | never catches up | enter its duration
            peak=15&peak-duration=30&link=100 | keeps up with a daily peak | 22 min 53 s
            peak=15&changes=200&link=100&rpo=30 | is met | if peaks last at most 45 min
            windows=2022                      | resiliency period 4 min | 1 min 5 s if you set ResiliencyDefaultPeriod to 0
            windows=2012 R2                   | 55 s after a host failure | detection 10 s, boot 45 s
            host-rto=2                        | is missed | ResiliencyDefaultPeriod to 0, which meets it
            host-rto=65s&resiliency-period=0  | is met | 1 min 5 s
            host-rto=0                        | is missed | guest cluster
            host-rto=305s&host-vms=20         | is met | 5 min 5 s
            host-rto=305s&host-vms=21         | is missed | 5 min 50 s
            site-rto=1h                       | is met | manual decision 15 min
            site-rto=5                        | is missed | 3 min 45 s if you decide within 2 min, which meets it
            site-rto=1                        | is missed | only manually
            decision=30&failover=10&site-vms=50 | 42 min 15 s after a site failure | further VMs 1 min 30 s
            host-rto=1&site-rto=5&rpo=30      | Two of three targets are missed | a host failure takes 5 min 5 s
            changes=492&host-rto=1            | at least 49 Mbit/s | misses the host RTO
            ''                                | 5 min 5 s after a host failure | 16 min 45 s after a manual site failover
            """)
    void theHeadlineAnswersWhatTheValuesAsk(String query, String first, String second) {
        assertThat(answer(query).headline()).contains(first, second).hasSizeLessThanOrEqualTo(200);
    }

    @Test
    void aMissedFrequencyStaysSelectedBesideTheBetterChoices() {
        RecoveryAnswer answer = example("frequency=15min");

        assertThat(answer.selected().frequency()).isEqualTo(Duration.ofMinutes(15));
        assertThat(answer.headline()).contains("missed", "replicate every 5 min (22 min 53 s) or provide 126 Mbit/s");
        assertThat(answer.trace().getFirst().result()).isEqualTo(CheckOutcome.FAILED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DTG-001 | rpo=30&changes=200&link=100 | host-rto=6
            DTG-001 | link=50                     | site-rto=30
            DRP-001 | changes=492&link=40         | changes=492
            DRP-002 | changes=492                 | changes=492&link=100
            DRP-011 | data=2&link=100             | data=2&link=100&rpo=30
            DTG-003 | host-rto=6                  | link=50
            DTG-003 | decision=5                  | rpo=30
            """)
    void disablingTheDecidingRuleMakesOnlyItsAnswerUnknown(String rule, String decided, String unaffected) {
        WhatIfRules without = RULES.withOff(List.of(rule));

        RecoveryAnswer answer = QUESTION.answer(WhatIfValues.parse(decided), without);

        assertThat(answer.headline()).isEqualTo("Unknown: the deciding rule " + rule + " is disabled.");
        assertThat(answer.trace().getFirst().rule()).isEqualTo(rule);
        assertThat(QUESTION.answer(WhatIfValues.parse(unaffected), without).headline())
                .isEqualTo(answer(unaffected).headline());
    }

    @Test
    void disabledRulesLeaveNoVerdictInThePicture() {
        RecoveryAnswer answer =
                QUESTION.answer(QUESTION.example(), RULES.withOff(List.of("DTG-001", "DTG-003", "DRP-001")));

        assertThat(answer.frequencies()).allMatch(row -> row.verdict() == RecoveryVerdict.UNKNOWN);
        assertThat(List.of(
                        answer.host().verdict(),
                        answer.site().verdict(),
                        answer.link().verdict()))
                .containsOnly(RecoveryVerdict.UNKNOWN);
        assertThat(answer.host().improvements()).allMatch(change -> change.verdict() == RecoveryVerdict.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            data=lots           | data          | is not a size
            changes=0           | changes       | out of range
            changes=5%25        | changes       | needs the data size
            data=1&changes=x%25 | changes       | is not a percentage
            changes=200&peak=1  | peak          | below the average of 2.4 MB/s
            peak-duration=25h   | peak-duration | out of range
            link=0              | link          | out of range
            link=10 MB/s        | link          | is in bytes
            frequency=1h        | frequency     | Use 30 s, 5 min or 15 min
            rpo=-1              | rpo           | is negative
            boot=999 d          | boot          | longer than a year
            host-vms=1025       | host-vms      | 1 to 1024
            windows=2008        | windows       | not known
            """)
    void anInvalidValueIsReportedAtItsOption(String query, String option, String message) {
        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> answer(query))
                .satisfies(invalid -> {
                    assertThat(invalid.problems()).extracting(Problem::file).containsExactly(option);
                    assertThat(invalid.problems().getFirst().message()).contains(message);
                });
    }

    @Test
    void everyCombinationOfUsualAndExtremeValuesHasAnAnswer() {
        Map<String, List<String>> samples = Map.of(
                "data", List.of("1 GB", "2", "8000"),
                "changes", List.of("1 B/s", "200", "2 MB/s"),
                "peak", List.of("0", "3", "15", "1 TB/s"),
                "peak-duration", List.of("0", "1 ms", "30", "1 d"),
                "link", List.of("0.001 Mbit/s", "20", "100", "10 Tbit/s"),
                "frequency", List.of("30s", "5min", "15min"),
                "windows", List.of("2012", "2012R2", "2025"));
        var random = new SplittableRandom(1);
        for (int run = 0; run < 400; run++) {
            WhatIfValues values = WhatIfValues.NONE;
            for (WhatIfOption option : QUESTION.options()) {
                List<String> texts = samples.getOrDefault(
                        option.name(),
                        option.unit().isEmpty() ? List.of("1", "50", "1024") : List.of("0", "45 s", "10", "1 d"));
                if (random.nextInt(samples.containsKey(option.name()) ? 2 : 4) == 0) {
                    values = values.with(option, texts.get(random.nextInt(texts.size())));
                }
            }
            RecoveryAnswer answer = QUESTION.answer(values, RULES);

            assertThat(answer.headline()).as(values.query()).endsWith(".").doesNotContain("Unknown", " -");
            assertThat(answer.headline()).as(values.query()).hasSizeLessThanOrEqualTo(230);
            assertThat(answer.details()).isNotEmpty();
            assertThat(answer.json().has("link")).isTrue();
        }
    }
}
