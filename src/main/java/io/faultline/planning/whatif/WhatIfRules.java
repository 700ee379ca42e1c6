package io.faultline.planning.whatif;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.advisor.facts.RuleResult;
import io.faultline.advisor.writes.WriteSeries;
import io.faultline.planning.assessment.check.RemediableCheck;
import io.faultline.planning.result.verdict.Check;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The design rules under one policy.
///
/// @param context supplies the policy, the exceptions, the assessment date and whether Azure is ruled out
/// @param samples the measured writes that the design behind the page replicates
public record WhatIfRules(Advisor advisor, Scenario context, Optional<WriteSeries> samples) {

    public WhatIfRules(Advisor advisor, Scenario context) {
        this(advisor, context, Optional.empty());
    }

    /// Returns the rules with the default policy and without exceptions.
    public static WhatIfRules of(Advisor advisor) {
        return new WhatIfRules(advisor, new Scenario("", Map.of(), Holdings.UNKNOWN, List.of()));
    }

    /// Returns the rules with exactly these disabled.
    public WhatIfRules withOff(List<String> ids) {
        return new WhatIfRules(advisor, context.withOff(ids), samples);
    }

    public WhatIfRules withSamples(Optional<WriteSeries> measured) {
        return new WhatIfRules(advisor, context, measured);
    }

    public ProductLimits limits() {
        return advisor.library().limits();
    }

    /// Runs the design rules, and returns their results in the order of their IDs.
    public List<RuleResult> judge(List<DesignFact> facts) {
        return advisor.check(facts, context.off()).stream()
                .sorted(Comparator.comparing(RuleResult::rule))
                .toList();
    }

    /// Formats a result for the trace.
    public Check toCheck(RuleResult result) {
        return new RemediableCheck(result, figure -> advisor.reads(result.rule(), figure), List::of).check();
    }
}
