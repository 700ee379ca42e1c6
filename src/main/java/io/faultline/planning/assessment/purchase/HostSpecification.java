package io.faultline.planning.assessment.purchase;

import static io.faultline.advisor.ScenarioField.NEW_HOSTS;
import static io.faultline.advisor.ScenarioField.PROCESSORS;
import static io.faultline.advisor.ScenarioField.RDMA;
import static io.faultline.advisor.ScenarioField.STORAGE_NETWORK;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.LinkSizing;
import io.faultline.advisor.Processor;
import io.faultline.advisor.ProcessorName;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.TargetHardware;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.design.DesignValues;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.bill.PurchaseKind;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.units.Plural;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Describes a new host for an order, and names each part that the design leaves open.
record HostSpecification(SiteHosts site, DesignHost host) {

    BillLine.Sizes sizes() {
        int cores = site.cores(host);
        return new BillLine.Sizes(cores == 0 ? 0 : socketCount(sockets(), cores), cores, site.memory(host), 0, "");
    }

    private Optional<Integer> sockets() {
        int cores = site.cores(host);
        return processor()
                .filter(_ -> !isStated(ScenarioField.HOST_SOCKETS))
                .flatMap(name -> name.cores()
                        .filter(each -> cores > 0 && cores % each == 0 && cores / each <= name.mostSockets())
                        .map(each -> cores / each))
                .or(() -> site.sockets(host))
                .or(this::listedSockets);
    }

    String text() {
        Optional<Integer> sockets = sockets();
        return describe(
                cores(sockets) + (hasSuccessorProcessor() ? " or more" : ""),
                processor()
                        .map(name -> fits(name, socketCount(sockets, site.cores(host)))
                                ? name
                                : ProcessorName.of(name.processor())));
    }

    /// Returns whether the cores were sized for a discontinued processor, whose successor may not offer that number.
    boolean hasSuccessorProcessor() {
        return site.cores(host) > 0
                && host.sizedLike().filter(old -> !old.equals(host.processor())).isPresent();
    }

    /// Returns whether the processor to order can have more cores than were sized.
    boolean mayHaveMoreCores() {
        return hasSuccessorProcessor() || unconfirmedModel().isPresent();
    }

    /// Returns the model that the user named for new hosts, if it is not known to have the cores of this host.
    Optional<ProcessorName> unconfirmedModel() {
        return processor()
                .filter(name -> isNamedForNewHosts(name) && !name.text().isEmpty() && !fits(name, sizes().sockets()));
    }

    private boolean isNamedForNewHosts(ProcessorName name) {
        return Stream.of(
                        site.design().values().given(),
                        site.design().scenario().target().values())
                .anyMatch(values -> values.get(NEW_HOSTS).equals(Optional.of(name)));
    }

    /// Returns whether the user stated a part of the new hosts, which then wins over the name of their processor.
    private boolean isStated(ScenarioField<?> field) {
        return site.design().values().chosen().contains(field);
    }

    /// A model has a fixed number of cores: those in its name, or else those of the owned hosts that have it.
    private boolean fits(ProcessorName name, int sockets) {
        InfrastructureDesign design = site.design();
        Holdings given = design.values().given();
        if (site.cores(host) == 0
                || (isNamedForNewHosts(name)
                        && isStated(
                                site.primary() ? ScenarioField.HOST_CORES : ScenarioField.SECOND_SITE_HOST_CORES))) {
            return true;
        }
        if (name.cores().isPresent() || isNamedForNewHosts(name)) {
            return name.cores().equals(Optional.of(site.cores(host) / sockets))
                    && (sockets <= name.mostSockets() || isStated(ScenarioField.HOST_SOCKETS));
        }
        Optional<Integer> ownedSockets = given.get(ScenarioField.HOST_SOCKETS)
                .or(() -> Optional.of(design.layout().readings().sockets()).filter(count -> count > 0));
        Stream<Integer> ownedCores = design.scenario().actual().hosts().isEmpty()
                ? given.get(ScenarioField.HOST_CORES).stream()
                : design.scenario().actual().hosts().stream()
                        .filter(owned -> owned.processor().optional().equals(Optional.of(name.processor())))
                        .flatMap(owned -> owned.cores().optional().stream());
        return ownedCores
                .map(cores -> cores / socketCount(ownedSockets, cores))
                .distinct()
                .toList()
                .equals(List.of(site.cores(host) / sockets));
    }

