package io.faultline.planning.assessment.figures;

import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVES;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVE_SIZE;
import static io.faultline.advisor.ScenarioField.DOMAIN;
import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.LARGEST_VM;
import static io.faultline.advisor.ScenarioField.ONE_CLUSTER;
import static io.faultline.advisor.ScenarioField.ROUND_TRIP;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_WINDOWS;
import static io.faultline.advisor.ScenarioField.WINDOWS;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.OrganizationPolicy;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.TargetHardware.Strategy;
import io.faultline.advisor.Told;
import io.faultline.advisor.architecture.StandardArchitecture;
import io.faultline.advisor.facts.ArchitectureFact;
import io.faultline.advisor.facts.DesignLayout;
import io.faultline.advisor.facts.DesignPolicy;
import io.faultline.advisor.facts.DesignSites;
import io.faultline.advisor.facts.DesignWindows;
import io.faultline.advisor.facts.WindowsSupport;
import io.faultline.fabric.WindowsVersion;
import io.faultline.planning.assessment.check.CheckContext;
import io.faultline.planning.assessment.check.NewSiteHosts;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.design.ExistingPool;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.design.VmPlacement;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.spaces.Resiliency;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Describes the policy, the layout, the sites and the operating system of a design.
public final class PlatformFigures {

    private final CheckContext context;

    private PlatformFigures(CheckContext context) {
        this.context = context;
    }

    static void addTo(DesignFigures figures) {
        new PlatformFigures(figures.context).calculate(figures);
    }

    private void calculate(DesignFigures figures) {
        OrganizationPolicy policy = context.policy();
        figures.add(describe(policy, context.limits));
        if (!policy.forbiddenArchitectures().isEmpty()) {
            ArchitectureUses.addTo(figures);
        }
        Holdings stated = context.values.stated();
        figures.add(layout(stated));
        figures.add(new DesignSites(
                context.values.count(HOSTS),
                context.values.count(SECOND_SITE_HOSTS),
                stated.secondSite(),
                context.isSecondSiteProposed(),
                stated.stretched(),
                context.values.time(ROUND_TRIP, TimeUnit.MICROSECONDS),
                NewSiteHosts.isSiteEmpty(context.design)));
        figures.add(windows(stated));
        if (context.design.scenario().target().is(Strategy.REPLACE)
                && context.values.isProposed(HOSTS)
                && !context.values.given().has(HOSTS)) {
            figures.add(new ArchitectureFact.OrderedHosts(context.topology.primaryHosts()));
        }
        if (policy.headroomPercent().isEmpty()) {
            figures.add(new ArchitectureFact.DefaultHeadroom(policy.newHardwareHeadroomPercent()));
        }
        figures.add(support(false, knownVersion(stated)));
        // New hosts, rebuilt hosts and nodes of the same cluster run the version of the primary site.
        if (context.topology.secondaryHosts() > 0
                && (stated.has(SECOND_SITE_WINDOWS)
                        || !(context.isSecondSiteProposed()
                                || context.topology.stretched()
                                || areAllHostsInstalled()))) {
            figures.add(
                    support(true, stated.get(SECOND_SITE_WINDOWS)),
                    requirement -> context.topology.stretched() || requirement.usesSecondSite());
        }
    }

    /// Returns a policy as a fact, with defaults for what it leaves out.
    public static DesignPolicy describe(OrganizationPolicy policy, ProductLimits limits) {
        return new DesignPolicy(
                policy.spareHosts().orElse(0),
                policy.headroomPercent().orElse(0),
                CheckContext.vcpusPerCore(policy, limits),
                policy.allowCloudServices(),
                policy.oldestWindows().map(WindowsVersion::toString).orElse(""),
                policy.requireSupportedWindows(),
                policy.witnessTypes().stream().map(Phrases::witness).toList(),
                policy.resiliencyTypes().stream().map(Resiliency::toString).toList(),
                policy.forbiddenArchitectures().stream()
                        .map(StandardArchitecture::title)
                        .toList(),
                policy.minimumS2dNodes().orElse(0),
                policy.maximumRoundTrip().map(TimeUnit.MICROSECONDS::convert).orElse(0L));
    }

