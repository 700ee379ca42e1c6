package io.faultline.audit;

import io.faultline.audit.RecoveryAudit.Link;
import java.util.OptionalDouble;
import tools.jackson.databind.JsonNode;

/// Checks that a passing design has room for its replication logs, or says that it needs more.
record LogSpaceAudit(Customer customer, Design design, Findings.Scope scope) {
    private static final String RULE = "DST-024";

    void run() {
        for (Link link : Link.ALL) {
            var replicated = new Demand(
                    customer,
                    design.vmsWith(
                            link.senders(design).and(requirement -> Design.usesOneOf(requirement, link.technology()))));
            if (replicated.disks() > 0 && replicated.sustainedWrites() > 0) {
                design.known(link.key()).ifPresent(bits -> link(link, replicated, bits / 8));
            }
        }
    }

    private void link(Link link, Demand replicated, double bytesPerSecond) {
        scope.require(
                "log space is judged",
                design.requirements()
                        .flatMap(requirement -> requirement.path("trace").valueStream())
                        .anyMatch(check -> check.path("rule").asString().equals(RULE)));
        if (design.hasLimit(RULE) || design.isStretched()) {
            return;
        }
        var capacity = new CapacityAudit(customer, design, scope);
        double disks = Demand.ofAll(customer).disks();
        double backlog = backlog(link, replicated, bytesPerSecond);
        primaryBytes(capacity).ifPresent(bytes -> {
            scope.atLeast("space for a backlog", bytes - disks, backlog);
            // The first copy is made before the VMs grow.
            scope.atLeast(
                    "space during the initial copy",
                    bytes - disks / customer.growth(),
                    initialWrites(replicated, bytesPerSecond));
        });
        if (link.key().equals("betweenSites") && capacity.ownedStorage() > 0) {
            scope.atLeast(
                    "space for logs, second site",
                    capacity.ownedStorage() + design.orderedStorage(Design.SECOND) - capacity.secondSiteStorage(),
                    backlog);
        }
    }

    private OptionalDouble primaryBytes(CapacityAudit capacity) {
        if (design.bill(Design.PRIMARY, "Shared storage").findAny().isPresent()) {
            return OptionalDouble.of(design.orderedStorage(Design.PRIMARY));
        }
        return design.blueprint.at("/cluster").has("storageSpacesDirect")
                        && design.known("capacityDriveSize").isPresent()
                ? capacity.poolBytes().findFirst()
                : OptionalDouble.empty();
    }

    /// Returns the writes of the shortest cycle, or what a stated peak leaves unsent if that is more.
    private double backlog(Link link, Demand replicated, double bytesPerSecond) {
        double cycle = new RecoveryAudit(customer, design, scope)
                .periodic(link).stream()
                        .map(requirement -> requirement.path("replicationFrequency"))
                        .filter(JsonNode::isString)
                        .mapToDouble(frequency -> Quantities.parse(frequency.asString()))
                        .min()
                        .orElse(0);
        return Math.max(
                replicated.sustainedWrites() * cycle,
                (replicated.peakWrites() - bytesPerSecond) * customer.number("have.peakDuration", 0));
    }

    /// The copy gets the bandwidth that the writes leave. A disk cannot differ from its copy by more than its size.
    private double initialWrites(Demand replicated, double bytesPerSecond) {
        if (design.json.at("/values/replicasSeeded/value").asString("").equals("yes")) {
            return 0;
        }
        double writes = replicated.sustainedWrites();
        double seconds = replicated.disks() / customer.growth() / (bytesPerSecond - writes);
        double rate = writes / customer.sum(replicated.selected(), Customer.Vm::average);
        return customer.sum(replicated.selected(), vm -> Math.min(vm.disk(), vm.average() * rate * seconds));
    }
}
