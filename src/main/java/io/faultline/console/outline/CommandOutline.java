package io.faultline.console.outline;

import io.faultline.console.CommandTraits;
import io.faultline.console.ShellFailure;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.Type;
import io.faultline.console.interpreter.Catalog;
import io.faultline.console.syntax.Block;
import io.faultline.console.syntax.Element;
import io.faultline.console.syntax.Expression;
import io.faultline.console.syntax.Invocation;
import io.faultline.console.syntax.Invocations;
import io.faultline.console.syntax.Span;
import io.faultline.console.syntax.Statement;
import io.faultline.console.syntax.Syntax;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The operations and values of one command.
///
/// @param operations the cmdlets that it calls, except PowerShell's general ones, and the properties that it sets, such
/// as `.Priority`
/// @param purpose what its main operation does, in a sentence; empty if it has none
/// @param values those that would be different in another environment, from left to right
public record CommandOutline(List<String> operations, String purpose, List<Value> values) {
    /// The values of these parameters are the same on every Windows host.
    private static final Set<String> FIXED = Set.of("MaxEvents", "DisplayName", "Include", "ReplicaServerPort");

    /// The value of a parameter or property, between two positions of the command.
    public record Value(String name, int from, int to) {}

    /// Returns the outline, which is empty for a command that does not parse.
    public static CommandOutline of(String command) {
        Block script;
        try {
            script = Syntax.read(command);
        } catch (ShellFailure unreadable) {
            return new CommandOutline(List.of(), "", List.of());
        }
        List<String> cmdlets = CommandTraits.calledCmdlets(command);
        List<Value> properties =
                script.statements().stream().flatMap(CommandOutline::assigned).toList();
        Stream<Value> arguments = Invocations.in(script).stream()
                .flatMap(call -> Catalog.find(call.name()).filter(cmdlet -> cmdlets.contains(cmdlet.name())).stream()
                        .flatMap(cmdlet -> arguments(call, cmdlet).stream()));
        String purpose = properties.isEmpty()
                ? cmdlets.stream()
                        .flatMap(name -> Catalog.find(name).stream())
                        .reduce((earlier, later) -> earlier.body() instanceof Body.Action ? earlier : later)
                        .map(Cmdlet::synopsis)
                        .orElse("")
                : "Sets the " + properties.getFirst().name() + " property.";
        return new CommandOutline(
                Stream.concat(cmdlets.stream(), properties.stream().map(set -> "." + set.name()))
                        .toList(),
                purpose,
                Stream.concat(arguments, properties.stream())
                        .sorted(Comparator.comparingInt(Value::from))
                        .toList());
    }

    private static Stream<Value> assigned(Statement statement) {
        return statement instanceof Statement.Assignment set && set.target() instanceof Expression.Property property
                ? Stream.of(value(property.name(), set.value().span()))
                : Stream.empty();
    }

    private static List<Value> arguments(Invocation call, Cmdlet cmdlet) {
        List<Value> found = new ArrayList<>();
        Iterator<Parameter> positional = cmdlet.positional().iterator();
        Optional<Parameter> named = Optional.empty();
        for (Element element : call.elements()) {
            if (element instanceof Element.Positional(Expression argument)) {
                named.or(() -> positional.hasNext() ? Optional.of(positional.next()) : Optional.empty())
                        .filter(parameter -> varies(parameter, argument))
                        .ifPresent(parameter -> found.add(value(parameter.name(), argument.span())));
            }
            named = element instanceof Element.Flag flag ? parameterOf(flag, cmdlet) : Optional.empty();
        }
        return found;
    }

    /// Returns the parameter of a flag, if it takes a value. The catalog does not list common ones, such as CimSession.
    private static Optional<Parameter> parameterOf(Element.Flag flag, Cmdlet cmdlet) {
        return cmdlet.parameters().stream()
                .filter(one -> one.isCalled(flag.name()))
                .findFirst()
                .or(() -> Optional.of(Parameter.of(flag.name(), Names.OTHER, "")))
                .filter(one -> !(one.type() instanceof Type.Switch));
    }

    private static boolean varies(Parameter parameter, Expression argument) {
        String text = argument.span().text();
        boolean plain = argument instanceof Expression.Word
                || argument instanceof Expression.Literal
                || argument instanceof Expression.Many;
        return plain
                && !text.contains("*")
                && !FIXED.contains(parameter.name())
                && switch (parameter.type()) {
                    case Type.Text(Names names) -> names != Names.LOG;
                    case Type.Whole _, Type.Amount _ -> true;
                    case Type.Choice _ -> text.matches("\\d+");
                    case Type.Switch _, Type.Table _, Type.Expression _ -> false;
                };
    }

    private static Value value(String name, Span span) {
        return new Value(name, span.from(), span.to());
    }
}
