package io.faultline.console.cmdlet.replica;

import io.faultline.console.ShellError;
import io.faultline.console.ShellFailure;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.CimSession;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.Reachability;
import io.faultline.console.cmdlet.Remoting;
import io.faultline.console.rows.Cells;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Objects;
import io.faultline.fabric.HostId;
import io.faultline.fabric.command.Command;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Translates `netsh advfirewall firewall` into the parameters of the firewall cmdlets.
@NullMarked
final class Netsh {
    private static final String ARGUMENTS = "args";
    private static final String USAGE =
            "Use netsh advfirewall firewall with add rule, set rule or show rule, and name= or group=.";
    private static final Pattern COMMAND =
            Pattern.compile("adv\\w* fi\\w* (add rule|set rule new|show rule( verbose)?)");
    private static final Map<String, String> PARAMETERS = Map.ofEntries(
            Map.entry("name", "DisplayName"),
            Map.entry("group", "DisplayGroup"),
            Map.entry("dir", "Direction"),
            Map.entry("action", "Action"),
            Map.entry("enable", "Enabled"),
            Map.entry("protocol", "Protocol"),
            Map.entry("localport", "LocalPort"),
            Map.entry("remoteport", "RemotePort"),
            Map.entry("localip", "LocalAddress"),
            Map.entry("remoteip", "RemoteAddress"),
            Map.entry("profile", "Profile"),
            Map.entry("program", "Program"),
            Map.entry("service", "Service"),
            Map.entry("interfacetype", "InterfaceType"),
            Map.entry("edge", "EdgeTraversalPolicy"),
            Map.entry("description", "Description"));

    private record Request(String verb, Call call) {}

    private Netsh() {}

    static Cmdlet cmdlet() {
        return Cmdlet.of(
                "netsh",
                Module.WINDOWS,
                "Adds, sets or shows firewall rules, within the limits of the NetSecurity cmdlets. Only advfirewall firewall is supported in this simulator.",
                "netsh -r HV02 advfirewall firewall set rule group=Hyper-V new enable=yes",
                Body.returning(Netsh::commands, (_, after, _) -> output(parse(after))),
                Parameter.expression(ARGUMENTS, "Specifies the command and its settings.")
                        .at(0)
                        .list(),
                Parameter.of("r", Names.HOST, "Specifies the remote host."));
    }

    private static List<Command> commands(Call call) {
        Request request = parse(call);
        return switch (request.verb()) {
            case "add" -> NewFirewallRule.open(request.call());
            case "set" -> ListenerCmdlets.set(request.call());
            default -> List.of();
        };
    }

    private static Listing output(Request request) {
        return request.verb().equals("show")
                ? ListenerCmdlets.rules(request.call())
                : Listing.of(List.of(Objects.row("Ok.")));
    }

    private static Request parse(Call call) {
        Map<String, @Nullable Object> bound = new LinkedHashMap<>(call.bound());
        for (HostId host : CimSession.hosts(call, "r")) {
            if (!Reachability.reaches(call.state(), host)) {
                throw new ShellFailure(Remoting.silent(call, host));
            }
            bound.put("CimSession", List.of(host.name()));
        }
        List<String> words = new ArrayList<>();
        for (Object argument : Objects.list(call.value(ARGUMENTS))) {
            String[] pair = String.join(
                            ",",
                            Objects.list(argument).stream().map(Cells::text).toList())
                    .split("=", 2);
            String key = pair[0].toLowerCase(Locale.ROOT);
            String parameter = PARAMETERS.get(key);
            if (pair.length == 1) {
                words.add(key);
            } else if (parameter == null || (key.equals("name") && words.contains("new"))) {
                throw call.notSupported("The setting '" + key + "'", USAGE);
            } else {
                bound.put(parameter, List.of(value(call, key, pair[1])));
            }
        }
        Matcher command = COMMAND.matcher(String.join(" ", words));
        if (!command.matches() || !(bound.containsKey("DisplayName") || bound.containsKey("DisplayGroup"))) {
            throw call.notSupported("This netsh command", USAGE);
        }
        String verb = words.get(2);
        if (verb.equals("add") && !(bound.containsKey("Direction") && bound.containsKey("Action"))) {
            throw invalid(call, "One or more essential parameters were not entered.", "Specify dir= and action=.");
        }
        return new Request(verb, call.with(bound));
    }

    private static String value(Call call, String key, String text) {
        return switch (key + "=" + text.toLowerCase(Locale.ROOT)) {
            case "name=all" -> "*";
            case "dir=in" -> "Inbound";
            case "enable=yes" -> "True";
            case "enable=no" -> "False";
            case String _
            when key.equals("enable") ->
                throw invalid(call, "A specified value is not valid.", "Use enable=yes or enable=no.");
            default -> text;
        };
    }

    private static ShellFailure invalid(Call call, String message, String suggestion) {
        return call.fails(ShellError.Kind.CLUSTER, "InvalidArgument", "InvalidArgument", message, suggestion);
    }
}
