package io.faultline.planning.assessment.purchase;

import static io.faultline.advisor.ScenarioField.DATACENTER_EDITION;
import static io.faultline.advisor.ScenarioField.HOST_CORES;
import static io.faultline.advisor.ScenarioField.HOST_SOCKETS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_CORES;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_WINDOWS;
import static io.faultline.advisor.ScenarioField.WINDOWS;

import io.faultline.advisor.ActualEnvironment;
import io.faultline.advisor.Need;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.design.DesignValues;
import io.faultline.planning.design.InputBounds;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.bill.PurchaseKind;
import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;

/// Counts Windows Server core licenses: every physical core, at least 8 per processor and 16 per server.
public final class CoreLicenses {

    private static final int MINIMUM_CORES = 16;
    private static final int MINIMUM_PER_PROCESSOR = 8;
    static final int CORES_PER_PACK = 2;

    /// Datacenter costs about six Standard licenses.
    private static final int MOST_STANDARD_SETS = 5;

    private CoreLicenses() {}

    /// Returns the most VMs on a host with which Standard edition costs less than Datacenter.
    public static int mostVmsForStandard(ProductLimits limits) {
        return MOST_STANDARD_SETS * limits.get(ProductLimit.STANDARD_EDITION_VMS);
    }

    /// Returns the most VMs on a host with which Standard costs so much less that Datacenter is no alternative.
    public static int mostVmsForStandardOnly(ProductLimits limits) {
        return (MOST_STANDARD_SETS - 1) * limits.get(ProductLimit.STANDARD_EDITION_VMS);
    }

    /// Returns the licenses for new hosts, for added cores, for reused ESXi hosts, and for owned hosts that change
    /// edition or version.
    static Optional<BillLine> of(SiteHosts site) {
        DesignValues values = site.design().values();
        boolean replicatesVolumes = site.design().technologies().contains(Technology.STORAGE_REPLICA);
        boolean relicensed = isRelicensed(site);
        List<DesignHost> hosts = relicensed ? site.all() : site.bought();
        ScenarioField<Integer> cores = site.primary() ? HOST_CORES : SECOND_SITE_HOST_CORES;
        boolean converted = reusesUnlicensedEsxiHosts(site);
        if (hosts.isEmpty() && !converted && !values.isProposed(cores)) {
            return Optional.empty();
        }
        ToIntFunction<DesignHost> running = values.isNo(DATACENTER_EDITION) ? site.vmsAfterFailure() : _ -> 0;
        ToIntFunction<DesignHost> sets = host -> standardSets(site, running.applyAsInt(host));
        long packs = hosts.stream()
                .mapToLong(host -> sets.applyAsInt(host) * packs(site, host))
                .sum();
        if (!relicensed && values.isProposed(cores)) {
            long before = packs(values.stated().get(HOST_SOCKETS), (int)
                    InputBounds.of(values.given(), cores).least());
            packs += site.owned().stream()
                    .mapToLong(host -> sets.applyAsInt(host) * Math.max(0, packs(site, host) - before))
                    .sum();
        }
        int vms = site.all().stream().mapToInt(running).max().orElse(0);
        // Leaving VMware needs these licenses whichever design is chosen, so they do not rank the designs.
        long ranked = packs == 0 ? 0 : Math.max(1, site.ifCounted(packs));
        if (converted) {
            hosts = site.all();
            packs = hosts.stream()
                    .mapToLong(host -> sets.applyAsInt(host) * packs(site, host))
                    .sum();
        }
        if (packs == 0) {
            return Optional.empty();
        }
        List<String> notes = new ArrayList<>();
        notes.add("Every physical core is licensed, at least 8 per processor and 16 per host.");
        if (converted) {
            notes.add("Datacenter licenses that cover the ESXi hosts today would reduce this line.");
        }
        if (hosts.stream().anyMatch(host -> site.cores(host) == 0)) {
            notes.add("The cores are not specified, so this is the minimum.");
        } else if (site.bought().stream().anyMatch(host -> new HostSpecification(site, host).mayHaveMoreCores())) {
            notes.add("This is a minimum: if the ordered processors have more cores, license those too.");
        }
        boolean standard = values.isNo(DATACENTER_EDITION);
        if (standard) {
            int covered = vmsPerStandardLicense(site);
            notes.add(
                    vms == 0
                            ? "The number of VMs is not specified, so this is the minimum. It covers "
                                    + Plural.of(covered, "Windows Server VM")
                                    + " per host; license all cores again for every " + covered + " more."
                            : "A host runs up to " + Plural.of(vms, "VM")
                                    + ", also after a failure, and all cores are licensed once for every " + covered
                                    + ". VMs without Windows Server need no license.");
        } else if (!values.isStated(DATACENTER_EDITION)) {
            notes.add("The edition is not specified, so Datacenter is assumed.");
        }
        boolean disputed = !site.runsProduction()
                && !replicatesVolumes
                && !(converted && site.design().scenario().actual().layout().hasResidents())
                && site.design().groups().stream()
                        .noneMatch(group ->
                                group.technologies().get(Need.SITE_DISASTER) == Technology.APPLICATION_AVAILABILITY);
        if (disputed) {
            notes.add(
                    "Sources disagree on whether a host that only receives replicas needs a license. Ask your reseller.");
        }
        BillLine line = site.line(
                standard ? PurchaseKind.STANDARD_LICENSE : PurchaseKind.DATACENTER_LICENSE,
                site.ifCounted(packs),
                BillLine.Sizes.NONE,
                (converted ? describeHosts(site) + ": " : "")
                        + describeCores(site, hosts, sets)
                        + describeVersion(site),
                String.join(" ", notes));
        return Optional.of(disputed ? line.withRanked(0).with(BillLine.Flag.DISPUTED) : line.withRanked(ranked));
    }

