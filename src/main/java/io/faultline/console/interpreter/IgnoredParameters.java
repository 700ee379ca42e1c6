package io.faultline.console.interpreter;

import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.OptionalParameters;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.RemoteParameters;
import io.faultline.console.cmdlet.Type;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Warns of parameters that a cmdlet accepts but the simulator ignores. Those that never have an effect say so in
/// their help text, so that help, reference and warning agree. Any other is reported if a call does not read it.
final class IgnoredParameters {
    private static final String MARKER = "This parameter has no effect in this simulator.";

    /// Parameters that the console reads only when it asks, waits or writes a result.
    private static final Set<String> OF_CONSOLE = Set.of("Force", "Confirm", "Wait", "PassThru", "Passthru", "AsJob");

    private IgnoredParameters() {}

    static List<String> of(Cmdlet cmdlet) {
        return cmdlet.parameters().stream()
                .filter(IgnoredParameters::isDeclared)
                .map(Parameter::name)
                .toList();
    }

    /// Warns of the supplied parameters that never have an effect.
    static void warn(Call call) {
        if (isExempt(call)) {
            return;
        }
        Stream.concat(call.cmdlet().parameters().stream(), RemoteParameters.ignored(call).stream())
                .filter(parameter -> isDeclared(parameter) && call.bound().containsKey(parameter.name()))
                .forEach(parameter -> call.warn(subject(call, parameter) + " has no effect in this simulator."));
    }

    /// Warns of the supplied parameters that a finished call has not read.
    static void warnOfUnread(Call call) {
        if (isExempt(call) || call.read().size() == call.bound().size()) {
            return;
        }
        for (Parameter parameter : call.cmdlet().parameters()) {
            String name = parameter.name();
            if (call.bound().containsKey(name)
                    && !call.read().contains(name)
                    && !isDeclared(parameter)
                    && !parameter.equals(OptionalParameters.INPUT_OBJECT)
                    && !(parameter.type() instanceof Type.Choice choice
                            && choice.words().size() == 1)
                    && !parameter.note().endsWith(Parameter.ALWAYS_IN_EFFECT)
                    && !OF_CONSOLE.contains(name)) {
                call.warn(subject(call, parameter) + " had no effect on this call in this simulator.");
            }
        }
    }

    /// The parameters that utility cmdlets ignore concern only colors and widths of the display.
    private static boolean isExempt(Call call) {
        return call.cmdlet().module() == Module.UTILITY
                || call.cmdlet().body() instanceof Body.Script
                || call.variables().options().verbatim();
    }

    private static boolean isDeclared(Parameter parameter) {
        return parameter.note().endsWith(MARKER);
    }

    private static String subject(Call call, Parameter parameter) {
        return "The parameter -" + parameter.name() + " of " + call.cmdlet().name();
    }
}
