package io.faultline.planning.search;

import io.faultline.advisor.Advice;
import io.faultline.advisor.Cost;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.TargetHardware;
import io.faultline.advisor.facts.CapacityCase;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.advisor.facts.MemoryCapacity;
import io.faultline.planning.assessment.check.ReplicationLink;
import io.faultline.planning.assessment.purchase.PurchaseList;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.design.DesignValues;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.ReplicaTarget;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.result.ArchitectureChoice;
import io.faultline.planning.result.DesignAim;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.bill.Bill;
import io.faultline.planning.result.bill.PurchaseNote;
import io.faultline.planning.result.compliance.PolicyCompliance;
import io.faultline.planning.result.hardware.DesignSizing;
import io.faultline.planning.result.hardware.PoolBreakdown;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.DesignFinding;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.TopicVerdict;
import io.faultline.planning.result.verdict.VerdictAdvice;
import io.faultline.planning.search.sizing.AssumedHeadroom;
import io.faultline.planning.search.sizing.CapacitySums;
import io.faultline.planning.search.sizing.HostConfigurationBuilder;
import io.faultline.planning.search.sizing.StorageChainBuilder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Completes the verdicts on a design with everything else that its result holds.
public final class DesignResults {

    private DesignResults() {}

    /// Returns the result. The parameters are described in [DesignResult].
    public static DesignResult of(
            List<DesignAim> aims,
            InfrastructureDesign design,
            List<Change> changes,
            List<RequirementVerdict> requirements,
            TopicVerdict cpuCompatibility,
            TopicVerdict quorum,
            List<DesignFinding> findings,
            List<DesignFact> facts,
            List<PurchaseNote> savings,
            Cost cost,
            Advice advice,
            Optional<ArchitectureChoice> choice,
            PolicyCompliance compliance,
            ProductLimits limits) {
        Bill bill = PurchaseList.bill(design, changes, facts, savings);
        return new DesignResult(
                DesignResult.label(design, choice, bill),
                aims,
                design,
                changes,
                requirements,
                cpuCompatibility,
                design.scenario().target().is(TargetHardware.Strategy.REPLACE) ? quorum.forNewCluster() : quorum,
                findings,
                facts,
                cost,
                VerdictAdvice.about(advice, requirements),
                choice,
                choice.flatMap(_ -> HostConfigurationBuilder.of(design, changes, facts)),
                bill,
                sizing(design, bill, facts, limits),
                AssumedHeadroom.percentOf(design),
                DesignConditions.of(
                        design,
                        changes,
                        requirements,
                        bill,
                        quorum,
                        Check.select(
                                Stream.concat(
                                        requirements.stream().flatMap(verdict -> verdict.limits().stream()),
                                        cpuCompatibility.trace().stream().filter(Check::isLimit)),
                                CheckOutcome.PASSED)),
                compliance,
                List.of(),
                List.of());
    }

    private static DesignSizing sizing(
            InfrastructureDesign design, Bill bill, List<DesignFact> facts, ProductLimits limits) {
        DesignValues values = design.values();
        Optional<DesignSizing.Memory> memory = facts.stream()
                .filter(MemoryCapacity.class::isInstance)
                .map(MemoryCapacity.class::cast)
                .filter(fact -> fact.situation() == CapacityCase.SPARE_HOSTS_DOWN && fact.vmsSized())
                .filter(_ -> values.isStated(ScenarioField.HOSTS) && values.isStated(ScenarioField.HOST_MEMORY))
                .reduce((_, last) -> last)
                .map(fact -> new DesignSizing.Memory(
                        design.hostIndexes(DesignHost::runsProduction).size(),
                        fact.availableBytes(),
                        fact.requiredBytes(),
                        fact.unplacedVms() == 0 && fact.freePercent() >= 0));
        Optional<DesignSizing.Link> link = Stream.of(ReplicaTarget.SECONDARY_SITE, ReplicaTarget.AZURE_REGION)
                .filter(target -> target == ReplicaTarget.AZURE_REGION
                        || design.groups().stream().anyMatch(VmGroup::usesSecondSite))
                .flatMap(target -> ReplicationLink.to(target, design, limits).stream())
                .filter(used -> used.writes().amount() > 0)
                .findFirst()
                .map(used -> new DesignSizing.Link(
                        used.required(), used.stated() ? used.bitsPerSecond() : 0, used.carries()));
        return new DesignSizing(
                memory,
                design.storage()
                        .pool()
                        .filter(_ -> values.isStated(ScenarioField.CAPACITY_DRIVES)
                                && values.isStated(ScenarioField.CAPACITY_DRIVE_SIZE)),
                PoolBreakdown.of(design),
                link,
                design.quorum().filter(_ -> values.isStated(ScenarioField.HOSTS)),
                new CapacitySums(design).memory(memory),
                StorageChainBuilder.of(design, bill));
    }
}
