package io.faultline.planning.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.fabric.Witness;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.ChangeKind;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.DesignCondition;
import io.faultline.planning.result.verdict.VerdictState;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Rules decide whether a cluster gets a witness, and which type.
@NullMarked
class WitnessRulesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            windows: 2025              |                                       | CLOUD
            windows: 2025, azure: yes  |                                       | CLOUD
            windows: 2025, azure: no   |                                       | FILE_SHARE
            windows: 2012R2            |                                       | FILE_SHARE
            windows: 2025              | policy: { allowCloudServices: no }    | FILE_SHARE
            """)
    void theDefaultIsTheSameWhetherOrNotQuorumNeedsTheWitness(String have, String rest, Witness.Kind kind) {
        DesignResult two = recommend("hosts: 2, witness: no, " + have, rest == null ? "" : rest);
        DesignResult three = recommend("hosts: 3, witness: no, " + have, rest == null ? "" : rest);
        assertThat(two.design().witness()).contains(kind);
        assertThat(three.design().witness()).contains(kind);
        assertThat(rulesOfWitness(two)).containsExactly("DQU-002", "DQU-007");
        assertThat(rulesOfWitness(three)).containsExactly("DQU-006", "DQU-007");
        assertThat(three.state()).isEqualTo(VerdictState.MET);
    }

    @Test
    void newHostsGetTheirWitnessFromTheSameRules() {
        DesignResult design = recommend("vcpus: 40", "target: { strategy: replace, hosts: 4 }");
        assertThat(rulesOfWitness(design)).containsExactly("DQU-006", "DQU-007");
        assertThat(design.isSetAfterRanking(ScenarioField.WITNESS)).isFalse();
    }

    @Test
    void aWitnessThatMayExistIsAConditionWithAQuestion() {
        DesignResult design = recommend("hosts: 3", "");
        assertThat(design.changes()).isEmpty();
        assertThat(design.checks(CheckOutcome.WARNING)).noneMatch(Check::advisesWitness);
        assertThat(witnessConditions(design)).singleElement().satisfies(condition -> {
            assertThat(condition.text()).isEqualTo("Add a quorum witness if there is none.");
            assertThat(condition.rule()).isEqualTo("DQU-006");
        });
        assertThat(witnessConditions(recommend("hosts: 3, witness: yes", ""))).isEmpty();
    }

    @Test
    void disablingTheAdviceLeavesTheClusterWithoutAWitnessAndSaysSo() {
        DesignResult design = recommend("hosts: 3, witness: no", "off: [DQU-006]");
        assertThat(design.design().witness()).isEmpty();
        assertThat(witnessConditions(design)).isEmpty();
        assertThat(design.checks(CheckOutcome.NOT_CHECKED)).map(Check::rule).contains("DQU-006");
    }

    @Test
    void disablingTheDefaultGivesAFileShareAndSaysSo() {
        DesignResult design = recommend("hosts: 2, witness: no", "off: [DQU-007]");
        assertThat(design.design().witness()).contains(Witness.Kind.FILE_SHARE);
        assertThat(design.checks(CheckOutcome.NOT_CHECKED)).map(Check::rule).contains("DQU-007");
    }

    private static DesignResult recommend(String have, String rest) {
        String text = """
                format: faultline/scenario/1
                needs: { unplannedHostFailure: yes }
                have: { sharedStorage: yes, hostMemory: 256GB, vmMemory: 100GB, %s }
                """.formatted(have) + rest;
        return Assessments.ASSESSOR.assess(Scenario.of("test.yaml", text)).recommended();
    }

    private static List<String> rulesOfWitness(DesignResult design) {
        return design.changes().stream()
                .filter(change -> change.kind() == ChangeKind.WITNESS)
                .map(Change::causes)
                .flatMap(List::stream)
                .map(Check::rule)
                .toList();
    }

    private static List<DesignCondition> witnessConditions(DesignResult design) {
        return design.conditions().stream()
                .filter(condition -> condition.fields().contains(ScenarioField.WITNESS))
                .toList();
    }
}
