package io.faultline.planning.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.planning.runbook.ProcedurePlan.Kind;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A rehearsal starts after the earlier procedures of the automated run, which must not show in it.
@NullMarked
class RehearsalStartTest {

    @ParameterizedTest
    @EnumSource(names = {"WORKGROUP", "LOCAL_REPLICA", "TWO_SITES", "TWO_CLUSTERS"})
    void replicationIsHealthyBeforeATestAPlannedProcedureOrAFailure(ExampleRunbook example) {
        Runbook runbook = example.runbook();

        assertThat(runbook.procedures())
                .filteredOn(procedure -> procedure.recording().isPresent() && startsInService(procedure))
                .isNotEmpty()
                .flatExtracting(procedure -> new ScriptedRehearsal(runbook, procedure)
                        .replicationWarnings().stream()
                                .map(reason -> procedure.title() + ": " + reason)
                                .toList())
                .isEmpty();
    }

    /// Of the procedures for a failure, only the one that measures the targets starts before it.
    private static boolean startsInService(RunbookProcedure procedure) {
        return Set.of(Kind.TEST, Kind.PLANNED).contains(procedure.kind().orElseThrow())
                || !procedure.targets().isEmpty();
    }
}
