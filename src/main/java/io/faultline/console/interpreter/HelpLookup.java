package io.faultline.console.interpreter;

import io.faultline.console.ShellFailure;
import io.faultline.console.budget.Budget;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.fault.IncidentCmdlets;
import io.faultline.console.rows.Wildcard;
import io.faultline.console.syntax.Span;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Finds the help that `Get-Help` shows.
@NullMarked
final class HelpLookup {

    private HelpLookup() {}

    static String help(Call call) {
        Budget.work(4L * Catalog.all().size());
        String name = call.text("Name").orElse("*");
        if (Wildcard.isPattern(name)) {
            return HelpText.list(Catalog.listed(call.variables().options())
                    .filter(c -> Wildcard.matches(name, c.name()))
                    .toList());
        }
        Span at =
                new Span(call.where().line(), call.where().from(), call.where().to());
        Optional<Cmdlet> cmdlet = Catalog.find(name)
                .map(found -> IncidentCmdlets.described(found, call.variables().options())
                        .orElseThrow(() -> IncidentCmdlets.unavailable(found, at)));
        String word = name.toLowerCase(Locale.ROOT);
        List<Cmdlet> about = cmdlet.isPresent() || word.contains("-")
                ? List.of()
                : Catalog.listed(call.variables().options())
                        .filter(c -> (c.name() + " " + c.synopsis())
                                .toLowerCase(Locale.ROOT)
                                .contains(word))
                        .toList();
        return about.isEmpty()
                ? HelpText.of(cmdlet.orElseThrow(() -> new ShellFailure(Missing.error(name, at))))
                : HelpText.list(about);
    }
}
