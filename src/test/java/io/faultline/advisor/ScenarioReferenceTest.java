package io.faultline.advisor;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.testing.GeneratedPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Generates the table of scenario keys from [ScenarioField] and the shipped limits.
class ScenarioReferenceTest {
    private static final String INTRODUCTION = """
            These are the keys under `have` in a [scenario file](scenario-files.md#scenario-file). Each is optional and accepts `unknown`.
            A design can propose another value than the default. Without a default, it asks for a value that it needs, lists the one that
            it [assumed](design-selection.md#designs), or lists the subject under Not checked.

            | Type | Examples |
            |---|---|
            | Size | `512GB`, `1.5TB`; binary, but drive sizes are decimal unless written in TiB or GiB |
            | Bandwidth | `200Mbit/s`, `10Gbit/s` |
            | Data rate | `14MB/s`, `2TB/h`, `500GB/day` |
            | Duration | `12ms`, `45s`, `5m`, `8h`, `7d` |
            | Processor | A [processor name](blueprint-format.md#processor-names), also an [informal one](what-if.md#processors), or `{ maker: intel, generation: Ice Lake }` |
            """;

    @Test
    void theCommittedTableMatchesTheFields() throws IOException {
        StringBuilder body = new StringBuilder(INTRODUCTION);
        for (ScenarioField.Group group : ScenarioField.Group.values()) {
            body.append("\n## " + group.title() + "\n\n| Key | Meaning | Values | Default |\n|---|---|---|---|\n");
            ScenarioField.all().stream()
                    .filter(field -> field.group() == group)
                    .forEach(field -> body.append(row(field)));
        }
        GeneratedPage.assertCurrent(getClass(), Path.of("src/docs/scenario-keys.md"), "Scenario keys", body.toString());
    }

    @Test
    void theExampleInTheAdvisorGuideIsValid() throws IOException {
        String guide = Files.readString(Path.of("src/docs/scenario-files.md"));
        String example = guide.substring(guide.indexOf("## Scenario file")).split("```(yaml)?", -1)[1];

        assertThat(Scenario.of("scenario-files.md", example).workloads()).hasSize(2);
    }

    private static String row(ScenarioField<?> field) {
        return "| `" + field.key() + "` | " + field.label() + " | " + describe(field.type()) + " | "
                + field.describeDefault(ProductLimits.shipped()) + " |\n";
    }

    private static <T> String describe(FieldType<T> type) {
        String values = switch (type.kind()) {
            case YES_NO, CHOICE -> asCode(type.choices().stream().map(type.writer()));
            case COUNT -> "Integer";
            case PERCENT -> "Percentage";
            case SIZE, DECIMAL_SIZE -> "Size";
            case BANDWIDTH -> "Bandwidth";
            case WRITE_RATE -> "Data rate";
            case DURATION -> "Duration";
            case PROCESSOR -> "Processor";
            case PROCESSOR_LIST -> "List of processors";
            case PURCHASE_LIST -> "`nothing`, or a list of " + asCode(Piece.keys().stream());
        };
        return type.range().isEmpty() ? values : values + ", " + type.range();
    }

    private static String asCode(Stream<String> values) {
        return values.collect(joining("`, `", "`", "`"));
    }
}
