package io.faultline.planning.whatif.recovery;

import io.faultline.advisor.ActualEnvironment;
import io.faultline.advisor.Answer;
import io.faultline.advisor.Demand;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.advisor.facts.DowntimeEstimate;
import io.faultline.advisor.facts.RuleResult;
import io.faultline.advisor.writes.GroupSamples;
import io.faultline.planning.assessment.check.CheckContext;
import io.faultline.planning.assessment.check.ReplicationLink;
import io.faultline.planning.assessment.figures.DesignFigures;
import io.faultline.planning.design.Architecture;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.ReplicaTarget;
import io.faultline.planning.design.replication.ReplicationLoad;
import io.faultline.planning.result.verdict.RecoveryEstimate;
import io.faultline.planning.whatif.WhatIfRules;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// One failure of the smallest design that has the entered values, with its figures and what the rules report.
///
/// Building a design, without searching for one, gives a what-if exactly the calculation and facts of an assessment.
record JudgedFailure(CheckContext context, DesignFigures figures, List<RuleResult> results) {

    /// Fails one of two nodes, so that the other starts all its VMs.
    static JudgedFailure ofHost(RecoveryCase entered, WhatIfRules rules) {
        Holdings have = entered.stated()
                .with(ScenarioField.HOSTS, 2)
                .with(ScenarioField.VM_COUNT, 2 * entered.hostVms().orElse(1));
        var demand = new Demand(Need.UNPLANNED_HOST_FAILURE, Told.YES, Answer.unknown(), answer(entered.hostRto()));
        return judge(have, demand, Technology.FAILOVER_CLUSTERING, ActualEnvironment.NONE, rules);
    }

    /// Fails one host that replicates to one host at a second site. Their adapters are never the bottleneck.
    static JudgedFailure ofSite(RecoveryCase entered, WhatIfRules rules) {
        Holdings have = entered.stated()
                .with(ScenarioField.AVERAGE_WRITES, answer(entered.averageBytesPerSecond()))
                .with(ScenarioField.HOSTS, 1)
                .with(ScenarioField.SECOND_SITE, true)
                .with(ScenarioField.SECOND_SITE_HOSTS, 1)
                .with(ScenarioField.STORAGE_NETWORK, 1L << 48)
                .with(ScenarioField.VM_COUNT, entered.siteVms().orElse(1));
        var demand = new Demand(Need.SITE_DISASTER, Told.YES, answer(entered.rpo()), answer(entered.siteRto()));
        ActualEnvironment measured = entered.samples()
                .map(series -> ActualEnvironment.ofSamples(new GroupSamples(Map.of(0, series))))
                .orElse(ActualEnvironment.NONE);
        return judge(have, demand, Technology.HYPER_V_REPLICA, measured, rules);
    }

    private static JudgedFailure judge(
            Holdings have, Demand demand, Technology technology, ActualEnvironment actual, WhatIfRules rules) {
        Scenario scenario = new Scenario("", Map.of(demand.need(), demand), have, List.of())
                .withPolicy(rules.context().policy())
                .withActual(actual);
        var architecture = new Architecture(Map.of(demand.need(), technology), false);
        var context = new CheckContext(
                InfrastructureDesign.build(have, scenario, architecture, rules.limits()), rules.limits());
        DesignFigures figures = DesignFigures.ofRecovery(context);
        return new JudgedFailure(context, figures, rules.judge(figures.facts()));
    }

    static <T> Answer<T> answer(Optional<T> value) {
        return value.map(Answer::of).orElseGet(Answer::unknown);
    }

    RecoveryEstimate estimate() {
        return figures.estimator().estimate(context.requirements.getFirst());
    }

    Duration frequency() {
        return context.values.get(ScenarioField.REPLICATION_FREQUENCY);
    }

    ReplicationLink link() {
        return figures.estimator().link(context.requirements.getFirst());
    }

    Optional<ReplicationLoad> load() {
        return context.design.replication().load(ReplicaTarget.SECONDARY_SITE);
    }

    <T extends DesignFact> T fact(Class<T> type) {
        return figures.facts().stream()
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElseThrow();
    }

    /// Returns the results of the rules that matched a fact.
    List<RuleResult> about(Class<? extends DesignFact> type) {
        return results.stream()
                .filter(result -> result.matched(type).isPresent())
                .toList();
    }

    RecoveryVerdict downtimeVerdict() {
        return RecoveryVerdict.of(
                about(DowntimeEstimate.class), fact(DowntimeEstimate.class).hasTarget());
    }
}
