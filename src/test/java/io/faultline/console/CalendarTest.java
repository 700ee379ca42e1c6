package io.faultline.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CalendarTest {
    @ParameterizedTest
    @CsvSource(
            delimiterString = " ~ ",
            quoteCharacter = '§',
            value = {
                "Get-Date -Format 'dddd yyyy-MM-dd' ~ Monday 2026-06-01",
                "Get-Date 'Day 2 14:05:00' -Format s ~ 2026-06-02T14:05:00",
                "(Get-Date 'Day 2 14:05:00.5') -eq 'Day 2 14:05:00' ~ True",
                "'22:00:00' -eq (Get-Date 22:00) ~ True",
                "[datetime]::Today -eq (Get-Date).Date ~ True",
                "(Get-Date (Get-Date).AddDays(-1)).Month ~ 5",
                "(Get-Date).AddYears(8000) ~ error ArgumentOutOfRangeException",
                "[datetime]::FromOADate(5) ~ error NotModelled",
                "(Get-Date).Kind ~ error NotModelled"
            })
    void theSimulationStartsOnAFixedMonday(String script, String expected) {
        assertThat(Said.by(script, "error ")).isEqualTo(expected);
    }
}
