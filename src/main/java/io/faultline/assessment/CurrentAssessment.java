package io.faultline.assessment;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.facts.CpuCapacity;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.advisor.facts.MemoryCapacity;
import io.faultline.assessment.check.CheckContext;
import io.faultline.assessment.figures.DesignFigures;
import io.faultline.design.InfrastructureDesign;
import io.faultline.result.DesignResult;
import java.util.ArrayList;
import java.util.List;

/// Judges the current state of an inventory with the rules that judge proposals, and applies no remedy.
public final class CurrentAssessment {

    private CurrentAssessment() {}

    /// Returns the verdicts on a design as it is. None of them is Met if.
    public static DesignResult of(Advisor advisor, InfrastructureDesign current) {
        return new Assessor(advisor).assessCurrent(current);
    }

    /// Returns the facts that the design rules read about a design as it is.
    public static List<DesignFact> facts(InfrastructureDesign design, ProductLimits limits) {
        return DesignFigures.of(new CheckContext(design, limits)).facts();
    }

    /// Returns the assessed facts with memory and processors for N+1, whichever failures the requirements ask for.
    public static List<DesignFact> factsWithOneHostDown(DesignResult assessed, ProductLimits limits) {
        var context = new CheckContext(assessed.design(), limits);
        List<DesignFact> facts = new ArrayList<>(assessed.facts());
        facts.removeIf(fact -> fact instanceof MemoryCapacity || fact instanceof CpuCapacity);
        facts.add(DesignFigures.memoryWithOneHostDown(context));
        facts.add(DesignFigures.cpuWithOneHostDown(context));
        return facts;
    }
}
