package io.faultline.result;

import io.faultline.advisor.Technology;
import io.faultline.advisor.Workload;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.DesignTopic;
import io.faultline.design.DesignVm;
import io.faultline.design.InfrastructureDesign;
import io.faultline.result.verdict.Check;
import io.faultline.result.verdict.Phrases;
import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The VMs of an inventory that have no workload type, so that no rule for an application has judged them.
///
/// Their names give hints only, and never change a design or a verdict.
@NullMarked
public record UntypedVms(InfrastructureDesign design) {

    private static final Pattern EXCHANGE = Pattern.compile("(?i)exch|mbx");

    /// Only at the end of a name, because a prefix such as `DC1-` usually means a datacenter.
    private static final Pattern DOMAIN_CONTROLLER = Pattern.compile("(?i)(?<![a-z])(ad|ro)?dc[-_ ]?\\d*$");

    /// Returns the item for the Not checked list; empty if every VM has a type.
    public Optional<Check> notChecked() {
        long count = vms().count();
        if (count == 0) {
            return Optional.empty();
        }
        String text = "the support rules for Exchange Server, SQL Server and domain controllers were not applied to "
                + Plural.of(count, "VM") + " of the type Other. Put such servers in groups of their type. "
                + String.join(" ", risks());
        return Optional.of(Check.withoutRule(CheckOutcome.NOT_CHECKED, DesignTopic.OTHER, "")
                .withText(text.strip(), "Workload types"));
    }

    /// Returns a warning for each application that the names suggest and that the design would treat wrongly.
    public List<String> risks() {
        List<String> risks = new ArrayList<>();
        List<String> exchange = names(
                vms().filter(vm -> design.group(vm).technologies().containsValue(Technology.HYPER_V_REPLICA)),
                EXCHANGE);
        if (!exchange.isEmpty()) {
            risks.add(
                    "Judging by name, " + Phrases.shortList(exchange)
                            + " may run Exchange Server, which does not support Hyper-V Replica. If so, use a group of that type and assess again.");
        }
        List<String> controllers = names(vms(), DOMAIN_CONTROLLER);
        if (!controllers.isEmpty()) {
            risks.add(
                    "Judging by name, " + Phrases.shortList(controllers)
                            + " may run Active Directory. Keep domain controllers on different hosts and start them first; this design does not ensure either.");
        }
        return risks;
    }

    private Stream<DesignVm> vms() {
        return design.hasActualVms() && !design.technologies().isEmpty()
                ? design.vms().stream().filter(vm -> design.group(vm).kind() == Workload.Kind.OTHER)
                : Stream.empty();
    }

    private static List<String> names(Stream<DesignVm> vms, Pattern pattern) {
        return vms.map(DesignVm::name).filter(pattern.asPredicate()).toList();
    }
}
