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
import java.util.Arrays;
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
                Parameter.of("Name", Names.OTHER, "Specifies the name, which is not stored."),
                Parameter.of("LocalPort", Names.OTHER, "Specifies the ports.")
                        .list()
                        .required(),
                Parameter.of("Protocol", Names.OTHER, "Specifies the protocol, which must be TCP.")
                        .required(),
                Parameter.of("Direction", Names.OTHER, "Specifies the direction, which must be Inbound."),
                Parameter.of("Action", Names.OTHER, "Specifies the action, which must be Allow."),
                Parameter.of("Enabled", Names.OTHER, "Specifies whether the rule is enabled, which must be True."),
                Parameter.of("Profile", Names.OTHER, "Specifies the profiles, which must include Domain or Any.")
                        .list(),
                CimSession.parameter());
    }

    private static List<Command> open(Call call) {
        require(call, "Protocol", "TCP", "6");
        require(call, "Direction", "Inbound");
        require(call, "Action", "Allow");
        require(call, "Enabled", "True");
        require(call, "Profile", "Any", "Domain");
        List<Command> commands = new ArrayList<>();
        for (HostId host : CimSession.hosts(call)) {
            for (String port : call.texts("LocalPort")) {
                FirewallRule rule = Arrays.stream(FirewallRule.values())
                        .filter(known -> port.equals(Integer.toString(known.port(call.state(), host))))
                        .findFirst()
                        .orElseThrow(() -> call.notSupported(
                                "A rule for port " + port,
                                "The firewall filters only live migration and Hyper-V Replica."));
                call.warn("This simulator enables the rule '" + rule.displayName() + "' instead of creating another.");
                commands.add(rule.set(host, true));
            }
        }
        return commands;
    }

    private static void require(Call call, String parameter, String... supported) {
        List<String> values = call.texts(parameter);
        if (!values.isEmpty()
                && values.stream().noneMatch(value -> Arrays.stream(supported).anyMatch(value::equalsIgnoreCase))) {
            throw call.notSupported(
                    "A rule with -" + parameter + " " + String.join(", ", values),
                    "Use -" + parameter + " " + supported[0] + ".");
        }
    }
}
