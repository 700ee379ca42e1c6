package io.faultline.source;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class ExcerptTest {
    @Test
    void aValueIsQuotedWholeUpToOneLine() {
        assertThat(errorFor("x".repeat(160))).contains("'" + "x".repeat(160) + "'");
        assertThat(errorFor("a" + "x".repeat(159) + "z")).matches("f.yaml:3: 'ax{49}…x{49}z' is wrong\\.");
    }

    @Test
    void aValueOfSeveralLinesIsQuotedOnOne() {
        assertThat(errorFor("a\r\n  b\n")).isEqualTo("f.yaml:3: 'a b' is wrong.");
    }

    private static String errorFor(String value) {
        return Problem.at("f.yaml", 3, value, "'" + value + "' is wrong.").toString();
    }
}
