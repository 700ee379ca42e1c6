package io.faultline.console.cmdlet;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// A cmdlet as data, and what it does.
///
/// @param example a line that works, for Get-Help
public record Cmdlet(
        String name, Module module, String synopsis, String example, List<Parameter> parameters, Body body) {
    public Cmdlet {
        parameters = List.copyOf(parameters);
    }

    public static Cmdlet of(
            String name, Module module, String synopsis, String example, Body body, Parameter... parameters) {
        return new Cmdlet(name, module, synopsis, example, List.of(parameters), body);
    }

    /// Returns this cmdlet with further parameters.
    public Cmdlet withParameters(List<Parameter> more) {
        return new Cmdlet(
                name,
                module,
                synopsis,
                example,
                Stream.concat(parameters.stream(), more.stream()).toList(),
                body);
    }

    /// Those that may stand without their names, in order.
    public List<Parameter> positional() {
        List<Parameter> found = new ArrayList<>();
        for (Parameter parameter : parameters) {
            if (parameter.position() >= 0) {
                found.add(parameter);
            }
        }
        found.sort(Comparator.comparingInt(Parameter::position));
        return found;
    }
}
