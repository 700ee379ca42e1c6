package io.faultline.planning.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Every released procedure is still simulated under its title, which stored rehearsals use, with its checks.
@NullMarked
@Tag("long")
class RunbookChecksTest {
    private static final Path RELEASED = Path.of("src/test/resources/runbook/released-checks.txt");
    private static final Pattern CHECK =
            Pattern.compile("throw '[^']*'|throw \"[^\"]*\"|Wait-Until '[^']*'|Type YES to continue");

    static List<String> checks(ProcedurePlan procedure) {
        return procedure.steps().stream()
                .flatMap(step -> CHECK.matcher(step.script()).results())
                .map(MatchResult::group)
                .distinct()
                .toList();
    }

    @ParameterizedTest
    @EnumSource
    void noProcedureOrCheckIsLost(ExampleRunbook example) throws IOException {
        RunbookPlan plan = RunbookOperator.plan(example.scenario());

        assertThat(Files.readAllLines(RELEASED))
                .map(line -> List.of(line.split("\t", -1)))
                .filteredOn(fields -> fields.getFirst().equals(example.name()))
                .isNotEmpty()
                .allSatisfy(fields -> assertThat(plan.procedures())
                        .filteredOn(procedure -> procedure.title().equals(fields.get(1)))
                        .singleElement()
                        .satisfies(procedure ->
                                assertThat(checks(procedure)).containsAll(fields.subList(2, fields.size()))));
    }
}
