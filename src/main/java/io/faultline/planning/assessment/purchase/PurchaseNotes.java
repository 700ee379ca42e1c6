package io.faultline.planning.assessment.purchase;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.LinkSizing;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.advisor.facts.InitialReplication;
import io.faultline.advisor.facts.PrerequisiteFact.LinkGrowth;
import io.faultline.planning.design.HostStorage;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.ReplicaTarget;
import io.faultline.planning.design.StorageDemand;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.design.VendorUnits;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.bill.PurchaseKind;
import io.faultline.planning.result.bill.PurchaseNote;
import io.faultline.planning.result.verdict.Change;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.List;

/// Says what a purchase list expects of the owned equipment, and what a quote adds.
final class PurchaseNotes {

    /// A link that needs more than this share after growth has no room for other traffic.
    private static final double NEARLY_FULL = 0.9;

    private final InfrastructureDesign design;
    private final List<PurchaseNote> notes = new ArrayList<>();

    private PurchaseNotes(InfrastructureDesign design) {
        this.design = design;
    }

    /// Returns the notes on a bill. The one on a quote is last, and only there if hosts or an array are bought.
    static List<PurchaseNote> of(
            InfrastructureDesign design, List<Change> changes, List<DesignFact> facts, List<BillLine> lines) {
        var result = new PurchaseNotes(design);
        List<HostStorage> storage = design.hostStorage();
        List<SiteHosts> sites = SiteHosts.both(design, changes);
        result.notes.addAll(HostPurchaseNotes.of(design, changes));
        result.addSeedingMedia(facts);
        result.addEmptyDrives(sites.getFirst());
        result.addVolumes(lines);
        result.notes.addAll(new ExistingStorageNotes(design).list());
        result.addStatedSecondSiteStorage();
        sites.forEach(site -> new LocalStorageNote(new StoragePurchases(site, storage))
                .create()
                .ifPresent(result.notes::add));
        result.addLicenses(sites.getFirst());
        result.addUnlicensedSite(sites.getFirst(), sites.getLast());
        result.addLinks(facts);
        result.addSwitchPorts(sites.getLast(), lines);
        if (new StorageDemand(design).hasNewArray()
                || sites.stream().anyMatch(site -> !site.bought().isEmpty())) {
            result.notes.add(new PurchaseNote(
                    PurchaseNote.Kind.QUOTE,
                    "A quote adds further items.",
                    "A quote adds any of these that the bill does not list: "
                            + (design.storage().kind() == StorageLayout.Kind.SAN ? "SAN adapters, " : "")
                            + "storage controllers, " + (design.topology().clustered() ? "" : "switch ports, ")
                            + "cables, optics, racks, UPS, "
                            + (design.values().isProposed(ScenarioField.SECOND_SITE) ? "a firewall, " : "")
                            + "backup, client access licenses, support, installation and tax."));
        }
        return List.copyOf(result.notes);
    }

    private void addSeedingMedia(List<DesignFact> facts) {
        facts.stream()
                .filter(InitialReplication.class::isInstance)
                .map(InitialReplication.class::cast)
                .filter(copy -> !copy.azure() && copy.copySeconds() > copy.windowSeconds())
                .map(copy -> "Provide encrypted external media to seed " + Units.storage(copy.dataBytes())
                        + " of replicas: at least " + VendorUnits.terabytes(copy.dataBytes())
                        + " TB as drives are sold (decimal). They are not on the bill.")
                .distinct()
                .forEach(text -> add("Provide encrypted media for seeding.", text));
    }

    /// Standalone hosts without shared storage keep their VMs on the drives that a new pool claims.
    private void addEmptyDrives(SiteHosts primary) {
        Holdings today = design.values().given();
        if (design.storage().kind() == StorageLayout.Kind.POOL
                && !primary.owned().isEmpty()
                && !design.layout().esxi()
                && today.told(ScenarioField.LOCAL_DRIVES) == Told.YES
                && today.told(ScenarioField.SHARED_STORAGE) == Told.NO
                && today.told(ScenarioField.ONE_CLUSTER) == Told.NO) {
            add(
                    "Provide temporary storage for the VMs while the pool is created.",
                    "Provide temporary storage for the VMs: Storage Spaces Direct claims only empty drives. It is not on the bill.");
        }
    }

    private void addVolumes(List<BillLine> lines) {
        boolean atBothSites = design.topology().stretched()
                && lines.stream().noneMatch(line -> line.kind() == PurchaseKind.SHARED_STORAGE && !line.primarySite());
        var demand = new StorageDemand(design);
        long total = demand.sharedBytes();
        if (total == 0) {
            return;
        }
        if (!design.volumes().getFirst().existing()
                && design.storage().kind() != StorageLayout.Kind.POOL
                && !demand.hasNewArray()
                && (design.topology().stretched()
                        || (total > design.layout().readings().sharedBytes() && !holdsTheVmsToday(demand)))) {
            add(
                    "Confirm " + Units.storage(total) + " of shared storage at "
                            + (atBothSites ? "each site." : "the primary site."),
                    "Check that the existing shared storage provides " + Units.storage(total)
                            + (atBothSites
                                    ? " at each site"
                                    : design.topology().stretched() ? " at the primary site" : "")
                            + " for the volumes, including their free space.");
        }
    }

