package io.faultline.planning.assessment.purchase;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.OrganizationPolicy;
import io.faultline.advisor.Piece;
import io.faultline.advisor.Processor;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ScenarioField;
import io.faultline.planning.assessment.check.CheckContext;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.bill.PurchaseNote;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.ChangeKind;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Says what to reconsider before the hosts of a design are ordered.
public final class HostPurchaseNotes {

    private static final String VCPU_RATIO_RULE = "DCU-001";

    private HostPurchaseNotes() {}

    public static List<PurchaseNote> of(InfrastructureDesign design, List<Change> changes) {
        return Stream.of(
                        mixedGenerations(design, changes),
                        planningRatio(design, changes).stream(),
                        unconfirmedModels(design, changes))
                .flatMap(notes -> notes)
                .toList();
    }

    /// Follows a change that orders current processors for hosts that join older ones.
    private static Stream<PurchaseNote> mixedGenerations(InfrastructureDesign design, List<Change> changes) {
        boolean mixed = changes.stream().anyMatch(change -> change.kind() == ChangeKind.HOST_MODEL)
                && design.hosts().stream().anyMatch(host -> host.runsProduction() && !host.isNew());
        return design.hosts().stream()
                .filter(host -> mixed && host.runsProduction())
                .flatMap(host -> host.sizedLike().filter(old -> !old.equals(host.processor())).stream())
                .map(Processor::generation)
                .limit(1)
                .map(
                        generation -> new PurchaseNote(
                                PurchaseNote.Kind.HOST_ADVICE,
                                generation + " is no longer sold: consider Hardware > Replace.",
                                generation
                                        + " is no longer sold, so the added hosts have current processors. Live migration between the generations needs compatibility mode. Before ordering, compare with replacing all hosts."));
    }

    /// The bill gives the generation and the cores in place of a model whose cores it cannot confirm.
    private static Stream<PurchaseNote> unconfirmedModels(InfrastructureDesign design, List<Change> changes) {
        return SiteHosts.both(design, changes).stream()
                .flatMap(site -> site.bought().stream().map(host -> new HostSpecification(site, host)))
                .flatMap(host -> host.unconfirmedModel().stream()
                        .map(name -> "Order " + name.text() + " only if it has at least "
                                + host.sizes().cores() / host.sizes().sockets() + " cores."))
                .limit(1)
                .map(
                        text -> new PurchaseNote(
                                PurchaseNote.Kind.HOSTS,
                                text,
                                text
                                        + " To size the hosts for this model, add its cores to the name, such as 16C, and replace or extend them."));
    }

    private static Optional<PurchaseNote> planningRatio(InfrastructureDesign design, List<Change> changes) {
        boolean decisive = changes.stream()
                .filter(change -> change.piece() == Piece.HOSTS)
                .flatMap(change -> change.causes().stream())
                .anyMatch(cause -> cause.rule().equals(VCPU_RATIO_RULE));
        OrganizationPolicy policy = design.scenario().policy();
        if (!decisive || policy.vcpusPerCore().isPresent()) {
            return Optional.empty();
        }
        int limit = design.limits().get(ProductLimit.VCPUS_PER_CORE);
        List<SiteHosts> sites = Stream.of(true, false)
                .map(primary -> SiteHosts.of(design, changes, primary))
                .filter(site -> !site.bought().isEmpty() && exceeds(site, 1, limit))
                .toList();
        if (sites.isEmpty()) {
            return Optional.empty();
        }
        int headroom = policy.newHardwareHeadroomPercent();
        BigDecimal reduced = BigDecimal.valueOf(limit * (100L - headroom), 2).stripTrailingZeros();
        String assumption = headroom == 0 || sites.stream().anyMatch(site -> exceeds(site, 0, reduced.doubleValue()))
                ? "Hosts sized at " + limit + " vCPUs per core"
                : "Hosts sized at " + reduced.toPlainString() + " vCPUs per core (" + limit + ", less " + headroom
                        + "% headroom)";
        int load = design.layout().readings().cpuLoadPercent();
        return Optional.of(
                new PurchaseNote(
                        PurchaseNote.Kind.HOST_ADVICE,
                        assumption + (load == 0 ? "." : "; measured load is " + load + "%."),
                        assumption + ", a planning value and not a Hyper-V limit. "
                                + (load == 0
                                        ? ""
                                        : "The inventory shows " + load
                                                + "% CPU load with all hosts up, which may not be the peak. ")
                                + "If the peak load allows it, set a higher ratio in the policy; fewer hosts may then suffice."));
    }

    /// Returns whether a site that has so many hosts fewer still runs, but exceeds a ratio.
    private static boolean exceeds(SiteHosts site, int fewerHosts, double vcpusPerCore) {
        InfrastructureDesign design = site.design();
        var context = new CheckContext(design, design.limits());
        int spare = site.primary() && !design.topology().stretched() ? context.spareHosts() : 0;
        int cores = site.all().stream()
                .mapToInt(site::cores)
                .sorted()
                .limit(Math.max(0, site.all().size() - spare - fewerHosts))
                .sum();
        Holdings stated = design.values().stated();
        return cores > 0
                && stated.get(ScenarioField.VCPUS)
                        .filter(vcpus -> (double) stated.grown(vcpus) > cores * vcpusPerCore)
                        .isPresent();
    }
}
