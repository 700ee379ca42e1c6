package io.faultline.planning.assessment.purchase;

import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.HOST_CORES;
import static io.faultline.advisor.ScenarioField.HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.HOST_SOCKETS;
import static io.faultline.advisor.ScenarioField.PROCESSORS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_CAPACITY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_CORES;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.VM_COUNT;

import io.faultline.advisor.Piece;
import io.faultline.advisor.ProcessorName;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Told;
import io.faultline.planning.assessment.check.CheckContext;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.design.DesignValues;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.InputBounds;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.bill.PurchaseKind;
import io.faultline.planning.result.verdict.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/// The hosts of a design at one site, divided into those that are owned and those that must be bought.
record SiteHosts(InfrastructureDesign design, boolean primary, List<DesignHost> owned, List<DesignHost> bought) {

    static SiteHosts of(InfrastructureDesign design, List<Change> changes, boolean primary) {
        DesignValues values = design.values();
        List<DesignHost> hosts = design.hosts().stream()
                .filter(host -> host.primarySite() == primary)
                .toList();
        ScenarioField<Integer> count = primary ? HOSTS : SECOND_SITE_HOSTS;
        int present = values.isStated(count)
                ? (int) InputBounds.of(values.given(), count).least()
                : hosts.size();
        if (!primary && (values.isProposed(SECOND_SITE) || changes.stream().anyMatch(SiteHosts::equipsSecondSite))) {
            present = 0;
        }
        List<DesignHost> owned = new ArrayList<>();
        List<DesignHost> bought = new ArrayList<>();
        for (int index = 0; index < hosts.size(); index++) {
            DesignHost host = hosts.get(index);
            (index < present && !changesVendor(design, host) ? owned : bought).add(host);
        }
        return new SiteHosts(design, primary, owned, bought);
    }

    /// Returns the primary site and then the second.
    static List<SiteHosts> both(InfrastructureDesign design, List<Change> changes) {
        return List.of(of(design, changes, true), of(design, changes, false));
    }

    /// Creates a line of the bill for this site.
    BillLine line(PurchaseKind kind, long quantity, BillLine.Sizes sizes, String specification, String note) {
        return BillLine.of(kind, BillLine.Site.of(primary), quantity, sizes, specification, note.strip());
    }

    /// Tells a complete set of hosts from an addition to the present ones, which sets only their number.
    private static boolean equipsSecondSite(Change change) {
        return change.piece() == Piece.HOSTS
                && change.values().has(SECOND_SITE_CAPACITY)
                && change.values().has(SECOND_SITE_HOSTS) == change.values().has(SECOND_SITE_HOST_MEMORY);
    }

    /// Without an inventory, the hosts have the stated processors in turn.
    private static boolean changesVendor(InfrastructureDesign design, DesignHost host) {
        List<ProcessorName> given = design.values().given().get(PROCESSORS).orElse(List.of());
        if (!design.values().isProposed(PROCESSORS) || given.isEmpty()) {
            return false;
        }
        var listed = design.scenario().actual().hosts();
        if (listed.isEmpty()) {
            return host.runsProduction()
                    && given.get(design.hosts().indexOf(host) % given.size())
                                    .processor()
                                    .maker()
                            != host.processor().maker();
        }
        return listed.stream()
                .filter(before -> before.name().equals(host.name()))
                .flatMap(before -> before.processor().optional().stream())
                .anyMatch(processor -> processor.maker() != host.processor().maker());
    }

    List<DesignHost> all() {
        return Stream.concat(owned.stream(), bought.stream()).toList();
    }

    /// Returns a quantity that depends on the number of hosts, or 0 if that number is assumed.
    long ifCounted(long quantity) {
        return design.values().isStated(primary ? HOSTS : SECOND_SITE_HOSTS) ? quantity : 0;
    }

    /// Returns the most VMs that a host runs after a failure. If only some VMs are counted, it is their even share.
    ToIntFunction<DesignHost> vmsAfterFailure() {
        var context = new CheckContext(design, design.limits());
        Predicate<VmGroup> here = group -> runsProduction() || group.usesSecondSite();
        if (design.values().isStated(VM_COUNT)
                || design.groups().stream().filter(here).allMatch(VmGroup::countStated)) {
            List<Integer> placed = design.vmsAfterFailure(context.spareHosts());
            return host -> placed.get(design.hosts().indexOf(host));
        }
        int down = primary && !design.topology().stretched() ? context.spareHosts() : 0;
        return _ -> Math.ceilDiv(context.statedVms(here), Math.max(1, all().size() - down));
    }

    boolean runsProduction() {
        return primary || design.topology().stretched();
    }

    /// Returns the physical cores of a host; 0 if they are assumed.
    int cores(DesignHost host) {
        DesignValues values = design.values();
        boolean listed = design.scenario().actual().hasHostsAt(primary);
        if (!primary && !listed && values.isStated(SECOND_SITE_HOST_CORES)) {
            return values.get(SECOND_SITE_HOST_CORES);
        }
        return values.isStated(HOST_CORES) && (listed || runsProduction())
                ? host.cores()
                : ordered(host, HOST_CORES).orElse(0);
    }

    /// Returns the bytes of memory of a host; 0 if they are assumed.
    long memory(DesignHost host) {
        return design.values().isStated(primary ? HOST_MEMORY : SECOND_SITE_HOST_MEMORY)
                ? host.memoryBytes()
                : ordered(host, HOST_MEMORY).orElse(0L);
    }

    Optional<Integer> sockets(DesignHost host) {
        return ordered(host, HOST_SOCKETS).or(() -> design.values().stated().get(HOST_SOCKETS));
    }

    /// Returns what the target fixes for a new host at the primary site, which may differ from the owned ones.
    <T> Optional<T> ordered(DesignHost host, ScenarioField<T> field) {
        return design.scenario().target().values().get(field).filter(_ -> primary && bought.contains(host));
    }

    /// Returns the bytes of memory that are added to the owned hosts; 0 if their present size is not known.
    long addedMemory() {
        // The given size is the mean of an inventory's hosts, so the sum is exact.
        return design.values()
                .given()
                .get(primary ? HOST_MEMORY : SECOND_SITE_HOST_MEMORY)
                .or(() -> design.values()
                        .given()
                        .get(HOST_MEMORY)
                        .filter(_ -> design.values().given().stretched() == Told.YES))
                .map(before -> owned.stream()
                        .mapToLong(host -> host.memoryBytes() - before)
                        .sum())
                .filter(added -> added > 0)
                .orElse(0L);
    }
}
