package io.faultline.console.interpreter;

import io.faultline.console.ShellError;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.RealCmdlet;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Row;
import io.faultline.console.rows.Wildcard;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/// What there is, and how it is used.
final class LearningCmdlets {
    private LearningCmdlets() {}

    static List<Cmdlet> all() {
        return List.of(
                Cmdlet.of(
                        "Get-Command",
                        Module.CORE,
                        "Gets the cmdlets that are supported in this simulator.",
                        "Get-Command *Cluster*",
                        (Body.Query) LearningCmdlets::commands,
                        Parameter.of("Name", Names.CMDLET, "Specifies the cmdlet names. Wildcards are permitted.")
                                .at(0)
                                .list(),
                        Parameter.of("Module", Names.MODULE, "Specifies the module whose cmdlets to get.")
                                .list(),
                        Parameter.of("Verb", Names.OTHER, "Specifies the verb, such as Get.")
                                .list(),
                        Parameter.of("Noun", Names.OTHER, "Specifies the noun, such as VM.")
                                .list()),
                Cmdlet.of(
                        "Get-Alias",
                        Module.UTILITY,
                        "Gets the aliases of cmdlets.",
                        "Get-Alias gm",
                        (Body.Query) call -> Listing.of(Aliases.all().entrySet().stream()
                                .filter(alias -> wanted(call, "Name", alias.getKey()))
                                .filter(alias -> wanted(call, "Definition", alias.getValue()))
                                .map(alias -> Row.of(Kind.ALIAS)
                                        .with("CommandType", "Alias")
                                        .with("DisplayName", alias.getKey() + " -> " + alias.getValue())
                                        .with("Name", alias.getKey())
                                        .with("Definition", alias.getValue()))
                                .toList()),
                        Parameter.of("Name", Names.OTHER, "Specifies the alias names. Wildcards are permitted.")
                                .at(0)
                                .list(),
                        Parameter.of("Definition", Names.CMDLET, "Specifies the cmdlet whose aliases to get.")
                                .list()),
                Cmdlet.of(
                        "Import-Module",
                        Module.CORE,
                        "Imports a module. All modules are already loaded in this simulator.",
                        "Import-Module FailoverClusters",
                        (Body.Query) LearningCmdlets::loaded,
                        Parameter.of("Name", Names.MODULE, "Which.")
                                .at(0)
                                .list()
                                .required(),
                        Parameter.flag("Force", "Imports the module again."),
                        Parameter.flag(
                                "DisableNameChecking",
                                "Omits warnings about unapproved verbs. " + Parameter.ALWAYS_IN_EFFECT),
                        Parameter.flag("Global", "Imports into the global scope. " + Parameter.ALWAYS_IN_EFFECT)),
                Cmdlet.of(
                        "ImportSystemModules",
                        Module.CORE,
                        "Does nothing, as in Windows PowerShell 5.1. Older scripts call it to load all modules.",
                        "ImportSystemModules",
                        (Body.Query) call -> Listing.of(List.of())),
                Cmdlet.of(
                        "Clear-Host",
                        Module.CORE,
                        "Clears the console. Equivalent to Ctrl+L. The command history remains available with the Up Arrow key.",
                        "Clear-Host",
                        (Body.Answer) call -> ""),
                Cmdlet.of(
                        "Get-Module",
                        Module.CORE,
                        "Gets the modules and their cmdlets.",
                        "Get-Module",
                        (Body.Query) LearningCmdlets::modules,
                        Parameter.of("Name", Names.MODULE, "Specifies the module names. Wildcards are permitted.")
                                .at(0)
                                .list(),
                        Parameter.flag("ListAvailable", "Lists all installed modules. This simulator always does so.")),
                Cmdlet.of(
                        "Get-Help",
                        Module.CORE,
                        "Displays help for a cmdlet.",
                        "Get-Help Suspend-ClusterNode",
                        (Body.Answer) HelpText::help,
                        Parameter.of(
                                        "Name",
                                        Names.CMDLET,
                                        "Specifies the cmdlet. By default, all cmdlets are listed with a short description.")
                                .at(0)
                                .piped(Kind.COMMAND),
                        Parameter.flag("Full", "Displays the complete help. This simulator always does so."),
                        Parameter.flag("Examples", "Displays examples. This simulator always does so.")));
    }

    private static boolean wanted(Call call, String parameter, String name) {
        List<String> patterns = call.texts(parameter);
        return patterns.isEmpty() || patterns.stream().anyMatch(p -> Wildcard.matches(p, name));
    }

    private static Listing commands(Call call) {
        for (String name : call.texts("Name")) {
            if (Catalog.find(name).isEmpty() && RealCmdlet.find(name).isPresent()) {
                call.warn(name + " exists on Windows, but is not supported in this simulator.");
            }
        }
        return Listing.of(Stream.concat(call.variables().functions().stream(), cmdlets(call))
                .filter(c -> wanted(call, "Name", c.name()))
                .filter(c -> wanted(
                        call,
                        "Module",
                        c.body() instanceof Body.Script ? "" : c.module().toString()))
                .filter(c -> wanted(call, "Verb", RealCmdlet.verb(c.name())))
                .filter(c -> wanted(call, "Noun", c.name().substring(c.name().indexOf('-') + 1)))
                .map(c -> Row.of(Kind.COMMAND)
                        .with("CommandType", c.body() instanceof Body.Script ? "Function" : "Cmdlet")
                        .with("Name", c.name())
                        .with("Source", c.body() instanceof Body.Script ? "" : c.module()))
                .toList());
    }

    /// Nothing, unless there is no such module.
    private static Listing loaded(Call call) {
        for (String name : call.texts("Name")) {
            boolean known = Arrays.stream(Module.values()).anyMatch(m -> Wildcard.matches(name, m.toString()))
                    || RealCmdlet.modules().stream().anyMatch(name::equalsIgnoreCase);
            if (!known) {
                throw call.fails(
                        ShellError.Kind.STATE,
                        "Modules_ModuleNotFound",
                        "Modules_ModuleNotFound",
                        "The specified module '" + name
                                + "' was not loaded because no valid module file was found in any module directory.",
                        "Run Get-Module to list the modules.");
            }
        }
        return Listing.of(List.of());
    }

    private static Listing modules(Call call) {
        return Listing.of(Arrays.stream(Module.values())
                .filter(m -> wanted(call, "Name", m.toString()))
                .map(m -> Row.of(Kind.MODULE)
                        .with("ModuleType", "Manifest")
                        .with("Name", m)
                        .with(
                                "ExportedCommands",
                                cmdlets(call)
                                        .filter(c -> c.module() == m)
                                        .map(Cmdlet::name)
                                        .toList()))
                .toList());
    }

    private static Stream<Cmdlet> cmdlets(Call call) {
        return Catalog.listed(call.variables().options());
    }
}
