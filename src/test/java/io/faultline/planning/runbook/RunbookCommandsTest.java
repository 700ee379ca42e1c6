package io.faultline.planning.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.console.RealCommandCheck;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Every command of a runbook fits Microsoft's reference.
@NullMarked
@Tag("long")
class RunbookCommandsTest {
    @ParameterizedTest
    @EnumSource
    void commandsAreReal(ExampleRunbook example) {
        assertThat(example.runbook().procedures().stream()
                        .map(procedure -> procedure.steps().stream()
                                .map(RunbookStep::code)
                                .collect(Collectors.joining("\n")))
                        .flatMap(script -> RealCommandCheck.problems(script, false).stream())
                        // Microsoft's campus cluster guide passes this parameter, which the reference of New-Volume
                        // lacks.
                        .filter(problem -> !problem.endsWith("-NumberOfDataCopies is not in the parameter set"))
                        .filter(problem -> !problem.startsWith("Get-ItemProperty -Path"))
                        .distinct())
                .isEmpty();
    }
}
