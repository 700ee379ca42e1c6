package io.faultline.ui.course.marking;

import io.faultline.advisor.Demand;
import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Sizes;
import io.faultline.advisor.Times;
import io.faultline.advisor.Told;
import io.faultline.advisor.Workload;
import io.faultline.advisor.format.ScenarioText;
import io.faultline.units.Units;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Compares the scenario that was assigned with the one that a learner decided on.
final class ChangedFacts {

    private static final String NOT_STATED = "not stated";

    record Change(String fact, String assigned, String submitted) {}

    private ChangedFacts() {}

    static List<Change> between(Scenario assigned, Scenario submitted) {
        Map<String, String> before = facts(assigned);
        Map<String, String> after = facts(submitted);
        return Stream.concat(before.keySet().stream(), after.keySet().stream())
                .distinct()
                .map(fact ->
                        new Change(fact, before.getOrDefault(fact, NOT_STATED), after.getOrDefault(fact, NOT_STATED)))
                .filter(change -> !change.assigned().equals(change.submitted()))
                .toList();
    }

    private static Map<String, String> facts(Scenario scenario) {
        Map<String, String> facts = new LinkedHashMap<>();
        addDemands(facts, "", scenario.demands());
        for (ScenarioField<?> field : ScenarioField.all()) {
            scenario.have()
                    .display(field)
                    .filter(_ -> scenario.have().isRelevant(field))
                    .ifPresent(value -> facts.put(field.label(), value));
        }
        scenario.workloads().forEach(workload -> addWorkload(facts, workload));
        facts.put("Disabled rules", scenario.off().isEmpty() ? "none" : String.join(", ", scenario.off()));
        List<String> policy = scenario.policy().describe();
        facts.put("Policy", policy.isEmpty() ? "none" : String.join(", ", policy));
        scenario.assessmentDate().ifPresent(date -> facts.put("Assessment date", date.toString()));
        return facts;
    }

    private static void addWorkload(Map<String, String> facts, Workload workload) {
        String prefix = workload.name() + ": ";
        facts.put(prefix + "Workload type", ScenarioText.camel(workload.kind()));
        addDemands(facts, prefix, workload.demands());
        workload.vms().optional().ifPresent(count -> facts.put(prefix + "Number of VMs", count.toString()));
        workload.memory().optional().ifPresent(bytes -> facts.put(prefix + "Memory", Sizes.words(bytes)));
        workload.writes().optional().ifPresent(rate -> facts.put(prefix + "Peak write rate", Units.byteRate(rate)));
        if (workload.applicationReplication() != Told.UNKNOWN) {
            facts.put(
                    prefix + "Application-level replication",
                    workload.applicationReplication().words());
        }
    }

    private static void addDemands(Map<String, String> facts, String prefix, Map<Need, Demand> demands) {
        for (Demand demand : demands.values()) {
            if (demand.wanted() != Told.UNKNOWN) {
                facts.put(
                        prefix + demand.need().displayName(),
                        (demand.wanted() == Told.YES ? "required" : "not required")
                                + demand.rpo()
                                        .optional()
                                        .map(time -> ", RPO " + Times.words(time))
                                        .orElse("")
                                + demand.rto()
                                        .optional()
                                        .map(time -> ", RTO " + Times.words(time))
                                        .orElse(""));
            }
        }
    }
}
