package io.faultline.console.cmdlet.replica;

import io.faultline.console.ShellError;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.rows.Row;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The parameters of `Get-NetFirewallRule` that select rules by a property of the same name.
@NullMarked
final class FirewallFilters {
    private static final List<Parameter> FILTERS = List.of(
            filter("Enabled", "True", "False"),
            filter("Direction", "Inbound", "Outbound"),
            filter("Action", "NotConfigured", "Allow", "Block"));

    private FirewallFilters() {}

    private static Parameter filter(String name, String... values) {
        return Parameter.choice(
                        name,
                        "Microsoft.PowerShell.Cmdletization.GeneratedTypes.NetSecurity." + name,
                        values,
                        "Gets only the rules whose " + name + " property has one of these values.")
                .list();
    }

    static Cmdlet addTo(Cmdlet base) {
        return base.withParameters(FILTERS);
    }

    /// Returns the matching rules. As on Windows, finding none is an error.
    static List<Row> apply(Call call, List<Row> rules) {
        List<String> given =
                FILTERS.stream().map(Parameter::name).filter(call::has).toList();
        List<Row> matching = rules.stream()
                .filter(rule -> given.stream()
                        .allMatch(name ->
                                call.texts(name).stream().anyMatch(String.valueOf(rule.get(name))::equalsIgnoreCase)))
                .toList();
        if (matching.isEmpty()) {
            throw call.fails(
                    ShellError.Kind.STATE,
                    "CmdletizationQuery_NotFound",
                    "ObjectNotFound",
                    "No matching MSFT_NetFirewallRule objects found.",
                    "Only the live migration and Hyper-V Replica rules are simulated.");
        }
        return matching;
    }
}
