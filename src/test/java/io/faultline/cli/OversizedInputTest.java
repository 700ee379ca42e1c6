package io.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.planning.whatif.WhatIfOption;
import io.faultline.planning.whatif.WhatIfTopic;
import io.faultline.source.ProblemException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A value of 100,000 characters is refused wherever it stands, and no error repeats more than a line of it.
@NullMarked
@Tag("long")
class OversizedInputTest {
    private static final List<String> VALUES =
            List.of("1s".repeat(50_000), "7 ".repeat(50_000) + "GB", "9".repeat(100_000));
    private static final int LONGEST_LINE = 400;

    @ParameterizedTest
    @EnumSource(WhatIfTopic.class)
    void anOptionIsRefusedForItsLength(WhatIfTopic topic) {
        for (WhatIfOption option : topic.question().options()) {
            String valid = topic.question().example().get(option).orElse("20");
            Ran result = Ran.by(
                    "what-if",
                    topic.key(),
                    "--" + option.name(),
                    valid.charAt(0) + " ".repeat(100_000) + valid.substring(1) + ".");
            assertRefused(result);
            assertThat(result.err()).startsWith("--" + option.name()).contains("is too long");
        }
    }

    @Test
    void eachValueOfAScenario() {
        for (ScenarioField<?> field : ScenarioField.all()) {
            String value = VALUES.get(Math.floorMod(field.key().hashCode(), VALUES.size()));
            assertThatThrownBy(() -> Scenario.of(
                            "s.yaml",
                            "format: faultline/scenario/1\nneeds: {}\nhave:\n  " + field.key() + ": " + value))
                    .isInstanceOfSatisfying(
                            ProblemException.class, refusal -> assertShort(String.valueOf(refusal.getMessage())));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "X",
                "advise X",
                "advise FILE X",
                "advise FILE --seed X",
                "advise FILE --format X",
                "advise FILE --date X",
                "advise FILE --off X",
                "advise FILE --rules X",
                "what-if quorum X",
                "what-if cpu X",
                "simulate FILE --until X",
                "simulate FILE --seeds X",
                "import X",
                "incident X",
                "run --port=X"
            })
    void anArgument(String line) {
        String file = "src/test/resources/examples/" + line.split(" ", 2)[0] + ".yaml";
        for (String value : VALUES) {
            assertRefused(Ran.by(Stream.of(line.split(" ", -1))
                    .map(word -> word.replace("X", value).replace("FILE", file))
                    .toArray(String[]::new)));
        }
    }

    private static void assertRefused(Ran result) {
        assertThat(result.code()).isEqualTo(2);
        assertShort(result.err());
    }

    private static void assertShort(String error) {
        assertThat(error.lines().map(String::length)).isNotEmpty().allMatch(length -> length <= LONGEST_LINE);
    }
}
