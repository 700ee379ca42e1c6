package io.faultline.planning.assessment.check;

import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.RuleCard;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.advisor.facts.RuleResult;
import java.util.List;

/// Judges figures with the design rules of one library.
public interface DesignRuleRunner {

    ProductLimits limits();

    /// Returns what the rules report, in the order of their IDs, also where no requirement depends on it.
    List<RuleResult> check(List<DesignFact> facts, List<String> disabledRules);

    /// Returns the custom design rules that enforce a standard of the organization.
    List<RuleCard> customPolicyRules();
}