    /// Returns whether the VMs already run on the shared storage, and will need no more of it.
    private boolean holdsTheVmsToday(StorageDemand demand) {
        Holdings given = design.values().given();
        long disks = demand.diskBytes(_ -> true);
        return given.told(ScenarioField.SHARED_STORAGE) == Told.YES
                && given.told(ScenarioField.ONE_CLUSTER) == Told.YES
                && !design.layout().esxi()
                && design.values().stated().grown(disks) == disks
                && demand.recoveryPointBytes(ReplicaTarget.SECONDARY_SITE) == 0
                && !design.technologies().contains(Technology.STORAGE_REPLICA);
    }

    /// The scenario does not say whether the storage of the second site is shared, as a stretch cluster needs it.
    private void addStatedSecondSiteStorage() {
        if (!design.topology().stretched()
                || design.storage().kind() == StorageLayout.Kind.POOL
                || design.values().given().stretched() == Told.YES) {
            return;
        }
        boolean counted = new StorageDemand(design).ownedSecondSiteBytes() > 0;
        design.values()
                .given()
                .display(ScenarioField.SECOND_SITE_STORAGE)
                .ifPresent(size -> add(
                        "Check whether the second site's storage is shared.",
                        counted
                                ? "The bill counts on the " + size + " at the second site. Check that they are shared"
                                        + " storage with room for log volumes."
                                : "If the " + size + " at the second site are shared storage with room for log"
                                        + " volumes, buy only what is missing."));
    }

    private void addLicenses(SiteHosts site) {
        if (!design.values().isNo(ScenarioField.DATACENTER_EDITION)
                || site.owned().isEmpty()
                || !CoreLicenses.areKept(site)) {
            return;
        }
        int vms = site.vmsAfterFailure().applyAsInt(site.owned().getFirst());
        int sets = CoreLicenses.standardSets(site, vms);
        if (sets > 1) {
            long packs = site.owned().stream()
                    .mapToLong(host -> sets * CoreLicenses.packs(site, host))
                    .sum();
            add(
                    "Confirm that you own " + packs + " two-core packs of Windows Server Standard.",
                    "Check that each existing host is licensed for " + vms + " VMs: at least " + packs
                            + " Standard two-core packs in total, if all run Windows Server.");
        }
    }

    private void addUnlicensedSite(SiteHosts primary, SiteHosts second) {
        if (!second.owned().isEmpty() && CoreLicenses.areKept(second) && !CoreLicenses.areKept(primary)) {
            long count = second.ifCounted(second.owned().size());
            String hosts = count == 0 ? "the secondary hosts" : Plural.of(count, "secondary host");
            boolean needsDatacenter = !design.values().isStated(ScenarioField.DATACENTER_EDITION)
                    && (design.topology().stretched() || design.technologies().contains(Technology.STORAGE_REPLICA));
            add(
                    (needsDatacenter ? "Datacenter licenses for " : "Licenses for ") + hosts + " are not included.",
                    "The bill has no Windows Server licenses for " + hosts
                            + " that you own. Check that they are licensed"
                            + (needsDatacenter ? " for Datacenter edition, which this design needs." : "."));
        }
    }

    /// A link that becomes too slow limits the verdict, so a rule reports it.
    private void addLinks(List<DesignFact> facts) {
        for (DesignFact fact : facts) {
            if (fact instanceof LinkGrowth(String name, long owned, long grown)
                    && grown <= owned
                    && (double) grown > NEARLY_FULL * (double) owned) {
                addPreparation(
                        "Plan more bandwidth for growth.",
                        "The existing " + name + " carries today's writes. After growth, it needs "
                                + LinkSizing.format(grown) + ". It has " + LinkSizing.format(owned)
                                + ", so reserve it for replication or upgrade it.");
            }
        }
    }

    private void addSwitchPorts(SiteHosts second, List<BillLine> lines) {
        if (!second.bought().isEmpty()
                && lines.stream().noneMatch(line -> line.kind() == PurchaseKind.SWITCH && !line.primarySite())) {
            addPreparation(
                    "Check for free switch ports at the second site.",
                    "Check that the second site has " + HostPurchases.ADAPTERS + " free switch ports of "
                            + LinkSizing.format(design.get(ScenarioField.STORAGE_NETWORK)) + " for each new host.");
        }
    }

    private void add(String summary, String text) {
        notes.add(new PurchaseNote(PurchaseNote.Kind.EQUIPMENT, summary, text));
    }

    private void addPreparation(String summary, String text) {
        notes.add(new PurchaseNote(PurchaseNote.Kind.PREPARATION, summary, text));
    }
}
