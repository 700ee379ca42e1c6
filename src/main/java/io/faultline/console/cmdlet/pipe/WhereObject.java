package io.faultline.console.cmdlet.pipe;

import io.faultline.console.ShellError;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.CommandProcessor;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Output;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.ScriptBlock;
import io.faultline.console.rows.Cells;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Objects;
import io.faultline.console.rows.Row;
import io.faultline.console.syntax.Operators;
import io.faultline.console.syntax.Span;
import io.faultline.console.values.Members;
import io.faultline.console.values.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// `Where-Object State -eq Up` and `Where-Object { $_.State -eq 'Up' }`. In the first form the operator is a parameter.
final class WhereObject implements Body.Filter {
    private static final Span NOWHERE = new Span("", 0, 0);

    private static final List<String> OPERATORS = Stream.of(
                    Operators.COMPARISONS.stream(),
                    Operators.COMPARISONS.stream().map(name -> "c" + name),
                    Stream.of("is", "isnot"))
            .flatMap(names -> names)
            .toList();

    private WhereObject() {}

    static Cmdlet cmdlet() {
        List<Parameter> parameters = new ArrayList<>();
        parameters.add(Parameter.expression("Property", "Specifies a property name, or a condition enclosed in braces.")
                .called("FilterScript")
                .at(0)
                .required());
        parameters.add(Parameter.expression("Value", "Specifies the value to compare the property with.")
                .at(1));
        for (String operator : OPERATORS) {
            parameters.add(Parameter.flag(
                    operator.toUpperCase(Locale.ROOT), "Compares the property with the value by using this operator."));
        }
        parameters.add(Parameter.flag("Not", "Selects the objects whose property is false or empty (PowerShell 7)."));
        return new Cmdlet(
                "Where-Object",
                Module.CORE,
                "Selects the objects that meet a condition.",
                "Get-ClusterNode | Where-Object State -eq Up",
                parameters,
                new WhereObject());
    }

    @Override
    public Listing apply(Call call, Listing input) {
        return input.with(input.rows().stream().filter(condition(call)).toList());
    }

    @Override
    public CommandProcessor open(Call call, Output output) {
        Predicate<Row> condition = condition(call);
        return input -> CommandProcessor.forEach(input, row -> {
            if (condition.test(row)) {
                output.write(input.with(List.of(row)));
            }
        });
    }

    private static Predicate<Row> condition(Call call) {
        if (call.value("Property") instanceof ScriptBlock block) {
            if (call.has("Not")) {
                throw call.oneSet();
            }
            return row -> Objects.isTrue(Objects.whole(block.run(Objects.value(row))));
        }
        String property = Cells.text(call.value("Property"));
        List<String> operators = OPERATORS.stream()
                .filter(o -> call.bound().containsKey(o.toUpperCase(Locale.ROOT)))
                .toList();
        if (operators.size() > (call.has("Not") ? 0 : 1)) {
            throw call.oneSet();
        }
        if (operators.isEmpty() == call.bound().containsKey("Value")) {
            throw call.fails(
                    ShellError.Kind.PARAMETER,
                    "MissingArgument",
                    "MissingArgument",
                    "A comparison needs a property, an operator and a value.",
                    "Use a command such as: " + call.cmdlet().example() + ".");
        }
        Operation operation = new Operation();
        return row -> {
            Object left = Members.property(Objects.value(row), property, false, NOWHERE);
            return operators.isEmpty()
                    ? Objects.isTrue(left) != call.has("Not")
                    : Objects.isTrue(operation.of(left, operators.getFirst(), call.value("Value")));
        };
    }
}
