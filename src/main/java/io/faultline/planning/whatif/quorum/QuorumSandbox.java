package io.faultline.planning.whatif.quorum;

import io.faultline.kernel.SimTime;
import io.faultline.planning.whatif.WhatIfSandbox;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A case and its failures as the simulator runs them. The sandbox opens healthy, and a scheduled task injects the
/// failures once its clock runs.
///
/// @param faults one command for each step, in order; empty where nothing new fails
/// @param splitsRoom whether the link fails between the nodes of one room
public record QuorumSandbox(QuorumCase cluster, List<String> faults, boolean splitsRoom) {

    /// A scheduled task has at most 100 lines, and each step needs a wait.
    private static final int MOST_STEPS = 50;

    private static final String TASK = "Failures";
    private static final Duration FIRST_FAILURE = Duration.ofSeconds(10);

    /// Long enough to detect a failure, recalculate the votes, wait out the resiliency period and restart the VMs.
    private static final Duration STEP_INTERVAL = Duration.ofMinutes(6);

    /// The task scheduler's pause before each wait.
    private static final Duration TASK_DELAY = Duration.ofSeconds(1);

    public static QuorumSandbox of(QuorumCase cluster, List<FailureStep> steps) {
        return new QuorumSandbox(
                cluster,
                FaultCommands.of(cluster, steps),
                !cluster.hasTwoRooms() && FailureStep.includes(steps, FailureStep.Part.LINK));
    }

    public static QuorumSandbox of(QuorumAnswer answer) {
        return of(answer.cluster(), answer.result().steps());
    }

    /// Returns why these failures are only calculated; empty if the simulator runs them.
    public Optional<String> whyNotSimulated() {
        if (splitsRoom) {
            return Optional.of("Calculated, not simulated: the simulator fails only a link between two rooms.");
        }
        return Optional.of("Calculated, not simulated: the simulator runs at most " + MOST_STEPS
                        + " failures one after the other.")
                .filter(_ -> faults.size() > MOST_STEPS);
    }

    /// Returns the blueprint and commands; empty for the reason of [#whyNotSimulated()].
    public Optional<WhatIfSandbox> build() {
        if (whyNotSimulated().isPresent()) {
            return Optional.empty();
        }
        String title = "Quorum with " + cluster.nodesA() + (cluster.hasTwoRooms() ? " + " + cluster.nodesB() : "")
                + (cluster.nodes() == 1 ? " node" : " nodes");
        return Optional.of(
                new WhatIfSandbox(title, QuorumBlueprint.write(title, cluster), commands(), SimTime.ZERO, note()));
    }

    /// Returns the moment at which so many steps have had their effect, just before the next one.
    static SimTime timeAfter(int steps) {
        return SimTime.ZERO.plus(
                FIRST_FAILURE.plus(STEP_INTERVAL.multipliedBy(steps)).minus(TASK_DELAY));
    }

    private List<WhatIfSandbox.Command> commands() {
        List<String> lines = new ArrayList<>();
        Duration wait = FIRST_FAILURE;
        for (String fault : faults) {
            if (!fault.isEmpty()) {
                lines.add("Start-Sleep " + wait.minus(TASK_DELAY).toSeconds());
                lines.add(fault);
                wait = Duration.ZERO;
            }
            wait = wait.plus(STEP_INTERVAL);
        }
        if (lines.isEmpty()) {
            return List.of();
        }
        String script = lines.stream().collect(Collectors.joining("\",\"", "\"", "\""));
        return Stream.of(
                        "Register-ScheduledTask -TaskName " + TASK + " -Script " + script,
                        "Start-ScheduledTask -TaskName " + TASK)
                .map(text -> new WhatIfSandbox.Command(SimTime.ZERO, text))
                .toList();
    }

    private String note() {
        List<String> sentences = new ArrayList<>();
        if (!faults.isEmpty()) {
            sentences.add("Start the clock: the first failure comes after " + FIRST_FAILURE.toSeconds() + " seconds"
                    + (faults.size() > 1 ? ", and each later one after " + STEP_INTERVAL.toMinutes() + " minutes" : "")
                    + ".");
        }
        sentences.add("The sandbox shows the votes after dynamic quorum has recalculated them.");
        StandIn.of(cluster).forEach(standIn -> sentences.add(standIn.sentence()));
        if (cluster.hasTwoRooms() && !cluster.isPooled() && cluster.storage() != QuorumCase.Storage.SAN_BOTH) {
            sentences.add("The simulated SAN has no location: when you fail its room yourself, add -Volume "
                    + QuorumBlueprint.VOLUME + ".");
        }
        if (cluster.witnessLocation() == QuorumCase.WitnessLocation.CLUSTER) {
            sentences.add("The simulated witness has no host: when you fail " + QuorumCase.nodeName(0)
                    + " yourself, add -Witness " + QuorumBlueprint.CLUSTER + ".");
        }
        return String.join(" ", sentences);
    }
}
