package io.faultline.console.cmdlet.fault;

import io.faultline.console.ConsoleOptions;
import io.faultline.console.ShellError;
import io.faultline.console.ShellFailure;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.syntax.Span;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Limits the simulator's own cmdlets in a console that shows only what Windows would show.
@NullMarked
public final class IncidentCmdlets {
    /// These stand for something that an administrator can do outside of PowerShell.
    private static final Set<String> AVAILABLE = Set.of(
            PartRepairCmdlet.NAME,
            "Clear-HostTicket",
            "Install-HostUpdate",
            "Set-CredentialGuard",
            "Start-Host",
            "Stop-VMMigration");

    private IncidentCmdlets() {}

    /// Returns a built-in cmdlet as help and completion describe it; empty if the console does not have it.
    public static Optional<Cmdlet> described(Cmdlet cmdlet, ConsoleOptions options) {
        if (!options.windowsOnly() || cmdlet.module() != Module.FAULTLINE) {
            return Optional.of(cmdlet);
        }
        return Optional.of(isRepair(cmdlet) ? PartRepairCmdlet.described(cmdlet) : cmdlet)
                .filter(one -> AVAILABLE.contains(one.name()));
    }

    /// Returns a built-in cmdlet as the console runs it.
    ///
    /// @throws ShellFailure if the console does not have it
    public static Cmdlet executable(Cmdlet cmdlet, ConsoleOptions options, Span at) {
        if (described(cmdlet, options).isEmpty()) {
            throw unavailable(cmdlet, at);
        }
        return options.windowsOnly() && isRepair(cmdlet) ? PartRepairCmdlet.executable(cmdlet) : cmdlet;
    }

    /// Returns the error for a cmdlet that an incident does not have.
    public static ShellFailure unavailable(Cmdlet cmdlet, Span at) {
        return new ShellFailure(new ShellError(
                ShellError.Kind.COMMAND,
                "CommandNotFoundException",
                "CommandNotFoundException",
                "This cmdlet exists only in the simulator, and is not available in an incident.",
                "Run Get-Command to list the available cmdlets.",
                at.by(cmdlet.name())));
    }

    private static boolean isRepair(Cmdlet cmdlet) {
        return cmdlet.name().equals(PartRepairCmdlet.NAME);
    }
}
