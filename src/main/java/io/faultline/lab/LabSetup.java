package io.faultline.lab;

import io.faultline.blueprint.ScriptLine;
import io.faultline.source.YamlNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A script that runs before the learner starts. Its events are in the logs, but are not graded.
///
/// @param seed the seed of the simulation in every attempt; empty for the attempt's own
public record LabSetup(List<ScriptLine> script, Optional<Long> seed) {

    public static final LabSetup NONE = new LabSetup(List.of(), Optional.empty());

    /// The script runs again whenever an attempt is loaded, so its work is limited.
    public static final int MAX_EVENTS = 20_000;

    public static final Duration MAX_DURATION = Duration.ofDays(30);

    public LabSetup {
        script = List.copyOf(script);
    }

    /// Reads the `setup` key of a lab.
    public static LabSetup read(YamlNode node) {
        node.onlyKeys("script", "seed");
        return new LabSetup(
                node.required("script").list().stream().map(ScriptLine::of).toList(),
                node.optional("seed").map(YamlNode::number));
    }
}
