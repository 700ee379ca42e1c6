package io.faultline.workbench;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.coordination.gate.TestGates;
import io.faultline.fabric.HostId;
import io.faultline.fabric.state.FabricState;
import io.faultline.planning.whatif.WhatIfSandbox;
import io.faultline.planning.whatif.WhatIfValues;
import io.faultline.planning.whatif.quorum.QuorumCase;
import io.faultline.planning.whatif.quorum.QuorumOptions;
import io.faultline.planning.whatif.quorum.QuorumSandbox;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.Pace;
import io.faultline.workbench.sandbox.Prepared;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class QuorumSandboxTest {

    @Test
    void opensHealthyAndInjectsTheFailuresWhenTheClockRuns() {
        WhatIfValues values = WhatIfValues.parse("nodes=2&nodes-b=2&witness-location=room-a&fail=HV04&fail=room-a");
        QuorumCase cluster = QuorumOptions.readCluster(values);
        WhatIfSandbox sandbox = QuorumSandbox.of(cluster, QuorumOptions.readFailures(values, cluster))
                .build()
                .orElseThrow();
        var prepared = new Prepared(
                sandbox.title(),
                sandbox.blueprint(),
                sandbox.commands().stream()
                        .map(command -> new Prepared.Line(command.at(), command.text()))
                        .toList(),
                sandbox.start());
        try (TestBench bench = TestBench.inMemory()) {
            AttemptId id = new Sandboxes(bench.attempts, bench.around, TestGates.timedBy(bench.around.wall()::nanos))
                    .open(bench.person("Ann"), prepared);
            var _ = bench.attempt(id).subscribe(true, _ -> {}); // the clock runs only while a page is open
            assertThat(members(bench, id)).containsExactly("HV01", "HV02", "HV03", "HV04");

            var _ = bench.attempt(id).change(Pace::started);
            bench.pass(Duration.ofSeconds(40));
            assertThat(members(bench, id)).containsExactly("HV01", "HV02", "HV03");

            bench.pass(Duration.ofMinutes(6));
            assertThat(members(bench, id)).isEmpty();
        }
    }

    private static List<String> members(TestBench bench, AttemptId id) {
        List<BenchView> seen = new ArrayList<>();
        bench.attempt(id).subscribe(true, seen::add).close();
        FabricState state = seen.getLast().state();
        return state.members(state.clusters().getFirst()).stream()
                .map(HostId::name)
                .toList();
    }
}
