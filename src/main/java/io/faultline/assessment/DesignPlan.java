package io.faultline.assessment;

import io.faultline.advisor.Need;
import io.faultline.assessment.check.RequirementResult;
import io.faultline.design.InfrastructureDesign;
import io.faultline.result.verdict.Change;
import io.faultline.result.verdict.VerdictState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// A design with the changes that it requires.
///
/// @param needsByTopic the needs for which each change was made
/// @param rejected     the results of needs that the architecture could not cover, and that it therefore leaves out
record DesignPlan(
        DesignEvaluation evaluation,
        List<Change> changes,
        Map<String, Set<Need>> needsByTopic,
        List<RequirementResult> rejected) {

    InfrastructureDesign design() {
        return evaluation.design();
    }

    long unmetCount() {
        long required = design().groups().stream()
                .mapToLong(group -> group.demands().size())
                .sum();
        return required - evaluation.results().size() + evaluation.count(VerdictState.NOT_MET);
    }

    DesignPlan withRejected(List<RequirementResult> more) {
        return new DesignPlan(
                evaluation,
                changes,
                needsByTopic,
                Stream.concat(more.stream(), rejected.stream()).toList());
    }
}
