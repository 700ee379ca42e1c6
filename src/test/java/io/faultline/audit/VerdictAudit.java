package io.faultline.audit;

import io.faultline.audit.Customer.Group;
import io.faultline.audit.Customer.Source;
import io.faultline.audit.Customer.Vm;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/// Checks what a displayed Met promises, and that stated totals give a verdict and every quantity.
record VerdictAudit(Customer customer, Design design, Findings.Scope scope) {
    void run() {
        design.requirements()
                .filter(requirement ->
                        requirement.path("displayedVerdict").asString().equals("met"))
                .forEach(this::met);
        if (List.of("vmCount", "vmMemory", "vcpus", "vmStorage", "writes").stream()
                .allMatch(customer::knows)) {
            fullTotals();
        }
    }

    private void met(JsonNode requirement) {
        if (Design.usesOneOf(requirement, "AZURE_SITE_RECOVERY")) {
            scope.require("Met on a known link", design.known("toAzure").isPresent());
        }
        if (!Design.usesSecondSite(requirement)) {
            return;
        }
        scope.require("Met with its site", !design.isProposed("secondSite"));
        String permitted = customer.value("have.buy").orElse("");
        scope.require("Met on a known link", customer.has("have.betweenSites") || permitted.contains("line"));
        Set<String> unchecked = requirement
                .path("trace")
                .valueStream()
                .filter(check -> check.path("result").asString("").equals("not-checked"))
                .map(check -> check.path("rule").asString())
                .collect(Collectors.toSet());
        if (design.known("secondSiteStorage").isPresent() && customer.knows("vmStorage")) {
            scope.require("Met with checked storage", !unchecked.contains("DST-010"));
            if (!design.isStretched()) {
                scope.atLeast("Met for any shares", design.value("secondSiteStorage", 0), mostDisks());
            }
        }
        if (design.known("secondSiteHostCores").isPresent()
                && design.known("hostCores").isPresent()
                && customer.knows("vcpus")) {
            scope.require("Met with checked cores", !unchecked.contains("DCU-001"));
        }
    }

    /// Returns the most that the protected disks can be, given only what the customer stated.
    private double mostDisks() {
        Set<String> sized = customer.groups().stream()
                .filter(group -> group.stated().contains("storage"))
                .map(Group::name)
                .collect(Collectors.toSet());
        Predicate<Vm> known = vm -> customer.source() != Source.TOTALS || sized.contains(vm.group());
        boolean shares =
                customer.vms().stream().anyMatch(design.vmsAtSecondSite().and(known.negate()));
        return customer.growth() * customer.sum(design.vmsAtSecondSite().or(vm -> shares && !known.test(vm)), Vm::disk);
    }

    private void fullTotals() {
        List<String> questions = design.json
                .path("toCheck")
                .valueStream()
                .map(question -> question.path("text").asString())
                .filter(text -> text.contains("protected VMs have")
                        || text.contains("of the protected VMs")
                        || text.contains("of the replicated VMs"))
                .toList();
        scope.require("full totals give a verdict", questions.isEmpty(), questions);
        if (design.passes()) {
            List<String> open = design.bill()
                    .filter(line -> !line.has("quantity")
                            && !line.path("specification").asString().startsWith("Destination volume"))
                    .map(line -> line.path("item").asString())
                    .toList();
            scope.require(
                    "full totals give all quantities",
                    open.isEmpty() || design.known("hosts").isEmpty(),
                    open);
        }
    }
}
