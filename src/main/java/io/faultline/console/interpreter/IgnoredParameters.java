package io.faultline.console.interpreter;

import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Parameter;
import java.util.List;

/// The parameters that a cmdlet accepts but the simulator ignores. Their help text is the only place that declares
/// this, so that help, reference and warning agree.
final class IgnoredParameters {
    private static final String MARKER = "This parameter has no effect in this simulator.";

    private IgnoredParameters() {}

    static List<String> of(Cmdlet cmdlet) {
        return cmdlet.parameters().stream()
                .filter(parameter -> parameter.note().endsWith(MARKER))
                .map(Parameter::name)
                .toList();
    }

    /// Warns of those that a call supplies, except for colors and widths of the display.
    static void warn(Call call) {
        if (call.cmdlet().module() == Module.UTILITY
                || call.variables().options().verbatim()) {
            return;
        }
        for (String name : of(call.cmdlet())) {
            if (call.bound().containsKey(name)) {
                call.warn(
                        "The parameter -" + name + " of " + call.cmdlet().name() + " has no effect in this simulator.");
            }
        }
    }
}