    private static boolean isRelicensed(SiteHosts site) {
        DesignValues values = site.design().values();
        boolean ownVersion = !site.primary() && values.isStated(SECOND_SITE_WINDOWS);
        return values.isProposed(ownVersion ? SECOND_SITE_WINDOWS : WINDOWS)
                || (values.isProposed(DATACENTER_EDITION)
                        && (site.runsProduction()
                                || site.design().technologies().contains(Technology.STORAGE_REPLICA)));
    }

    /// Returns whether the owned hosts keep their present licenses.
    static boolean areKept(SiteHosts site) {
        return !isRelicensed(site) && !reusesUnlicensedEsxiHosts(site);
    }

    /// Returns how often all cores of a Standard host must be licensed for this many VMs.
    static int standardSets(SiteHosts site, int vms) {
        return Math.max(1, Math.ceilDiv(vms, vmsPerStandardLicense(site)));
    }

    private static int vmsPerStandardLicense(SiteHosts site) {
        return site.design().limits().get(ProductLimit.STANDARD_EDITION_VMS);
    }

    /// The hosts of a second site are known to run ESXi only if the inventory lists them.
    private static boolean reusesUnlicensedEsxiHosts(SiteHosts site) {
        ActualEnvironment actual = site.design().scenario().actual();
        return actual.layout().esxi()
                && !actual.layout().datacenterOwned()
                && !site.owned().isEmpty()
                && (site.primary() || actual.hasHostsAt(false));
    }

    /// Returns the arithmetic of the quantity, such as `2 hosts × 16 core licenses × 3 for up to 6 VMs`.
    private static String describeCores(SiteHosts site, List<DesignHost> hosts, ToIntFunction<DesignHost> sets) {
        if (site.ifCounted(1) == 0) {
            return "All cores of each host";
        }
        Map<String, Integer> models = new LinkedHashMap<>();
        for (DesignHost host : hosts) {
            int times = sets.applyAsInt(host);
            models.merge(
                    packs(site, host) * CORES_PER_PACK + " core licenses"
                            + (times > 1
                                    ? " × " + times + " for up to " + times * vmsPerStandardLicense(site) + " VMs"
                                    : ""),
                    1,
                    Integer::sum);
        }
        List<String> parts = new ArrayList<>();
        models.forEach((model, count) -> parts.add(Plural.of(count, "host") + " × " + model));
        if (hosts.size() < site.all().size()
                && site.design().values().isProposed(site.primary() ? HOST_CORES : SECOND_SITE_HOST_CORES)) {
            parts.add("the added cores of " + Plural.of(site.owned().size(), "existing host"));
        }
        return String.join("; ", parts);
    }

    private static String describeVersion(SiteHosts site) {
        DesignValues values = site.design().values();
        var field = !site.primary() && values.isStated(SECOND_SITE_WINDOWS) ? SECOND_SITE_WINDOWS : WINDOWS;
        return ", version " + values.get(field) + (values.isStated(field) ? "" : " (assumed)");
    }

    private static String describeHosts(SiteHosts site) {
        long reused = site.ifCounted(site.owned().size());
        return (reused == 0 ? "Reused ESXi hosts" : Plural.of(reused, "reused ESXi host"))
                + (site.bought().isEmpty()
                        ? ""
                        : " and " + Plural.of(site.bought().size(), "new host"));
    }

    /// Returns the core licenses that cover a host once. An unknown number of processors counts as one.
    public static long forHost(Optional<Integer> sockets, int cores) {
        return packs(sockets, cores) * CORES_PER_PACK;
    }

    static long packs(SiteHosts site, DesignHost host) {
        return packs(site.sockets(host), site.cores(host));
    }

    private static long packs(Optional<Integer> sockets, int cores) {
        int minimum = Math.max(MINIMUM_CORES, MINIMUM_PER_PROCESSOR * sockets.orElse(1));
        return Math.ceilDiv(Math.max(minimum, cores), CORES_PER_PACK);
    }
}
