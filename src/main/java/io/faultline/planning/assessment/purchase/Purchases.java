package io.faultline.planning.assessment.purchase;

import static io.faultline.advisor.ScenarioField.AZURE;
import static io.faultline.advisor.ScenarioField.BACKUP_INTERVAL;
import static io.faultline.advisor.ScenarioField.BETWEEN_SITES;
import static io.faultline.advisor.ScenarioField.COPIED_DISKS;
import static io.faultline.advisor.ScenarioField.RESTORE_HOSTS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_STORAGE;
import static io.faultline.advisor.ScenarioField.SECOND_VOLUME;
import static io.faultline.advisor.ScenarioField.STRETCHED;
import static io.faultline.advisor.ScenarioField.WITNESS;

import io.faultline.advisor.LinkSizing;
import io.faultline.advisor.Piece;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.advisor.Workload;
import io.faultline.fabric.Witness;
import io.faultline.planning.assessment.check.CheckContext;
import io.faultline.planning.assessment.check.ReplicationLink;
import io.faultline.planning.assessment.check.WitnessChanges;
import io.faultline.planning.design.DesignLink;
import io.faultline.planning.design.DesignValues;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.InputBounds;
import io.faultline.planning.design.ReplicaTarget;
import io.faultline.planning.design.StorageDemand;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.design.VendorUnits;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.design.workload.GroupWorkload;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.bill.BillLine.Site;
import io.faultline.planning.result.bill.BillLine.Sizes;
import io.faultline.planning.result.bill.PurchaseKind;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.ChangeSite;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Lists what must be bought for a design: the difference between what is owned and what the design has.
/// Designs are ranked by this list; [PurchaseList] completes it for an order.
public final class Purchases {

    static final Comparator<BillLine> BY_SITE_AND_KIND =
            Comparator.comparing((BillLine line) -> !line.primarySite()).thenComparing(BillLine::kind);

    private static final long TB = 1L << 40;

    private final InfrastructureDesign design;
    private final DesignValues values;
    private final List<BillLine> list = new ArrayList<>();

    private Purchases(InfrastructureDesign design) {
        this.design = design;
        values = design.values();
    }

    /// Returns the purchases of the primary site and then of the second, each in the order of their kinds.
    ///
    /// @param changes the required changes that the design was built with
    public static List<BillLine> of(InfrastructureDesign design, List<Change> changes) {
        Purchases purchases = new Purchases(design);
        for (SiteHosts site : SiteHosts.both(design, changes)) {
            purchases.list.addAll(new HostPurchases(site, changes).list());
        }
        purchases.addSitesAndLinks();
        purchases.addStorage();
        purchases.addServices(changes);
        purchases.list.sort(BY_SITE_AND_KIND);
        return List.copyOf(purchases.list);
    }

    private void addSitesAndLinks() {
        if (values.isProposed(SECOND_SITE)) {
            add(PurchaseKind.SECOND_SITE, false, 1, "Rack space, power and cooling");
            if (!values.isStated(BETWEEN_SITES)) {
                add(PurchaseKind.WAN_LINK, false, 1, "Between the sites; the bandwidth depends on the write rate");
            }
        }
        design.links().stream().filter(DesignLink::ordered).forEach(this::addLink);
    }

    private void addLink(DesignLink link) {
        boolean grows = values.count(ScenarioField.GROWTH_PERCENT) > 0;
        String text = LinkSizing.format(link.bitsPerSecond()) + " " + link.route();
        String note = "Upload speed" + (grows ? " with growth" : "") + ", rounded up to a speed that is commonly sold."
                + (grows ? demandOn(link) : "");
        Site site = Site.of(!link.field().equals(BETWEEN_SITES));
        list.add(BillLine.of(PurchaseKind.WAN_LINK, site, 1, Sizes.ofSpeed(link.bitsPerSecond()), text, note));
    }

    private String demandOn(DesignLink ordered) {
        var context = new CheckContext(design, design.limits());
        return Stream.of(ReplicaTarget.SECONDARY_SITE, ReplicaTarget.AZURE_REGION)
                .flatMap(target -> ReplicationLink.to(target, design, context.limits).stream())
                .filter(link -> link.field().equals(ordered.field())
                        && link.writes().complete()
                        && link.requiredAfterGrowthAsConfigured(context) > link.required())
                .map(link -> describeDemand(link, context))
                .findFirst()
                .orElse("");
    }

    private static String describeDemand(ReplicationLink link, CheckContext context) {
        return " Replication requires " + LinkSizing.format(link.required()) + " today and "
                + LinkSizing.format(link.requiredAfterGrowthAsConfigured(context)) + " after growth.";
    }

