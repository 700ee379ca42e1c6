package io.faultline.console.cmdlet.replica;

import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.CimSession;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.fabric.HostId;
import io.faultline.fabric.command.Command;
import java.util.ArrayList;
import java.util.List;

/// Opens a port with `New-NetFirewallRule`. Custom rules are not stored, so it enables the port's built-in rule.
final class NewFirewallRule {
    private NewFirewallRule() {}

    static Cmdlet cmdlet() {
        return Cmdlet.of(
                        "New-NetFirewallRule",
                        Module.NET_SECURITY,
                        "Opens the port of live migration or of a Hyper-V Replica listener. This simulator enables the built-in rule for that port.",
                        "New-NetFirewallRule -DisplayName 'Live migration' -Protocol TCP -LocalPort 6600 -CimSession HV02",
                        (Body.Action) NewFirewallRule::open,
                        Parameter.of("DisplayName", Names.OTHER, "Specifies the display name, which is not stored.")
                                .required(),
                        Parameter.of(
                                "Name",
                                Names.OTHER,
                                "Specifies the name. This parameter has no effect in this simulator."),
                        Parameter.of(
                                "Group",
                                Names.OTHER,
                                "Specifies the rule group. This parameter has no effect in this simulator."),
                        Parameter.of(
                                "Enabled", Names.OTHER, "Specifies whether the rule is enabled, which must be True."),
                        CimSession.parameter())
                .withParameters(FirewallScope.PARAMETERS);
    }

    static List<Command> open(Call call) {
        FirewallScope.require(call, "Enabled", "True");
        if (!call.has("LocalPort") || !call.has("Protocol")) {
            throw call.notSupported("A rule without a protocol and a local port", "Specify both.");
        }
        List<Command> commands = new ArrayList<>();
        for (HostId host : CimSession.hosts(call)) {
            List<FirewallRule> rules = FirewallRule.knownTo(call).stream()
                    .filter(rule -> FirewallScope.includesPort(call, rule.port(call.state(), host)))
                    .toList();
            if (rules.isEmpty()) {
                throw call.notSupported(
                        "A rule for port " + String.join(", ", call.texts("LocalPort")),
                        "The firewall filters only live migration and Hyper-V Replica.");
            }
            rules.forEach(rule -> FirewallScope.verify(call, host, rule));
            for (FirewallRule rule : rules) {
                call.warn("This simulator enables the rule '" + rule.displayName() + "' instead of creating '"
                        + call.text("DisplayName").orElse("")
                        + "'. To close the port again, disable the built-in rule.");
                commands.add(rule.set(host, true));
            }
        }
        return commands;
    }
}
