package io.faultline.environment.overview;

import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.Told;
import io.faultline.advisor.facts.CpuCapacity;
import io.faultline.advisor.facts.MemoryCapacity;
import io.faultline.assessment.figures.DesignFigures;
import java.util.Optional;
import java.util.stream.Stream;

/// Reports capacity that suffices, but leaves less free than the policy requires.
record HeadroomFindings(EnvironmentFacts facts) {

    Stream<EnvironmentFinding> findings() {
        return Stream.concat(memory().stream(), processors().stream());
    }

    Optional<EnvironmentFinding> memory() {
        MemoryCapacity memory = facts.failover() == Told.NO ? facts.memoryAllUp : facts.memoryOneDown;
        return facts.isEnabled("DME-007") && facts.isMemoryKnown() && facts.shortage(memory) == 0
                ? compare("Memory", memory.freePercent())
                : Optional.empty();
    }

    private Optional<EnvironmentFinding> processors() {
        CpuCapacity cpu = facts.failover() == Told.NO
                ? DesignFigures.cpuWithAllHostsUp(facts.context)
                : DesignFigures.cpuWithOneHostDown(facts.context);
        return facts.isEnabled("DCU-002")
                        && cpu.loadPercent() > 0
                        && cpu.loadPercent() <= facts.context.limit(ProductLimit.CPU_LOAD_PERCENT)
                ? compare("CPU", cpu.freePercent())
                : Optional.empty();
    }

    private Optional<EnvironmentFinding> compare(String resource, double freePercent) {
        return facts.context
                .policy()
                .headroomPercent()
                .filter(required -> freePercent < required)
                .map(required -> EnvironmentFinding.Severity.PROBLEM.finding(
                        resource + " headroom is below policy",
                        (int) freePercent + "% is free" + (facts.failover() == Told.NO ? "" : " with one host down")
                                + "; the policy requires " + required + "%."));
    }
}
