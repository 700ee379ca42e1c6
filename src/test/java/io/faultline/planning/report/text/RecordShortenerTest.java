package io.faultline.planning.report.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RecordShortenerTest {

    private static final String START = "# Design\n\n## Decision\n\n> My words\n";
    private static final String END = "\n## Sizing\n\nKept\n\n## Scenario file\n\nhosts: 3\n";
    private static final String LONG = "x".repeat(RecordShortener.LIMIT);

    @Test
    void onlyAsManyGeneratedSectionsAsNecessaryAreLeftOut() {
        assertThat(RecordShortener.fit(START + END)).contains(START + END);
        assertThat(RecordShortener.fit(START + "\n## Options\n\n" + LONG + "\n" + END))
                .contains(START + END);
    }

    @Test
    void ownWordsAndTheScenarioAreNeverCut() {
        assertThat(RecordShortener.fit(START + END + LONG)).isEmpty();
    }
}
