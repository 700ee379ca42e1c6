package io.faultline.advisor.drools;

import io.faultline.advisor.Scenario;
import java.util.List;
import java.util.Set;
import org.kie.api.KieBase;
import org.kie.api.runtime.StatelessKieSession;

/// What Drools alone needs: the same rules, a new session, and facts that are there already. A yardstick for a review.
public final class BareReview {
    private final KieBase base;
    private final List<Fact> facts;

    public BareReview(RuleBase rules, Scenario scenario) {
        this.base = rules.kie();
        this.facts = rules.facts(scenario);
    }

    /// @return how many conclusions the rules came to
    public int evaluate() {
        Report report = new Report(Set.of(), id -> id);
        StatelessKieSession session = base.newStatelessKieSession();
        session.setGlobal("advice", report);
        session.addEventListener(report);
        session.execute(facts);
        return report.conclusions().size();
    }
}
