package io.faultline.advisor.facts;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Need;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Workload;
import io.faultline.advisor.figure.FigureText;
import io.faultline.advisor.library.RuleLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DesignRuleGuideTest {

    @Test
    void theGuideListsEveryFactFigureAndConstant() throws IOException {
        String guide = Files.readString(Path.of("src/docs/design-facts.md"));

        for (Class<?> fact : DesignFact.recordTypes()) {
            assertThat(guide.lines().filter(line -> line.startsWith("| `" + fact.getSimpleName() + "`")))
                    .singleElement()
                    .asString()
                    .contains(Stream.of(fact.getRecordComponents())
                            .map(figure -> "`" + figure.getName() + "`")
                            .toList());
        }
        assertThat(guide)
                .contains(Stream.<Object[]>of(
                                Remedy.values(), Affects.values(), DesignTopic.values(), CapacityCase.values())
                        .flatMap(Arrays::stream)
                        .map(constant -> "`" + constant + "`")
                        .toList());
        assertThat(Files.readString(Path.of("rules/design-rules.md")))
                .contains(Files.readString(Path.of("src/docs/examples/policy-rules/site/vm-density.drl")));
    }

    @Test
    void aSupersededRuleNamesADesignRule() {
        RuleLibrary library = Advisor.shipped().library();

        assertThat(library.rules().stream().flatMap(rule -> rule.supersededBy().stream()))
                .isNotEmpty()
                .allMatch(id -> library.find(id).orElseThrow().isDesignRule());
    }

    @Test
    void theNameOfAWorkloadStaysText() {
        var fact =
                new DesignRequirement("$1 {need}", Workload.Kind.OTHER, Need.SITE_DISASTER, Technology.BACKUP, false);

        assertThat(FigureText.fill("{workload}: {need}", List.of(fact))).isEqualTo("$1 {need}: Site failure");
    }
}
