package io.faultline.assessment.purchase;

import io.faultline.advisor.Processor;
import io.faultline.advisor.ProcessorName;
import io.faultline.advisor.ScenarioField;
import io.faultline.design.InfrastructureDesign;
import io.faultline.fabric.CpuVendor;
import io.faultline.processor.CpuCompatibility;
import io.faultline.result.verdict.Change;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Finds a current processor for hosts that would otherwise be bought like old ones.
public final class CurrentProcessors {

    /// A planning assumption, not a vendor's statement.
    private static final Set<String> DISCONTINUED = Set.of(
            "Nehalem",
            "Westmere",
            "Sandy Bridge",
            "Ivy Bridge",
            "Haswell",
            "Broadwell",
            "Skylake",
            "Cascade Lake",
            "Naples");

    private CurrentProcessors() {}

    static boolean isDiscontinued(ProcessorName name) {
        return DISCONTINUED.contains(name.processor().generation());
    }

    static ProcessorName successorOf(ProcessorName old) {
        CpuVendor vendor = old.processor().maker();
        return ProcessorName.of(
                new Processor(vendor, CpuCompatibility.generations(vendor).getLast()));
    }

    /// Returns the processor for added production hosts; empty if theirs is current or has been decided.
    public static Optional<ProcessorName> forAddedHosts(InfrastructureDesign design, List<Change> changes) {
        if (design.values().isStated(ScenarioField.NEW_HOSTS) || design.values().isProposed(ScenarioField.PROCESSORS)) {
            return Optional.empty();
        }
        return SiteHosts.both(design, changes).stream()
                .filter(SiteHosts::runsProduction)
                .flatMap(site -> site.bought().stream()
                        .flatMap(host -> new HostSpecification(site, host).plannedProcessor().stream()))
                .filter(CurrentProcessors::isDiscontinued)
                .findFirst()
                .map(CurrentProcessors::successorOf);
    }
}