    private static int socketCount(Optional<Integer> known, int cores) {
        // Processors of fewer than 8 cores would need more licenses than the bill lists.
        return known.filter(count -> cores % count == 0)
                .orElse(cores >= 16 && cores % 4 == 0 ? HostPurchases.SOCKETS : 1);
    }

    /// Returns the text in the key of the price. Stored prices do not depend on the sockets of an inventory,
    /// or on the successor of a discontinued processor.
    String pricedAs() {
        // Hosts of unknown size may differ between the sites.
        String where = site.memory(host) == 0 && !site.primary() ? " (second site)" : "";
        return PurchaseKind.HOST.priceName(describe(cores(site.sockets(host)), plannedProcessor()) + where);
    }

    /// Returns the sockets of the owned hosts if this one is like them and the bill has the licenses for them.
    private Optional<Integer> listedSockets() {
        int cores = site.cores(host);
        return Optional.of(site.design().layout().readings().sockets())
                .filter(count -> count > 0
                        && site.primary()
                        && site.ordered(host, NEW_HOSTS).isEmpty()
                        && site.owned().stream().anyMatch(owned -> owned.cores() == cores)
                        && CoreLicenses.forHost(Optional.of(count), cores)
                                == CoreLicenses.forHost(Optional.empty(), cores));
    }

    private String describe(String cores, Optional<ProcessorName> processor) {
        long memory = site.memory(host);
        return String.join(
                ", ",
                cores,
                processor.map(ProcessorName::display).orElse("processor not specified"),
                memory > 0 ? Phrases.size(memory) + " of memory" : "memory not specified",
                adapters());
    }

    private String cores(Optional<Integer> known) {
        int cores = site.cores(host);
        Optional<Integer> sockets = known.filter(count -> cores % count == 0);
        if (cores == 0) {
            return sockets.map(count -> Plural.of(count, "socket") + ", cores not specified")
                    .orElse("Sockets and cores not specified");
        }
        int count = socketCount(known, cores);
        return Plural.of(count, "socket") + (sockets.isPresent() ? "" : " (assumed)") + " × "
                + Plural.of(cores / count, "core");
    }

    /// Returns the processor to order, by the name that the scenario gives it; empty if it is only assumed.
    private Optional<ProcessorName> processor() {
        return site.design()
                .values()
                .stated()
                .get(NEW_HOSTS)
                .filter(name -> name.processor().equals(host.processor()))
                .or(() -> statedName(host.processor()))
                .or(() -> plannedProcessor().map(_ -> ProcessorName.of(host.processor())));
    }

    /// Returns the processor that the user named for new hosts, or else that of the owned hosts.
    private Optional<ProcessorName> plannedProcessor() {
        return site.ordered(host, NEW_HOSTS)
                .or(() -> site.design().values().given().get(NEW_HOSTS))
                .or(() -> statedName(host.withPlannedProcessor().processor()));
    }

    private Optional<ProcessorName> statedName(Processor processor) {
        return site.design().values().stated().get(PROCESSORS).orElse(List.of()).stream()
                .filter(name -> name.processor().equals(processor))
                .findFirst();
    }

    private String adapters() {
        DesignValues values = site.design().values();
        boolean decided =
                values.isStated(RDMA) || site.design().scenario().target().is(TargetHardware.Strategy.REPLACE);
        String rdma = values.isYes(RDMA) ? " with RDMA" : decided ? ", RDMA optional" : ", RDMA not specified";
        return HostPurchases.ADAPTERS + " network adapters of "
                + values.find(STORAGE_NETWORK)
                        .map(speed -> LinkSizing.format(speed) + (values.isStated(STORAGE_NETWORK) ? "" : " (assumed)"))
                        .orElse("unspecified speed")
                + rdma;
    }
}
