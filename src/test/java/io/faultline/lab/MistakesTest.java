package io.faultline.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.faultline.lab.reader.LabFolder;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.source.ProblemException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Mistakes in what a lab draws, asks, measures and breaks by itself: each is named with what may be meant.
class MistakesTest {

    private static final Path LAB = Path.of("src/test/resources/drafts/everything");

    private final TreeMap<String, String> files = new TreeMap<>();

    MistakesTest() throws IOException {
        for (String file :
                new String[] {"lab.yaml", "text/10-pause.md", "text/20-outage.md", "text/30-back.md", "media/bars.svg"
                }) {
            files.put(file, Files.readString(LAB.resolve(file)));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            victim: { pick:          | vm: { pick:               | 'vm' is not a valid parameter name.              | reserved in expressions
            { host: HV02, vm: APP01, | { hots: HV02, vm: APP01,  | All items in the list must have the same fields.        | Check the spelling
            memory: { number: [8, 12] | memory: { number: [8]    | A range must have two values                                 | minimum and the maximum
            "delay > 60.0"           | "dely > 60.0"             | In 'dely > 60.0', the name 'dely' is not known.       | Did you mean delay?
            vms.SQL01.memory         | vms.SQL1.memory           | In the path 'vms.SQL1.memory', the part 'SQL1'        | Did you mean SQL01?
            "{{memory}}GB"           | "{{memory}}GX"            | memory                                               | 8GB
            s after pause.done       | s after puase.done        | The step 'puase' does not exist.                            | pause
            "{{delay}}s after        | "soon after               | 'soon' is not a duration.                      | 90s
            lockBefore: loss         | lockBefore: lost          | The fault 'lost' is not known.                       | Did you mean loss?
            kind: number             | kind: figure              | kind 'figure' is not known.                          | number
            truth: hope              | truth: hop                | In 'hop', the name 'hop' is not known.                | Valid values
            truth: hope              | truth: “1.0”              | '“' is a typographic quotation mark.                  | straight ones
            rto(victim.vm)           | nodes['HV01'].votes       | the field 'votes' is not known.                      | Did you mean vote?
            rto(victim.vm)           | nodes['HV01'].owner       | the field 'owner' is not known.                      | drain,
            rto(victim.vm)           | rtoo(victim.vm)           | the name 'rtoo' is not known.                        | Did you mean rto?
            downtime(victim.vm)      | downtime('SQL1')          | 'SQL1' was not found in vms.                           | Did you mean SQL01?
            at('loss')               | at('los')                 | 'los' was not found in the faults and steps.           | Did you mean loss?
            { full: 20, zero: 220 }  | { full: 220, zero: 20 }   | 'zero' must be greater than 'full'                   | Swap
            [10s, 50]                | [0s, 50]                  | The values of a curve must be in ascending order.    | Reorder
            points: 6, text          | points: 7, text           | The rubric's points add up to 11                | totals equal
            limit: 5m                | limit: 5                  | limit                                                | 240s
            metric: "downtime        | now: "downtime            | 'score' applies only to a metric                          | metric
            "delay > 60.0"           | "[1,2,3,4,5,6,7,8,9].all(a,[1,2,3,4,5,6,7,8,9].all(b,[1,2,3,4,5,6,7,8,9].all(c,[1,2,3,4,5,6,7,8,9].all(d,true))))" | Iteration budget | nested list operations
            exam: [1.0, 0.8]         | exam: [1.0, 8.0]          | The weight of an exam attempt must be between 0 and 1.               | 0.8
            """)
    void aMistakeIsNamedWithWhatMayBeMeant(String right, String wrong, String message, String maybe) {
        assertThat(files.get("lab.yaml")).contains(right);
        files.computeIfPresent("lab.yaml", (_, text) -> text.replace(right, wrong));
        ProblemException thrown =
                catchThrowableOfType(ProblemException.class, () -> LabLibrary.kept("everything", files));
        assertThat(thrown).isNotNull().hasMessageContaining(message);
        assertThat(thrown.problems())
                .filteredOn(problem ->
                        problem.message().contains(message) || problem.value().contains(message))
                .anySatisfy(problem -> assertThat(problem.toString())
                        .contains("everything/lab.yaml:")
                        .contains(maybe));
    }

    @Test
    void aMissingFileIsExplainedWithoutAnEmptyList() {
        String text = files.remove("text/10-pause.md");
        files.put("Text/10-Pause.md", text);
        files.put("Media/bars.svg", files.remove("media/bars.svg"));
        assertThatThrownBy(() -> LabLibrary.kept("everything", files))
                .hasMessageContaining("The lab has 'Text/10-Pause.md'. Names of files and folders are case-sensitive");
        assertThat(LabFolder.on(LAB).adviseOnCase("Media/Bars.svg").orElseThrow())
                .contains("'media/bars.svg'");

        files.keySet().removeIf(path -> path.endsWith(".md"));
        assertThatThrownBy(() -> LabLibrary.kept("everything", files))
                .hasMessageContaining("'text/10-pause.md' was not found.\nAdd the file");
    }

    @Test
    void aLabThatWasKeptReadsAsItDidFromItsFolder() {
        Lab lab = LabLibrary.in(LAB.resolve("..")).lab("everything");
        Lab kept = LabLibrary.kept("everything", lab.source().files());
        assertThat(kept.hash()).isEqualTo(lab.hash());
        assertThat(kept.filled(kept.variant(3)).steps())
                .isEqualTo(lab.filled(lab.variant(3)).steps());
    }

    @Test
    void whatIsDrawnDependsOnNamesAndNotOnTheirPlaceInTheFile() {
        Lab before = LabLibrary.kept("everything", files);
        files.computeIfPresent(
                "lab.yaml", (_, text) -> text.replace("params:\n", "params:\n  another: { number: [1, 9] }\n"));
        Lab after = LabLibrary.kept("everything", files);
        for (long seed = 0; seed < 20; seed++) {
            assertThat(after.variant(seed).values())
                    .containsAllEntriesOf(before.variant(seed).values());
        }
    }

    @Test
    void theSchemaKnowsEverything() throws IOException {
        Schema schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                .getSchema(Files.readString(Path.of("src/main/resources/schema/lab.schema.json")));
        assertThat(schema.validate(files.getOrDefault("lab.yaml", ""), InputFormat.YAML))
                .isEmpty();
    }
}
