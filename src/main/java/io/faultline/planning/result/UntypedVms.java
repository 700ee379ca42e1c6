package io.faultline.planning.result;

import io.faultline.advisor.Workload;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.DesignTopic;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.verdict.Check;
import io.faultline.units.Plural;
import java.util.Optional;

/// The VMs of an inventory that have no workload type, so that no rule for an application has judged them.
record UntypedVms(InfrastructureDesign design) {
    /// Returns the item for the Not checked list; empty if every VM has a type.
    Optional<Check> notChecked() {
        long count = design.hasActualVms() && !design.technologies().isEmpty()
                ? design.vms().stream()
                        .filter(vm -> design.group(vm).kind() == Workload.Kind.OTHER)
                        .count()
                : 0;
        if (count == 0) {
            return Optional.empty();
        }
        String text = "the support rules for Exchange Server, SQL Server and domain controllers were not applied to "
                + Plural.of(count, "VM") + " that no group assigns to one of these types.";
        return Optional.of(Check.withoutRule(CheckOutcome.NOT_CHECKED, DesignTopic.OTHER, "")
                .withText(text, "Workload types"));
    }
}
