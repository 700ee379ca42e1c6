package io.faultline.console.cmdlet.cluster;

import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.syntax.Element;
import io.faultline.console.syntax.Expression;
import io.faultline.console.syntax.Invocation;
import org.jspecify.annotations.NullMarked;

/// Runs `net start NAME` as `Start-Service`, so that `net helpmsg` remains a read-only command.
@NullMarked
public final class NetStart {
    private static final Cmdlet START = ServiceCmdlets.all().stream()
            .filter(cmdlet -> cmdlet.name().equals("Start-Service"))
            .map(cmdlet -> Cmdlet.of(
                    cmdlet.name(),
                    cmdlet.module(),
                    cmdlet.synopsis(),
                    "net start ClusSvc",
                    cmdlet.body(),
                    Parameter.choice("Command", "System.String", new String[] {"start"}, "Specifies start.")
                            .at(0),
                    Parameter.of("Name", Names.OTHER, "Specifies the service.")
                            .at(1)
                            .required()))
            .findFirst()
            .orElseThrow();

    private NetStart() {}

    /// Returns the cmdlet that runs an invocation of the given one.
    public static Cmdlet resolve(Cmdlet cmdlet, Invocation invocation) {
        boolean starts = cmdlet.name().equals("net")
                && invocation.elements().size() == 2
                && invocation.elements().getFirst() instanceof Element.Positional(Expression.Word word)
                && word.text().equalsIgnoreCase("start");
        return starts ? START : cmdlet;
    }
}
