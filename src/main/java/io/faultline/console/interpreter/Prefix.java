package io.faultline.console.interpreter;

import io.faultline.console.cmdlet.Parameter;
import java.util.ArrayList;
import java.util.List;

/// Parameters by the beginning of their names, case-blind; a whole name wins over longer ones.
final class Prefix {
    private Prefix() {}

    static List<Parameter> matches(String name, List<Parameter> parameters) {
        List<Parameter> exact = new ArrayList<>(1);
        List<Parameter> longer = new ArrayList<>();
        for (Parameter parameter : parameters) {
            if (parameter.isCalled(name)) {
                exact.add(parameter);
            } else if (parameter.name().regionMatches(true, 0, name, 0, name.length())) {
                longer.add(parameter);
            }
        }
        return exact.isEmpty() ? longer : exact;
    }
}
