package io.faultline.planning.assessment.check;

import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.PrerequisiteFact.SuspectedWorkload;
import io.faultline.advisor.facts.PrerequisiteFact.UnsupportedVms;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.verdict.VmCoverage;
import io.faultline.planning.result.verdict.VmCoverage.UnprotectedVms;
import io.faultline.planning.result.verdict.VmCoverage.WorkloadQuestion;
import java.util.ArrayList;
import java.util.List;

/// Finds all the VMs behind the warnings that rules give about unsupported VMs and suggestive names.
public final class CoverageBuilder {
    private final List<GroupVms> groups;

    public CoverageBuilder(InfrastructureDesign design) {
        groups = GroupVms.of(design);
    }

    public VmCoverage build(RequirementResult result) {
        GroupVms group = groups.get(result.requirement().group().index());
        String workload = result.requirement().group().name();
        List<UnprotectedVms> unprotected = new ArrayList<>();
        List<WorkloadQuestion> questions = new ArrayList<>();
        for (RemediableCheck check : result.designChecks()) {
            if (check.is(CheckOutcome.WARNING)) {
                check.matched(UnsupportedVms.class)
                        .ifPresent(vms -> unprotected.add(new UnprotectedVms(
                                workload,
                                vms.limitation(),
                                List.copyOf(
                                        group.unsupported(vms.technology()).getOrDefault(vms.limitation(), List.of())),
                                check.check())));
                check.matched(SuspectedWorkload.class)
                        .ifPresent(guess -> questions.add(new WorkloadQuestion(
                                workload,
                                guess.suspectedKind(),
                                List.copyOf(group.suspected().getOrDefault(guess.suspectedKind(), List.of())),
                                check.check())));
            }
        }
        return new VmCoverage(result.requirement().group().vmCount(), List.copyOf(unprotected), List.copyOf(questions));
    }
}
