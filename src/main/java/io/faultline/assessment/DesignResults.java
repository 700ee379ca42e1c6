package io.faultline.assessment;

import io.faultline.advisor.Advice;
import io.faultline.advisor.Cost;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.assessment.purchase.PurchaseList;
import io.faultline.assessment.sizing.AssumedHeadroom;
import io.faultline.assessment.sizing.HostConfigurationBuilder;
import io.faultline.design.InfrastructureDesign;
import io.faultline.result.ArchitectureChoice;
import io.faultline.result.DesignAim;
import io.faultline.result.DesignResult;
import io.faultline.result.bill.Bill;
import io.faultline.result.verdict.Change;
import io.faultline.result.verdict.Check;
import io.faultline.result.verdict.DesignFinding;
import io.faultline.result.verdict.RequirementVerdict;
import io.faultline.result.verdict.TopicVerdict;
import io.faultline.result.verdict.VerdictAdvice;
import java.util.List;
import java.util.Optional;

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
            Cost cost,
            Advice advice,
            Optional<ArchitectureChoice> choice) {
        Bill bill = PurchaseList.bill(design, changes, facts);
        return new DesignResult(
                DesignResult.label(design, choice),
                aims,
                design,
                changes,
                requirements,
                cpuCompatibility,
                quorum,
                findings,
                facts,
                cost,
                VerdictAdvice.about(advice, requirements),
                choice,
                choice.flatMap(_ -> HostConfigurationBuilder.of(design, changes, facts)),
                bill,
                AssumedHeadroom.percentOf(design),
                DesignConditions.of(
                        design,
                        changes,
                        bill,
                        Check.select(
                                requirements.stream().flatMap(verdict -> verdict.limits().stream()),
                                CheckOutcome.PASSED)),
                List.of());
    }
}
