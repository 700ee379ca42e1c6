package io.faultline.planning.simulation.sweep;

import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.VM_MEMORY;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Holdings;
import io.faultline.fabric.VmId;
import io.faultline.planning.design.DesignVm;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.simulation.DesignBlueprint;
import io.faultline.planning.simulation.SimulationCoverage;
import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What failures are injected into: the current state of an environment, or a design that is proposed for it.
/// Subjects that give the same results are equal.
public final class AnalysisSubject {

    private final Environment environment;
    private final DesignResult assessed;
    private final InfrastructureDesign design;
    private final List<Tier> tiers;
    private final Map<String, DesignVm> vms = new HashMap<>();
    private final Optional<String> standInStorage;
    private final int hash;

    private AnalysisSubject(Environment environment, DesignResult assessed) {
        this.environment = environment;
        this.assessed = assessed;
        design = assessed.design();
        tiers = design.groups().stream().map(group -> Tier.of(assessed, group)).toList();
        design.vms().forEach(vm -> vms.put(vm.name(), vm));
        standInStorage = SimulationCoverage.standInStorage(design);
        hash = design.hashCode();
    }

    /// Returns the current state as the built-in rules judge it.
    public static AnalysisSubject current(Environment environment) {
        return current(environment, Advisor.shipped());
    }

    public static AnalysisSubject current(Environment environment, Advisor advisor) {
        return new AnalysisSubject(environment, new Assessor(advisor).assessCurrent(environment.current()));
    }

    public static AnalysisSubject proposed(Environment environment, DesignResult design) {
        return new AnalysisSubject(environment, design);
    }

    public Environment environment() {
        return environment;
    }

    public DesignResult assessed() {
        return assessed;
    }

    public String title() {
        return design.isCurrent() ? "Current state" : assessed.title();
    }

    /// Returns a short name, such as `S2D cluster`.
    public String name() {
        return design.isCurrent() ? "Today" : assessed.label();
    }

    /// Returns its size, such as `4 hosts`.
    public String caption() {
        if (design.isCurrent()) {
            return Plural.grouped(environment.hosts().size(), design.values().isStated(HOSTS) ? "host" : "assumed host")
                    + ", " + Plural.grouped(runningVms(), "VM");
        }

        return Plural.grouped(design.hosts().size(), "host");
    }

    /// Returns the number of VMs that run before a failure, including those of the second site, without replicas.
    public int vmCount() {
        return runningVms()
                + design.hosts().stream()
                        .mapToInt(host ->
                                design.layout().host(host.name()).residents().size())
                        .sum();
    }

    private int runningVms() {
        return (int) design.vms().stream().filter(DesignVm::running).count();
    }

    /// Returns the subject in the format that `simulate` reads.
    ///
    /// @throws io.faultline.source.ProblemException if it cannot be simulated
    public String blueprint() {
        return DesignBlueprint.fabricWithReserve(design).text();
    }

    /// Returns whether one array that never fails takes the place of redundant storage which is not simulated.
    public boolean hasStandInStorage() {
        return standInStorage.isPresent();
    }

    /// Returns a sentence that says why it has no counterpart of another subject's failure.
    public String whyWithout(SingleFailure failure) {
        return switch (failure.kind()) {
            case HOST -> "Has no host " + failure.component() + ".";
            case SITE -> "Has no such site.";
            case WITNESS -> "Has no witness.";
            case WAN_LINK -> "Has no WAN link.";
            case STORAGE ->
                hasStandInStorage()
                        ? "Not simulated: one array stands in for its redundant storage."
                        : "Has no such shared storage. A host failure includes the local disks.";
        };
    }

    /// Returns a VM of the blueprint, unless it is a replica or belongs to another cluster.
    Optional<DesignVm> vm(VmId vm) {
        return Optional.ofNullable(vms.get(vm.name()));
    }

    /// Returns what is required of a VM of the blueprint.
    Tier tier(VmId vm) {
        return vm(vm).map(own -> tiers.get(own.group())).orElse(Tier.NONE);
    }

    /// Returns sentences about what is not simulated or assumed in every failure of a kind.
    List<String> notes(SingleFailure.Kind kind) {
        List<String> notes = new ArrayList<>();
        if (kind == SingleFailure.Kind.SITE
                && tiers.stream().anyMatch(tier -> tier.siteDataLoss().isPositive())) {
            notes.add("The data loss of asynchronous storage replication is calculated, not simulated.");
        }
        boolean array = design.isCurrent() && design.storage().kind() == StorageLayout.Kind.SAN;
        if (kind == SingleFailure.Kind.STORAGE && array) {
            notes.add("All shared volumes are assumed to be on this one array.");
        }
        if (kind == SingleFailure.Kind.SITE
                && (array || !hasStandInStorage())
                && design.topology().stretched()) {
            notes.add(ImpactEvaluator.SURVIVING_STORAGE);
        }
        if (hasAssumedMemory(kind == SingleFailure.Kind.SITE)) {
            notes.add("Some memory sizes are assumed, so the result does not show whether the real VMs fit.");
        }
        int off = design.vms().size() - runningVms();
        if (off > 0) {
            notes.add("Not counted: " + Plural.grouped(off, "VM") + " for which the hosts have no memory.");
        }
        return notes;
    }

    boolean hasAssumedMemory(boolean usesSecondSite) {
        Holdings assumed = design.values().assumed();
        return assumed.has(HOST_MEMORY)
                || assumed.has(VM_MEMORY)
                || ((usesSecondSite || design.topology().stretched()) && assumed.has(SECOND_SITE_HOST_MEMORY));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof AnalysisSubject subject
                && hash == subject.hash
                && design.equals(subject.design)
                && tiers.equals(subject.tiers)
                && environment.equals(subject.environment);
    }

    @Override
    public int hashCode() {
        return hash;
    }

    /// Returns text without names, since inventories are confidential.
    @Override
    public String toString() {
        return "analysis of an " + environment;
    }
}
