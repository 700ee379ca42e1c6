package io.faultline.workbench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.blueprint.Script;
import io.faultline.coordination.gate.TestGates;
import io.faultline.rehearsal.Rehearsal;
import io.faultline.source.ProblemException;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Task;
import io.faultline.workbench.sandbox.ImportedSandbox;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `simulate` is the oracle: a file gives the same state there and in the sandbox.
class SandboxFileTest {
    private static final TestBench BENCH = TestBench.inMemory();

    @AfterAll
    static void close() {
        BENCH.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"""
            blueprint: four-nodes-san
            seed: 7
            script:
              - Stop-VM SQL01; Start-VM SQL01
              - +10s Invoke-Fault -PowerLoss HV02
              - settle
              - Suspend-ClusterNode HV03 -Drain -Wait
              - Register-ScheduledTask Night -Script 'Stop-VM WEB01','Start-Sleep 60','Start-VM WEB01'
              - Start-ScheduledTask Night
            until: 30m
            """, """
            title: "Zoë's lab: #1"
            cluster: { name: CLU1, nodes: [HV01, HV02] }
            vms: [{ name: "No", on: HV01, memory: 4GB }]
            script:
              - Move-ClusterGroup No -Node HV02
              - Start-Sleep 3600
            until: 90s
            """, """
            blueprint: { cluster: { nodes: [HV01, HV02] }, vms: [{ name: A, on: HV01 }] }
            """, """
            ```yaml
            cluster:\u00a0{ nodes: [HV01, HV02] }
            script: [+1m]
            ```
            """})
    void aFileOpensAndIsSavedWithTheResultOfSimulate(String file) {
        var expected = Rehearsal.run(Script.read("own.yaml", file));

        AttemptId id = open(file);
        String saved = save(id);
        BENCH.restart();

        assertThat(new LabSession(BENCH, id).view().state()).isEqualTo(expected.state());
        assertThat(Rehearsal.run(Script.read("saved.yaml", saved)).state()).isEqualTo(expected.state());
        assertThat(save(open(saved))).isEqualTo(saved);
    }

    @Test
    void aShippedSandboxIsSavedWithItsCommandsAtTheirTimes() {
        var session = new LabSession(BENCH, BENCH.open(new Task.FreeBench("second-site")));
        session.fastForward(1).run("Get-VM", "Invoke-Fault -PowerLoss HV01").fastForward(1);

        String saved = save(session.id);

        assertThat(saved).contains("at 60s Invoke-Fault -PowerLoss HV01").doesNotContain("Get-VM");
        assertThat(Rehearsal.run(Script.read("saved.yaml", saved)).state())
                .isEqualTo(session.view().state());
    }

    @Test
    void anInvalidFileNamesItsLineAndOpensNothing() {
        Integer before = BENCH.sql.queryForObject("select count(*) from attempt", Integer.class);

        assertThatThrownBy(() -> open("blueprint: four-nodes-san\nscript:\n  - +5x Get-VM\n"))
                .isInstanceOf(ProblemException.class)
                .hasMessageContainingAll("own.yaml:3", "'5x' is not a duration");

        assertThat(BENCH.sql.queryForObject("select count(*) from attempt", Integer.class))
                .isEqualTo(before);
    }

    @Test
    void aScriptThatTakesTooLongIsRefused() {
        long[] nanos = {0};
        BENCH.live(Runnable::run, () -> nanos[0] += 100_000_000L);
        try {
            assertThatThrownBy(() -> open("blueprint: second-site\nscript: [+1000d]\n"))
                    .hasMessageContaining("takes more than 20 seconds");
        } finally {
            BENCH.restart();
        }
    }

    @Test
    void theWarningsOfTheBlueprintAreReturned() {
        String file = """
                cluster: { nodes: [HV01, HV02] }
                hosts: [{ name: HV03, memory: 5000TB }]
                """;

        assertThat(importFile(file).warnings()).singleElement().asString().contains("own.yaml:2");
    }

    private static AttemptId open(String file) {
        return importFile(file).id();
    }

    private static ImportedSandbox importFile(String file) {
        return new Sandboxes(BENCH.attempts, BENCH.around, TestGates.timedBy(BENCH.around.wall()::nanos))
                .open(BENCH.person(UUID.randomUUID().toString()), "own.yaml", file);
    }

    private static String save(AttemptId id) {
        return new Sandboxes(BENCH.attempts, BENCH.around, TestGates.timedBy(BENCH.around.wall()::nanos))
                .history(BENCH.around.attempts().find(id).orElseThrow())
                .toScriptFile();
    }
}