    private void addStorage() {
        var demand = new StorageDemand(design);
        boolean newArray = demand.hasNewArray();
        if (newArray) {
            addCapacity(
                    PurchaseKind.SHARED_STORAGE, true, demand.sharedBytes(), "SAN or SMB 3 storage, usable capacity");
        }
        if (values.isProposed(SECOND_VOLUME)) {
            add(PurchaseKind.STORAGE, true, 0, "Destination volume for the disks that are moved");
        }
        boolean stretched = design.topology().stretched();
        boolean pooled = design.topology().storage() == StorageLayout.Kind.POOL;
        if (stretched && pooled) {
            return;
        }
        boolean newSite = values.isProposed(SECOND_SITE);
        boolean hasVolumes =
                values.given().told(COPIED_DISKS) == Told.YES || values.given().stretched() == Told.YES;
        boolean needsVolumes = stretched
                ? newArray || newSite || !hasVolumes
                : design.technologies().contains(Technology.STORAGE_REPLICA)
                        && (newSite || !(hasVolumes || values.given().has(SECOND_SITE_STORAGE)));

        if (needsVolumes) {
            long owned = demand.ownedSecondSiteBytes();
            long required = Math.max(
                    demand.secondSiteBytes(),
                    values.isProposed(SECOND_SITE_STORAGE) ? values.get(SECOND_SITE_STORAGE) : 0);
            if (owned == 0 || required > owned) {
                addCapacity(
                        pooled ? PurchaseKind.STORAGE : PurchaseKind.SHARED_STORAGE,
                        false,
                        required - owned,
                        "Replicated volumes, usable capacity without logs");
            }
        } else if (values.isProposed(SECOND_SITE_STORAGE)) {
            long added = values.get(SECOND_SITE_STORAGE)
                    - InputBounds.of(values.given(), SECOND_SITE_STORAGE).least();
            if (added > 0) {
                addCapacity(PurchaseKind.STORAGE, false, added, "Additional usable capacity");
            }
        } else if (newSite && !values.isStated(SECOND_SITE_STORAGE)) {
            // The bill replaces this text, but saved prices have it as their key.
            addCapacity(
                    PurchaseKind.STORAGE,
                    false,
                    demand.secondSiteBytes(),
                    "Replicas, usable capacity without recovery points");
        }
    }

    /// @param bytes 0 if they are not known
    private void addCapacity(PurchaseKind kind, boolean primarySite, long bytes, String specification) {
        long terabytes = VendorUnits.terabytes(bytes);
        String note = StoragePurchases.unitNote(terabytes);
        list.add(BillLine.of(kind, Site.of(primarySite), terabytes, Sizes.NONE, specification, note)
                .withRanked(Math.max(1, Math.ceilDiv(bytes, TB))));
    }

    private void addServices(List<Change> changes) {
        if (values.isProposed(AZURE)) {
            add(PurchaseKind.AZURE_ADOPTION, true, 1, "Approval and a subscription");
        }
        List<VmGroup> inAzure = design.groups().stream()
                .filter(group -> group.replicaTarget() == ReplicaTarget.AZURE_REGION)
                .toList();
        if (!inAzure.isEmpty()) {
            add(
                    PurchaseKind.AZURE_PROTECTION,
                    true,
                    design.totals()
                            .total(GroupWorkload::count, inAzure::contains)
                            .figure(),
                    "Fee for one month, without storage and compute");
        }
        if (values.isProposed(BACKUP_INTERVAL) && !values.given().has(BACKUP_INTERVAL)) {
            add(PurchaseKind.BACKUP, true, 1, "Backup storage at another location");
        }
        if (values.isProposed(RESTORE_HOSTS)) {
            add(PurchaseKind.BACKUP, true, 1, "Arrangement for hosts to restore to");
        }
        for (Change change : changes) {
            if (change.piece() == Piece.OTHER
                    || (change.values().has(STRETCHED) && !change.piece().isFree())) {
                add(PurchaseKind.PROJECT, true, 1, change.text());
            } else if (!change.replicatedWorkloads().isEmpty()) {
                addSecondInstances(change);
            } else if (change.values().has(WITNESS)) {
                String specification = change.values()
                        .get(ScenarioField.WITNESS_KIND)
                        .map(kind -> WitnessChanges.instruction(
                                kind, design.topology().stretched()))
                        .orElse(change.text());
                Site site = design.witness().equals(Optional.of(Witness.Kind.CLOUD))
                        ? Site.AZURE
                        : design.topology().stretched() ? Site.THIRD : Site.PRIMARY;
                list.add(BillLine.of(PurchaseKind.WITNESS, site, 1, Sizes.NONE, specification, ""));
            }
        }
    }

    private void addSecondInstances(Change change) {
        BillLine line = BillLine.of(
                PurchaseKind.APPLICATION_INSTANCE,
                Site.of(change.subject().site() != ChangeSite.SECOND),
                change.replicatedWorkloads().size(),
                Sizes.NONE,
                change.text(),
                "");
        boolean onlyControllers = change.replicatedWorkloads().stream()
                .allMatch(group -> design.groups().get(group).kind() == Workload.Kind.DOMAIN_CONTROLLER);
        list.add(onlyControllers ? line.with(BillLine.Flag.MINOR) : line);
    }

    private void add(PurchaseKind kind, boolean primarySite, long quantity, String specification) {
        list.add(BillLine.of(kind, Site.of(primarySite), quantity, Sizes.NONE, specification, ""));
    }
}
