package io.faultline.planning.runbook.rehearse;

import io.faultline.blueprint.Blueprint;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.command.OperatorCommand;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.Snapshot;
import io.faultline.planning.runbook.rehearse.ProcedureRecording.RecordedScript;
import io.faultline.planning.runbook.rehearse.ProcedureRecording.ScriptId;
import io.faultline.planning.simulation.Services;
import io.faultline.rehearsal.Witness;
import io.faultline.simulation.FabricSimulation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Replays the automated run of a procedure, to find its first and last state and the effects of its scripts.
final class ReferenceReplay {

    private final ProcedureRecording recording;
    private final Map<ScriptId, List<ExpectedEffect>> effects = new LinkedHashMap<>();
    private final Map<List<String>, ExpectedEffect> settings = new LinkedHashMap<>();
    private final Set<ScriptId> changing = new HashSet<>();
    private CommandReplay replay;
    private Snapshot<FabricState> start;
    private FabricState scriptStart;
    private CommandEffects commands;
    private OutageTracker outages;
    private Services services;

    /// The index of the script that is being replayed; -1 before the procedure.
    private int position = -1;

    ReferenceReplay(Blueprint blueprint, ProcedureRecording recording) {
        this.recording = recording;
        start = FabricSimulation.start(blueprint.state(), blueprint.seed()).snapshot();
        replay = new CommandReplay(start, Witness.NOBODY);
        scriptStart = start.state();
        commands = new CommandEffects(scriptStart);
        outages = new OutageTracker(scriptStart);
        services = RecoveryFigures.watch(scriptStart);
    }

    /// Replays one instant or command, and returns whether there is more to do.
    boolean advance() {
        if (position == recording.scripts().size()) {
            return false;
        }
        if (!(position < 0
                ? advanceToStart()
                : advanceScript(recording.scripts().get(position)))) {
            position++;
            scriptStart = replay.state();
            replay = new CommandReplay(replay.snapshot(), services);
        }
        return true;
    }

    private boolean advanceToStart() {
        boolean more = replay.advance(recording.before(), recording.start(), _ -> {});
        if (!more) {
            start = replay.snapshot();
            commands = new CommandEffects(start.state());
            outages = new OutageTracker(start.state());
            services = RecoveryFigures.watch(start.state());
        }
        return more;
    }

    private boolean advanceScript(RecordedScript script) {
        List<ExpectedEffect> own = effects.computeIfAbsent(script.id(), _ -> new ArrayList<>());
        boolean more = replay.advance(script.commands(), script.end(), done -> {
            outages.accept(done);
            Command command = done.command();
            if (command != null && VmEffects.covers(command)) {
                changing.add(script.id());
            }
            commands.derive(done).ifPresent(effect -> {
                own.add(effect);
                if (done.command() instanceof OperatorCommand.SetClusterProperty) {
                    settings.put(effect.key(), effect);
                }
            });
        });
        if (!more) {
            new VmEffects(start.state())
                    .phases(replay.state())
                    .filter(phase -> !phase.holdsIn(scriptStart))
                    .forEach(own::add);
        }
        return more;
    }

    Snapshot<FabricState> start() {
        return start;
    }

    OutageTracker outages() {
        return outages;
    }

    List<RecoveryFigures.VmOutcome> outcomes() {
        return RecoveryFigures.VmOutcome.of(services, replay.state());
    }

    /// Returns whether a step only checks, waits or prepares, so that no state shows whether it has run.
    boolean isCheck(ScriptId script) {
        return !script.event()
                && !changing.contains(script)
                && effects.getOrDefault(script, List.of()).isEmpty();
    }

    Snapshot<FabricState> end() {
        return replay.snapshot();
    }

    Map<ScriptId, List<ExpectedEffect>> effects() {
        return effects;
    }

    /// Returns what must still be true at the end of a rehearsal.
    Stream<ExpectedEffect> finalEffects() {
        var vms = new VmEffects(start.state());
        return Stream.concat(
                settings.values().stream(), Stream.concat(vms.phases(replay.state()), vms.readiness(replay.state())));
    }
}
