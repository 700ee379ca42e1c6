package io.faultline.console.interpreter;

import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Mistakes;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.RealCmdlet;
import io.faultline.console.cmdlet.RealCmdlet.RealParameter;
import io.faultline.console.cmdlet.host.Substitutes;
import io.faultline.console.syntax.Element;
import io.faultline.console.syntax.Invocation;
import io.faultline.console.syntax.Span;
import java.util.List;
import java.util.Map;

/// Which parameter of a cmdlet a name means.
record ParameterNames(Cmdlet cmdlet) {
    /// Parameters that Windows PowerShell 5.1 lacks. Only their full names count, so that no prefix becomes ambiguous.
    private static final Map<String, List<String>> POWERSHELL_7 = Map.ofEntries(
            Map.entry("ConvertFrom-Json", List.of("AsHashtable", "Depth", "NoEnumerate", "DateKind")),
            Map.entry("ConvertTo-Csv", List.of("UseQuotes", "QuoteFields", "NoHeader", "IncludeTypeInformation")),
            Map.entry("ConvertTo-Json", List.of("AsArray", "EnumsAsStrings", "EscapeHandling")),
            Map.entry("Export-Csv", List.of("UseQuotes", "QuoteFields", "NoHeader", "IncludeTypeInformation")),
            Map.entry("ForEach-Object", List.of("Parallel", "ThrottleLimit", "TimeoutSeconds", "AsJob")),
            Map.entry("Get-Date", List.of("AsUTC", "UnixTimeSeconds")),
            Map.entry("Import-Module", List.of("UseWindowsPowerShell", "SkipEditionCheck")),
            Map.entry("Test-Connection", List.of("TargetName", "TimeoutSeconds", "TcpPort")),
            Map.entry("Measure-Object", List.of("AllStats")),
            Map.entry("Select-Object", List.of("SkipIndex", "CaseInsensitive")),
            Map.entry("Select-String", List.of("Raw", "NoEmphasis", "Culture")),
            Map.entry("Sort-Object", List.of("Stable")),
            Map.entry("Split-Path", List.of("Extension", "LeafBase")),
            Map.entry("Where-Object", List.of("Not")));

    /// Whether all that are named are there.
    void check(Invocation invocation) {
        for (Element element : invocation.elements()) {
            switch (element) {
                case Element.Flag flag -> find(flag.name(), flag.span());
                case Element.Bound bound -> find(bound.name(), bound.span());
                case Element.Positional _, Element.Splat _ -> {}
            }
        }
    }

    Parameter find(String name, Span at) {
        if (POWERSHELL_7.getOrDefault(cmdlet.name(), List.of()).stream().anyMatch(name::equalsIgnoreCase)
                && cmdlet.parameters().stream().noneMatch(own -> own.isCalled(name))) {
            throw new Mistakes(cmdlet).notModelled("The PowerShell 7 parameter -" + name, at);
        }
        List<Parameter> matches = named(name);
        return switch (matches.size()) {
            case 1 -> matches.getFirst();
            case 0 ->
                throw CommonParameters.isMissing(name)
                                || !RealCmdlet.parameters(cmdlet.name(), name).isEmpty()
                        ? new Mistakes(cmdlet)
                                .notModelled(
                                        "The parameter -" + name,
                                        Substitutes.find(name).orElse(""),
                                        at)
                        : new Mistakes(cmdlet).unknownParameter(name, at);
            default -> throw new Mistakes(cmdlet).ambiguous(name, matches, at);
        };
    }

    /// Ours, those that every cmdlet has, or ours by another name that the real cmdlet gives them.
    private List<Parameter> named(String name) {
        List<Parameter> own = Prefix.matches(name, cmdlet.parameters());
        if (own.size() == 1 && own.getFirst().isCalled(name)) {
            return own;
        }
        List<RealParameter> meant = RealCmdlet.parameters(cmdlet.name(), name);
        // A complete name is no prefix: -Verb is not -Verbose, and -For is not -Force.
        boolean whole = meant.stream().anyMatch(real -> real.name().equalsIgnoreCase(name));
        if (!own.isEmpty() && !whole) {
            return own;
        }
        List<Parameter> common = Prefix.matches(name, CommonParameters.of(cmdlet)).stream()
                .filter(parameter -> !whole || parameter.isCalled(name))
                .toList();
        if (!common.isEmpty()) {
            return common;
        }
        return cmdlet.parameters().stream()
                .filter(p -> meant.stream().anyMatch(real -> p.isCalled(real.name())))
                .toList();
    }

    /// The real cmdlet takes something without its name that ours does not have.
    boolean hasMorePlaces() {
        return RealCmdlet.find(cmdlet.name()).stream()
                .flatMap(real -> real.parameters().stream())
                .anyMatch(real ->
                        real.position() >= 0 && cmdlet.positional().stream().noneMatch(p -> p.isCalled(real.name())));
    }
}
