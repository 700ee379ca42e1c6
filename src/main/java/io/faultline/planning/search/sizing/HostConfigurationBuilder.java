package io.faultline.planning.search.sizing;

import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVES;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVE_SIZE;
import static io.faultline.advisor.ScenarioField.DATACENTER_EDITION;
import static io.faultline.advisor.ScenarioField.GROWTH_PERCENT;
import static io.faultline.advisor.ScenarioField.GROWTH_YEARS;
import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.HOST_CORES;
import static io.faultline.advisor.ScenarioField.HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.PEAK_CPU_CORES;
import static io.faultline.advisor.ScenarioField.PROCESSORS;
import static io.faultline.advisor.ScenarioField.RESILIENCY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_STORAGE;
import static io.faultline.advisor.ScenarioField.VCPUS;
import static io.faultline.advisor.ScenarioField.WINDOWS;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.TargetHardware;
import io.faultline.advisor.TargetHardware.Strategy;
import io.faultline.advisor.architecture.StandardArchitecture;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.planning.assessment.check.HostSizes;
import io.faultline.planning.assessment.purchase.PurchaseList;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.InputBounds;
import io.faultline.planning.design.StorageDemand;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.result.hardware.ArchitectureName;
import io.faultline.planning.result.hardware.HardwareText;
import io.faultline.planning.result.hardware.HostConfiguration;
import io.faultline.planning.result.hardware.ResourceUse;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Describes the hardware of a design that was sized for a target.
///
/// @param utilization the limiting resource first
public record HostConfigurationBuilder(
        InfrastructureDesign design, List<Change> changes, List<ResourceUse> utilization) {

    /// Returns the configuration; empty for a design without a target.
    public static Optional<HostConfiguration> of(
            InfrastructureDesign design, List<Change> changes, List<DesignFact> facts) {
        return design.scenario()
                .target()
                .strategy()
                .filter(_ -> design.values().isStated(HOSTS))
                .map(_ -> new HostConfigurationBuilder(design, changes, ResourceUse.of(facts, design.limits())))
                .map(hosts -> new HostConfiguration(
                        design.topology().primaryHosts(),
                        hosts.summary(),
                        hosts.rows(),
                        hosts.utilization,
                        hosts.headroomNote(),
                        hosts.asTarget()));
    }

    /// Returns the target that fixes this configuration, as a starting point for editing it.
    private TargetHardware asTarget() {
        StandardArchitecture type = ArchitectureName.of(design).type();
        // The same hosts at two sites can form several architectures.
        return design.scenario()
                .target()
                .withCompared(List.of())
                .withArchitecture(Optional.of(type)
                        .filter(_ ->
                                design.topology().secondaryHosts() > 0 || type == StandardArchitecture.SITE_RECOVERY));
    }

    /// Returns a sentence that names the resources which fit with little to spare; empty if there are none.
    private Optional<String> headroomNote() {
        int least = design.limits().get(ProductLimit.LOW_MEMORY_PERCENT);
        List<String> full = utilization.stream()
                .filter(use -> use.percent() > 100 - least && use.percent() <= 100)
                .map(ResourceUse::resource)
                .toList();
        return full.isEmpty()
                ? Optional.empty()
                : Optional.of("Nearly full (under " + least + "% free): " + String.join(", ", full)
                        + (design.values().count(ScenarioField.GROWTH_PERCENT) > 0
                                ? ", after growth."
                                : ". Add growth or headroom before ordering."));
    }

    /// Returns `4 hosts of 768 GB`, followed by the number of hosts at a second site.
    private String summary() {
        String hosts = design.values().isStated(HOST_MEMORY)
                ? new HostSizes(design, true).describe()
                : Plural.of(design.get(HOSTS), "host");
        int second = design.topology().secondaryHosts();
        return hosts
                + (second > 0 && design.values().isStated(SECOND_SITE_HOSTS)
                        ? ", and " + second + " at the second site"
                        : "");
    }

    /// Returns the text for each label, in the order of display.
    private Map<String, String> rows() {
        Holdings stated = design.values().stated();
        Map<String, String> rows = new LinkedHashMap<>();
        rows.put("Hosts", hosts(true));
        if (design.topology().secondaryHosts() > 0) {
            rows.put(
                    "Second site",
                    (stated.has(SECOND_SITE_HOSTS) ? hosts(false) : "Hosts not specified")
                            + stated.display(SECOND_SITE_STORAGE)
                                    .map(size -> "; " + orderedStorage(false).orElse(size + " of usable storage"))
                                    .orElse(""));
        }
        rows.put("Storage", storage(stated));
        rows.put("Network", HardwareText.network(stated));
        if (asTarget().is(Strategy.REPLACE)) {
            rows.put(
                    "Platform",
                    stated.display(PROCESSORS).orElse("") + ", Windows Server " + design.get(WINDOWS)
                            + (design.get(DATACENTER_EDITION) ? " Datacenter" : " Standard"));
        }
        rows.put(
                "Limiting resource",
                utilization.stream().findFirst().map(ResourceUse::resource).orElse("Unknown"));
        headroomNote()
                .or(() -> AssumedHeadroom.percentOf(design).map(percent -> percent + "% on the sized parts (assumed)"))
                .or(() -> design.scenario().policy().headroomPercent().map(percent -> percent + "% by policy"))
                .ifPresent(note -> rows.put("Headroom", note));
        utilization.forEach(use -> rows.put(use.resource(), use.text()));
        rows.putIfAbsent("Memory", "Not calculated. It needs the memory of the hosts and of all VMs.");
        if (!stated.has(VCPUS) && !stated.has(PEAK_CPU_CORES)) {
            rows.putIfAbsent(
                    "vCPUs",
                    "Not specified."
                            + (asTarget().is(Strategy.REPLACE)
                                            && design.totals().memory(_ -> true).complete()
                                    ? " Proposed cores assume one per " + Phrases.size(SiteDemand.MEMORY_PER_VCPU)
                                            + " of VM memory."
                                    : ""));
        }
        rows.put(
                "Growth included",
                stated.display(GROWTH_PERCENT)
                        .map(rate -> rate
                                + stated.get(GROWTH_YEARS)
                                        .map(years -> " a year for " + Plural.of(years, "year"))
                                        .orElse(""))
                        .orElse("None"));
        return rows;
    }

    private String hosts(boolean primary) {
        List<DesignHost> hosts = design.hosts().stream()
                .filter(host -> host.primarySite() == primary)
                .toList();
        int owned = (int) InputBounds.of(design.values().given(), primary ? HOSTS : SECOND_SITE_HOSTS)
                .least();
        Holdings site = primary
                ? design.values().stated()
                : HardwareText.secondSiteModel(design.values().stated());
        List<String> parts = new ArrayList<>();
        for (boolean existing : List.of(true, false)) {
            (existing ? hosts.stream().limit(owned) : hosts.stream().skip(owned))
                    .collect(
                            Collectors.groupingBy(host -> model(host, site), LinkedHashMap::new, Collectors.counting()))
                    .forEach((model, count) ->
                            parts.add(HardwareText.hosts(count, model) + (existing ? " (existing)" : " (new)")));
        }
        return String.join("; ", parts);
    }

    private Holdings model(DesignHost host, Holdings site) {
        return !design.scenario().actual().hasHostsAt(host.primarySite())
                ? site
                : Holdings.UNKNOWN
                        .with(HOST_CORES, host.cores())
                        .with(HOST_MEMORY, Math.ceilDiv(host.memoryBytes(), 1L << 30) << 30)
                        .only(site::has);
    }

    private String storage(Holdings stated) {
        StorageLayout.Kind kind = design.topology().storage();
        if (kind == StorageLayout.Kind.POOL) {
            return kind.title() + ", " + design.get(RESILIENCY) + ", "
                    + (stated.has(CAPACITY_DRIVES) && stated.has(CAPACITY_DRIVE_SIZE)
                            ? HardwareText.drives(stated) + " per host"
                            : "drives not sized");
        }
        return kind.title()
                + orderedStorage(true)
                        .map(text -> ", " + text)
                        .orElse(
                                new StorageDemand(design).hasNewArray()
                                        ? " (new), not sized"
                                        : ", capacity not checked");
    }

    private Optional<String> orderedStorage(boolean primary) {
        List<String> lines = PurchaseList.storage(design, changes)
                .filter(line -> line.primarySite() == primary)
                .map(line -> line.ranked() == 0 ? line.specification() : line.quantity() + " TB usable")
                .toList();
        return Optional.of(String.join("; ", lines) + " (new)").filter(_ -> !lines.isEmpty());
    }
}