    private DesignLayout layout(Holdings stated) {
        int survivors = Math.max(1, Math.max(context.topology.nodes(), context.topology.primaryHosts()) - 1);
        Scenario given = context.design.scenario().withHoldings(context.values.given());
        long local = context.design.localBytesPerHost();
        return new DesignLayout(
                context.topology.nodes(),
                context.design.vms().size(),
                context.topology.stretched(),
                context.topology.campus(),
                context.isPooled(),
                context.topology.storage() == StorageLayout.Kind.SAN,
                stated.told(ONE_CLUSTER),
                stated.sharedStorage(),
                context.design.scenario().actual().hasHostsAt(true),
                stated.has(HOSTS) ? Math.ceilDiv(context.statedVms(_ -> true), survivors) : 0,
                VmPlacement.movedVms(context.design),
                String.join(" ", context.design.conflicts().values()),
                ExistingPool.isStatedIn(given),
                ExistingPool.isOnOneHost(given),
                local,
                local == 0 ? 0 : context.values.count(CAPACITY_DRIVES) * context.stated(CAPACITY_DRIVE_SIZE));
    }

    /// Returns the stated version, or else the assumed one if the design installs it and the bill licenses it.
    private Optional<WindowsVersion> knownVersion(Holdings stated) {
        return areHostsRebuilt() ? Optional.of(context.values.get(WINDOWS)) : stated.get(WINDOWS);
    }

    /// The bill licenses hosts that are bought or converted.
    private boolean areHostsRebuilt() {
        return (context.design.layout().esxi() && !context.design.isCurrent())
                || context.design.hosts().stream().allMatch(DesignHost::isNew);
    }

    /// Hosts of a second site that the inventory does not list keep their operating system.
    private boolean areAllHostsInstalled() {
        return areHostsRebuilt()
                && (context.topology.secondaryHosts() == 0
                        || !context.values.given().has(SECOND_SITE_HOSTS)
                        || context.design.scenario().actual().hasHostsAt(false));
    }

    private DesignWindows windows(Holdings stated) {
        WindowsVersion version = context.values.get(WINDOWS);
        Optional<WindowsVersion> second =
                stated.get(SECOND_SITE_WINDOWS).filter(_ -> context.topology.secondaryHosts() > 0);
        long largestHost = context.design.scenario().actual().hosts().stream()
                .mapToLong(host -> host.memoryBytes().or(0L))
                .reduce(context.stated(HOST_MEMORY), Math::max);
        return new DesignWindows(
                version.toString(),
                knownVersion(stated).isPresent(),
                second.map(WindowsVersion::toString).orElse(""),
                second.orElse(version).functionalLevel() - version.functionalLevel(),
                // Unless Standard is stated, the bill licenses rebuilt hosts for Datacenter. For hosts of the second
                // site that keep their licenses, the edition is a condition of the bill.
                stated.datacenterEdition() == Told.UNKNOWN && areHostsRebuilt() ? Told.YES : stated.datacenterEdition(),
                stated.told(DOMAIN),
                context.stated(LARGEST_VM),
                largestHost);
    }

    private WindowsSupport support(boolean secondSite, Optional<WindowsVersion> version) {
        Optional<LocalDate> date = context.design.scenario().assessmentDate();
        Optional<LocalDate> end = version.map(PlatformFigures::endOfExtendedSupport);
        // Sources disagree on the day for Windows Server 2025.
        String shown = end.map(day -> version.equals(Optional.of(WindowsVersion.WS2025))
                        ? String.valueOf(day.getYear())
                        : day.toString())
                .orElse("");
        return new WindowsSupport(
                secondSite,
                version.map(WindowsVersion::toString).orElse(""),
                date.map(LocalDate::toString).orElse(""),
                shown,
                date.flatMap(from -> end.map(to -> ChronoUnit.DAYS.between(from, to)))
                        .orElse(0L));
    }

    private static LocalDate endOfExtendedSupport(WindowsVersion version) {
        return switch (version) {
            case WS2012, WS2012R2 -> LocalDate.of(2023, 10, 10);
            case WS2016 -> LocalDate.of(2027, 1, 12);
            case WS2019 -> LocalDate.of(2029, 1, 9);
            case WS2022 -> LocalDate.of(2031, 10, 14);
            case WS2025 -> LocalDate.of(2034, 10, 10);
        };
    }
}
