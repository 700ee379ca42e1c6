package io.faultline.advisor.format;

import io.faultline.advisor.Demand;
import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Told;
import io.faultline.advisor.Workload;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The text of a scenario in a link or in the database.
///
/// Earlier releases stored the cleared checkbox of a group as `no`, which now exempts the group from a requirement.
/// So that such a group keeps its protection, its `no` counts only in a text that starts with a version line.
@NullMarked
public final class StoredScenario {

    private static final String VERSION = "# stored: 2\n";

    private StoredScenario() {}

    public static String write(Scenario scenario) {
        boolean exempts = scenario.workloads().stream()
                .flatMap(group -> group.demands().values().stream())
                .anyMatch(demand -> demand.wanted() == Told.NO);
        return (exempts ? VERSION : "") + ScenarioText.of(scenario);
    }

    /// Reads a text of this or an earlier release.
    public static Scenario read(String source, String text) {
        Scenario scenario = ScenarioReader.read(source, text);
        return text.startsWith(VERSION)
                ? scenario
                : scenario.withWorkloads(scenario.workloads().stream()
                        .map(StoredScenario::withoutExemptions)
                        .toList());
    }

    private static Workload withoutExemptions(Workload group) {
        Map<Need, Demand> demands = new EnumMap<>(group.demands());
        demands.values().removeIf(demand -> demand.wanted() == Told.NO);
        return new Workload(
                group.name(),
                group.kind(),
                demands,
                group.writes(),
                group.memory(),
                group.vms(),
                group.applicationReplication(),
                group.match());
    }
}
