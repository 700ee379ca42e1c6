package io.faultline.audit;

import io.faultline.audit.Design.Host;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/// Checks the link, the RPO and the RTO of a passing design, from below and from above.
record RecoveryAudit(Customer customer, Design design, Findings.Scope scope) {
    static final double LINK_HEADROOM = 1.3;
    private static final double MARGIN = 0.9;

    /// The replication to the second site or to Azure.
    record Link(String key, BiPredicate<Design, JsonNode> carries, String technology) {
        static final List<Link> ALL = List.of(
                new Link("betweenSites", Design::sendsToSecondSite, "HYPER_V_REPLICA"),
                new Link(
                        "toAzure",
                        (_, requirement) -> Design.usesOneOf(requirement, "AZURE_SITE_RECOVERY"),
                        "AZURE_SITE_RECOVERY"));

        Predicate<JsonNode> senders(Design design) {
            return requirement -> carries.test(design, requirement);
        }
    }

    void run() {
        design.requirements().forEach(this::targets);
        for (Link link : Link.ALL) {
            if (design.requirements().anyMatch(link.senders(design))) {
                design.known(link.key()).ifPresent(speed -> link(link, speed));
            }
        }
        design.requirements()
                .filter(requirement -> requirement.at("/expected/rto").isString())
                .forEach(this::downtime);
    }

    private void targets(JsonNode requirement) {
        for (String objective : List.of("rpo", "rto")) {
            seconds(requirement, "/target/" + objective)
                    .ifPresent(target -> seconds(requirement, "/expected/" + objective)
                            .ifPresent(expected -> scope.atLeast("target holds", target, expected)));
        }
    }

    static Optional<Double> seconds(JsonNode requirement, String path) {
        return Optional.of(requirement.at(path))
                .filter(JsonNode::isString)
                .map(time -> Quantities.parse(time.asString()));
    }

    private void link(Link link, double speed) {
        var demand = new Demand(customer, design.vmsWith(link.senders(design)));
        if (demand.sustainedWrites() == 0) {
            return;
        }
        boolean grows = design.isProposed(link.key()) || (!design.hasLimit("DRP-020") && demand.peakWrites() > 0);
        scope.atLeast("link", speed, demand.sustainedWrites() * 8 * LINK_HEADROOM * (grows ? customer.growth() : 1));
        if (design.uses("STORAGE_REPLICA", "STRETCHED_CLUSTER")) {
            scope.atLeast("synchronous link", speed, demand.peakWrites() * 8 * LINK_HEADROOM);
        }
        List<JsonNode> periodic = periodic(link);
        replay(link)
                .ifPresent(replay -> periodic.stream().limit(1).forEach(requirement -> {
                    double frequency =
                            seconds(requirement, "/replicationFrequency").orElseThrow();
                    double age = replay.worstAge(speed, (int) frequency, customer.isSampled() ? 2 : 1);
                    double expected = seconds(requirement, "/expected/rpo").orElseThrow();
                    scope.atLeast("RPO covers the replay", expected * 1.02 + 2, age);
                    if (customer.isSampled()
                            || customer.vms().stream()
                                            .map(Customer.Vm::averageKb)
                                            .distinct()
                                            .count()
                                    == 1) {
                        scope.atLeast("RPO is close to the replay", 1.25 * age + frequency, expected);
                    }
                }));
    }

    List<JsonNode> periodic(Link link) {
        return design.requirements()
                .filter(requirement ->
                        Design.isAbout(requirement, "siteDisaster") && Design.usesOneOf(requirement, link.technology()))
                .toList();
    }

    /// Returns the writes on a link, if they are fully known and all of them are replicated at one frequency.
    Optional<Replay> replay(Link link) {
        var demand = new Demand(customer, design.vmsWith(link.senders(design)));
        if (design.requirements()
                                .filter(link.senders(design))
                                .map(requirement -> requirement.path("replicationFrequency"))
                                .distinct()
                                .count()
                        != 1
                || periodic(link).isEmpty()
                || demand.peakWrites() == 0) {
            return Optional.empty();
        }
        if (customer.isSampled()) {
            return Optional.of(new Replay(customer.samples(demand.selected()), Customer.SAMPLE_SECONDS));
        }
        return customer.peakFactor() == 1 || customer.has("have.peakDuration")
                ? Optional.of(Replay.ofPeak(
                        demand.sustainedWrites(), demand.peakWrites(), customer.number("have.peakDuration", 0)))
                : Optional.empty();
    }

    private void downtime(JsonNode requirement) {
        double expected = seconds(requirement, "/expected/rto").orElseThrow();
        double boot = design.value("guestBoot", 45);
        if (!customer.knows("vmCount") || design.isStretched()) {
            return;
        }
        if (Design.isAbout(requirement, "siteDisaster")
                && Design.usesOneOf(requirement, "HYPER_V_REPLICA")
                && design.known("secondSiteHosts").isPresent()) {
            int fullest = design.replicasBySecondSiteHost().stream()
                    .mapToInt(List::size)
                    .max()
                    .orElse(0);
            double rto = design.value("decision", 900) + design.value("failoverTime", 60) + batches(fullest) * boot;
            scope.require("site RTO", Math.abs(rto - expected) < 1, rto, expected);
        }
        if (Design.usesOneOf(requirement, "FAILOVER_CLUSTERING")
                && design.known("hosts").isPresent()) {
            List<Host> hosts = design.productionHosts();
            int fullest =
                    hosts.stream().mapToInt(host -> host.vms().size()).max().orElseThrow();
            int idle = (int) hosts.stream().filter(host -> host.vms().isEmpty()).count();
            // A cluster restarts each VM on the node with the fewest roles, so an idle node takes nearly all.
            int next = hosts.stream()
                    .mapToInt(host -> host.vms().size())
                    .filter(count -> count > 0)
                    .min()
                    .orElseThrow();
            int least =
                    idle == 1 && hosts.size() > 2 ? Math.min(fullest, next) : Math.ceilDiv(fullest, hosts.size() - 1);
            double restart = expected - design.value("resiliencyPeriod", 0);
            scope.require(
                    "host RTO",
                    restart >= batches(least) * boot + 5
                            && restart
                                    <= batches(fullest) * boot
                                            + 240
                                                    * (design.origin("resiliencyPeriod")
                                                                    .isEmpty()
                                                            ? 1
                                                            : 0)
                                            + 20,
                    restart,
                    fullest,
                    hosts.size());
            margin(
                    requirement,
                    expected,
                    design.isProposed("resiliencyPeriod") && design.value("resiliencyPeriod", 0) > 0);
        } else if (Design.isAbout(requirement, "siteDisaster") && Design.usesOneOf(requirement, "HYPER_V_REPLICA")) {
            margin(requirement, expected, design.isProposed("decision") && design.value("decision", 0) > 300);
        }
    }

    /// A setting that is chosen, and could be shorter, leaves a margin.
    private void margin(JsonNode requirement, double expected, boolean chosen) {
        seconds(requirement, "/target/rto")
                .filter(_ -> chosen)
                .ifPresent(target -> scope.atLeast("margin of a setting", target * MARGIN, expected));
    }

    private double batches(int vms) {
        return Math.max(1, Math.ceil(vms / design.value("concurrentVmStarts", 20)));
    }
}
