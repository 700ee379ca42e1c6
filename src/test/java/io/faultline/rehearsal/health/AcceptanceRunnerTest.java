package io.faultline.rehearsal.health;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A name that a learner chose stays one literal value in a test's script.
@NullMarked
class AcceptanceRunnerTest {
    @ParameterizedTest
    @CsvSource(delimiter = '~', quoteCharacter = '^', textBlock = """
            Start-VM ~ APP01 ~ APP01
            Start-VM ~ Ann's VM; 2 ~ 'Ann''s VM; 2'
            Start-VM 'a', ~ b c ~ 'b c'
            Start-VM 'VM ~ Ann's ~ Ann''s
            Start-VM "It's ~ $a" ~ `$a`"
            """)
    void escapesForTheOpenQuote(String line, String value, String escaped) {
        assertThat(AcceptanceRunner.escape(line, value)).isEqualTo(escaped);
    }
}
