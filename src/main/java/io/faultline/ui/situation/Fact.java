package io.faultline.ui.situation;

import io.faultline.advisor.Answer;
import io.faultline.advisor.Demand;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.units.Units;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// One thing of a scenario in words.
///
/// @param value of what nobody has said, the question
/// @param known false for what nobody has said
record Fact(String name, String value, boolean known) {

    /// The fields that decide between technologies. The others are listed only when they have a value.
    private static final Set<ScenarioField<?>> LISTED_WHEN_UNKNOWN = Set.of(
            ScenarioField.HOSTS,
            ScenarioField.WINDOWS,
            ScenarioField.DATACENTER_EDITION,
            ScenarioField.PROCESSORS,
            ScenarioField.COMPATIBILITY_MODE,
            ScenarioField.SPARE_MEMORY_FOR_ONE_HOST,
            ScenarioField.SHARED_STORAGE,
            ScenarioField.LOCAL_DRIVES,
            ScenarioField.STORAGE_NETWORK,
            ScenarioField.SECOND_VOLUME,
            ScenarioField.WITNESS,
            ScenarioField.SECOND_SITE,
            ScenarioField.AZURE,
            ScenarioField.BETWEEN_SITES,
            ScenarioField.WRITES,
            ScenarioField.GUEST_BOOT,
            ScenarioField.DECISION);

    /// What must be survived or done, and with which figures.
    static List<Fact> asked(Scenario scenario) {
        List<Fact> facts = new ArrayList<>();
        for (Need need : scenario.wanted()) {
            Demand demand = scenario.demand(need);
            facts.add(new Fact("Requirement", ScenarioTerms.title(need), true));
            if (need == Need.UNPLANNED_HOST_FAILURE || need == Need.SITE_DISASTER) {
                facts.add(target("Maximum data loss (RPO)", demand.rpo()));
                facts.add(target("Maximum downtime (RTO)", demand.rto()));
            }
        }
        List<String> policy = scenario.policy().describe();
        if (!policy.isEmpty()) {
            facts.add(new Fact("Policy", String.join("; ", policy), true));
        }
        return facts;
    }

    private static Fact target(String name, Answer<Duration> target) {
        return new Fact(name, target.optional().map(Units::duration).orElse("not specified"), true);
    }

    /// Returns the values that are given and the main ones that are not, in the order of the scenario fields.
    static List<Fact> held(Holdings have) {
        return ScenarioField.all().stream()
                .filter(field -> have.has(field) || LISTED_WHEN_UNKNOWN.contains(field))
                .map(field -> new Fact(field.label(), have.display(field).orElse(field.label()), have.has(field)))
                .toList();
    }
}
