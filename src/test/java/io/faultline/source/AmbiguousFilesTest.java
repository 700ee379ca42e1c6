package io.faultline.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.faultline.advisor.FieldType;
import io.faultline.advisor.QuantityParser;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.UnitPrices;
import io.faultline.advisor.format.ScenarioText;
import io.faultline.blueprint.Blueprint;
import io.faultline.blueprint.Script;
import io.faultline.kernel.SimTime;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A file is refused where its text can mean two things.
@NullMarked
class AmbiguousFilesTest {

    private static final String HEAD = "format: faultline/scenario/1\nneeds: {}\n";
    private static final String STEP = "Update scenarios and blueprints";

    @Test
    void noFieldOfAScenarioAcceptsWhatItsFormRefuses() {
        List<String> texts = Stream.of("1", "2", "1.5", "1,5", "1.500", "1,500", "1.5000", "0.500", "12.000")
                .flatMap(number -> Stream.of(
                                "",
                                "%",
                                " GB",
                                "TB",
                                "MB/s",
                                "Mb/s",
                                "kb/s",
                                "MBps",
                                "Gbps",
                                "s",
                                " min 10 min",
                                "h,30m",
                                " cores",
                                " hosts")
                        .map(unit -> number + unit))
                .toList();
        List<ScenarioField<?>> figures = ScenarioField.all().stream()
                .filter(field -> field.type().choices().isEmpty())
                .filter(field -> !field.type().kind().name().matches("PROCESSOR.*|PURCHASE_LIST"))
                .toList();

        assertThat(figures).hasSizeGreaterThan(30);
        assertThat(figures)
                .allSatisfy(field -> texts.forEach(text -> field.type()
                        .parse(ScenarioText.quoted(text))
                        .ifPresent(value -> assertThat(QuantityParser.parse(field.type(), text, "")
                                        .value()
                                        .map(Object.class::cast))
                                .as("%s: %s", field.key(), text)
                                .contains(value))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            have: { vmMemory: ? }                         | 1.500 GB            | 1.50 GB
            have: { writes: ? }                           | 40Mb/s              | 40Mbit/s
            have: { betweenSites: ? }                     | 100MBps             | 100Mb/s
            have: { hosts: ? }                            | 4 cores             | 4 nodes
            have: { guestBoot: ? }                        | 1 min 2 min         | 1 min 2 s
            have: { processors: [?] }                     | Xeon Gold 6130/6430 | Xeon Gold 6130
            target: { processor: ? }                      | Milan or Genoa      | Genoa
            workloads: [{ name: A, storage: ? }]          | 2.000 TB            | 2000 TB
            prices: { host: ? }                           | 11.000              | 11000
            prices: { items: { Rack: ? } }                | 1.125               | 1.1250
            'name: ?'                                     | Cluster #2 in Lyon  | Cluster # in Lyon
            'name: ?'                                     | #2                  | C#2
            """)
    void anAmbiguousValueOfAScenarioIsRefused(String line, String ambiguous, String clear) {
        assertRefused(() -> Scenario.of("s.yaml", HEAD + line.replace("?", ambiguous)), 3, ambiguous);

        Scenario read = Scenario.of("s.yaml", HEAD + line.replace("?", clear));
        assertThat(Scenario.of("s.yaml", ScenarioText.of(read))).isEqualTo(read);
    }

    @Test
    void theErrorHasTheMessageOfTheForm() {
        FieldType<Long> type = ScenarioField.VM_MEMORY.type();

        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> Scenario.of("s.yaml", HEAD + "have: { vmMemory: 1.500 GB }"))
                .withMessageContaining(
                        QuantityParser.parse(type, "1.500 GB", "").fault().orElseThrow());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hosts: [{ name: A, memory: ? }]                                 | 64.000 GB           | 64.0 GB
            hosts: [{ name: A, bootTime: ? }]                               | 1.200s              | 1200s
            hosts: [{ name: A, cpu: ? }]                                    | Xeon Gold 6130/6430 | Xeon Gold 6430
            hosts: [{ name: A, cpu: ? }]                                    | E5-2680 2.4GHz v4   | E5-2680 v4 2.4GHz
            { hosts: [A], networks: [{ name: N, speed: ? }] }               | 100MBps             | 100Mbps
            { hosts: [A], storage: [{ name: S, host: A, volumes: [{ name: V, bandwidth: ? }] }] } | 400Mb/s | 400MB/s
            """)
    void anAmbiguousValueOfABlueprintIsRefused(String text, String ambiguous, String clear) {
        assertRefused(() -> Blueprint.read("b.yaml", text.replace("?", ambiguous)), 1, ambiguous);

        assertThat(Blueprint.read("b.yaml", text.replace("?", clear)).state().hosts())
                .hasSize(1);
    }

    @Test
    void theTimesOfADownloadedScriptKeepTheirMilliseconds() {
        Script script = Script.read("s.yaml", "blueprint: { hosts: [A] }\nscript: [at 1.500s Get-VM]\nuntil: 2.250s");

        assertThat(script.until()).contains(SimTime.ZERO.plus(Duration.ofMillis(2_250)));
    }

    @Test
    void aPriceWithThreeDecimalsIsWrittenSoThatItCanBeRead() {
        Scenario scenario = Scenario.of("s.yaml", HEAD + "prices: { memoryPerGb: 0.125 }");
        var amounts = Map.of("memoryPerGb", new BigDecimal("4.125"));
        Scenario priced = scenario.withPrices(new UnitPrices("", amounts, Map.of(), List.of()));

        assertThat(Scenario.of("s.yaml", ScenarioText.of(priced)).prices().find("memoryPerGb"))
                .hasValueSatisfying(price -> assertThat(price).isEqualByComparingTo("4.125"));
    }

    @Test
    void aReasonKeepsItsTicketNumberInQuotes() {
        String entry = HEAD + "name: '😀 #1'\noff:\n  - rule: FC-014\n    reason: ";

        assertRefused(() -> Scenario.of("s.yaml", entry + "Accepted in change #1182"), 6, "Accepted in change #1182");
        assertThat(Scenario.of("s.yaml", entry + "'Accepted in change #1182' #approved")
                        .exemptions()
                        .getFirst()
                        .reason())
                .isEqualTo("Accepted in change #1182");
    }

    @ParameterizedTest
    @ValueSource(strings = {"name: A # 2", "name: A\n#2", "name: A\n  #2", "name: A\nhave: { hosts: 2 } #two"})
    void otherCommentsStay(String text) {
        assertThat(Scenario.of("s.yaml", HEAD + text).name()).isEqualTo("A");
    }

    @Test
    void aVeryLongLineIsRefusedBeforeItIsParsed() {
        String longest = "title: " + "x".repeat(Yaml.CHARACTERS - "title: ".length());

        assertThat(Blueprint.read("b.yaml", "hosts: [A]\n" + longest).state().hosts())
                .hasSize(1);
        assertRefused(() -> Blueprint.read("b.yaml", "hosts: [A]\n" + longest + "x"), 2, "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3.84TB                         | 3840000000000
            960GB                          | 960000000000
            4TiB                           | 4398046511104
            4TB, decimalDriveSizes: no     | 4398046511104
            4TB, decimalDriveSizes: unknown | 4000000000000
            """)
    void aDriveSizeIsDecimalUnlessTheTextSaysOtherwise(String size, long bytes) {
        Scenario scenario = Scenario.of("s.yaml", HEAD + "have: { capacityDriveSize: " + size + " }");

        assertThat(scenario.have().get(ScenarioField.CAPACITY_DRIVE_SIZE)).contains(bytes);
    }

    private static void assertRefused(ThrowingCallable read, int line, String value) {
        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(read)
                .satisfies(refused -> assertThat(refused.problems())
                        .singleElement()
                        .satisfies(problem -> {
                            assertThat(problem.line()).isEqualTo(line);
                            assertThat(problem.value()).isEqualTo(value);
                            assertThat(problem.maybe()).contains(STEP);
                        }));
    }
}
