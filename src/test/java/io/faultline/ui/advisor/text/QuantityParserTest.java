package io.faultline.ui.advisor.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.FieldType;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.QuantityParser;
import io.faultline.advisor.ScenarioField;
import io.faultline.typed.Typed;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuantityParserTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hosts        | 5                   | 5                 | 5
            hosts        | ５                  | 5                 | 5
            vmCount      | 140 VMs             | 140               | 140
            vmCount      | 1 400               | 1400              | 1400
            decision     | 2 h                 | 2h                | 2 h
            decision     | 2 Hours             | 2h                | 2 h
            decision     | 90 min              | 1h30m             | 1 h 30 min
            decision     | 1h30m               | 1h30m             | 1 h 30 min
            decision     | 1,5 h               | 1h30m             | 1 h 30 min
            decision     | 0                   | 0s                | 0 s
            roundTrip    | 0.5 ms              | 500us             | 0.5 ms
            vmMemory     | 1,5 TB              | 1536GB            | 1.5 TiB
            vmMemory     | 1.5TB               | 1536GB            | 1.5 TiB
            vmMemory     | 1.6 tb              | 1.6TB             | 1.6 TiB
            vmMemory     | 1400 GiB            | 1400GB            | 1400 GB
            vmMemory     | 1,400.5 GB          | 1400.5GB          | 1400.5 GB
            vmStorage    | 1.6 PB              | 1.6PB             | 1.6 PB
            betweenSites | 500 Mbit/s          | 500Mbit/s         | 500 Mbit/s
            betweenSites | 500 Mbps            | 500Mbit/s         | 500 Mbit/s
            betweenSites | 500 Mb/s            | 500Mbit/s         | 500 Mbit/s
            betweenSites | 2,5 gbps            | 2500Mbit/s        | 2.5 Gbit/s
            writes       | 12 MB/s             | 12MB/s            | 12 MB/s
            writes       | 12 MBps             | 12MB/s            | 12 MB/s
            writes       | 80 Mb/s             | 10000000B/s       | 80 Mbit/s
            averageWrites| 500 GB per day      | 6213784B/s        | 500 GB/day
            restoreRate  | 2TB/h               | 610839793B/s      | 2 TB/h
            growthPercent| 20 %                | 20                | 20%
            writes       | 0                   | 0B/s              | 0 MB/s
            """)
    void readsAFigureWithItsUnit(String key, String typed, String inFile, String shown) {
        assertReads(ScenarioField.findByKey(key).orElseThrow().type(), typed, inFile, shown);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hosts        | 5 + 2                      | is not a whole number. Example: X
            hosts        | 2.5                        | is not a whole number
            hosts        | five                       | is not a whole number
            hosts        | 5 GB                       | is not a whole number
            hosts        | 0                          | is out of range (1 to 1000). Example: X
            hosts        | 99999999999999999999       | is out of range
            decision     | 2                          | needs a unit. Example: X
            decision     | 1 h 30                     | needs a unit
            decision     | 1:30                       | is not a duration
            decision     | 2 GB                       | is not a duration
            decision     | -2 h                       | is negative
            decision     | 999999999 days             | is too large
            roundTrip    | 5 min                      | is out of range (0 to 10 s)
            vmMemory     | 512                        | needs a unit
            vmMemory     | 1,400 GB                   | is ambiguous. Enter 1400 or 1.4
            vmMemory     | 512 MB                     | is out of range (1 GB to 16 PB)
            vmMemory     | 2 x 512 GB                 | is not a size
            vmMemory     | 1 TB 512 GB                | is not a size
            betweenSites | 500 MB/s                   | is in bytes
            betweenSites | 500 GB                     | is not a link speed
            writes       | 500 Gb/day                 | is ambiguous. Enter GB/day for bytes
            growthPercent| 0.2                        | is not a whole percentage
            hosts        | 5%                         | is not a whole number
            writes       | 80 mb/s                    | is ambiguous. Enter MB/s for bytes or Mbit/s for bits
            """)
    void quotesWhatItCannotReadAndSaysWhy(String key, String typed, String problem) {
        var type = ScenarioField.findByKey(key).orElseThrow().type();
        assertThat(QuantityParser.parse(type, typed, "X").fault().orElseThrow())
                .startsWith("“" + typed + "” " + problem);
    }

    @Test
    void blankTextIsUnknown() {
        assertThat(QuantityParser.parse(FieldType.DURATION, " \u00a0", "")).isInstanceOf(Typed.Blank.class);
    }

    @Test
    void everySuggestionIsValid() {
        for (ScenarioField<?> field : ScenarioField.all()) {
            for (String suggestion : field.suggestions()) {
                assertThat(QuantityParser.parse(field.type(), suggestion, ""))
                        .as("%s: %s", field, suggestion)
                        .isInstanceOf(Typed.Read.class);
            }
        }
    }

    @Test
    void aDisplayedValueIsReadBackExactly() {
        var random = new Random(29);
        for (int i = 0; i < 300; i++) {
            long value = random.nextLong(1L << random.nextInt(1, 49));
            assertRoundTrip(ScenarioField.VM_STORAGE.type(), (1L << 30) + 31 * value);
            assertRoundTrip(Holdings.NEW.typeOf(ScenarioField.CACHE_DRIVE_SIZE), (1L << 30) + value);
            assertRoundTrip(FieldType.BANDWIDTH, value);
            assertRoundTrip(FieldType.WRITE_RATE, value);
            assertRoundTrip(FieldType.DURATION, Duration.ofNanos(value * 1_000));
        }
    }

    private static <T> void assertReads(FieldType<T> type, String typed, String inFile, String shown) {
        T expected = type.parse(inFile).orElseThrow();
        assertThat(QuantityParser.parse(type, typed, "")).isEqualTo(new Typed.Read<>(expected));
        assertThat(QuantityFormat.format(type, expected)).isEqualTo(shown);
    }

    private static <T> void assertRoundTrip(FieldType<T> type, T value) {
        assertThat(type.parse(type.writer().apply(value))).contains(value);
        String shown = QuantityFormat.format(type, value);
        assertThat(QuantityParser.parse(type, shown, "")).as(shown).isEqualTo(new Typed.Read<>(value));
    }
}
