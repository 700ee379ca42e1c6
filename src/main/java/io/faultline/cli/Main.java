package io.faultline.cli;

import io.faultline.cli.audit.AuditCommand;
import io.faultline.cli.output.StandardOutput;
import io.faultline.cli.whatif.WhatIfCommand;
import io.faultline.source.Excerpt;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;

/// The main class of the jar. A verb that fails ends the process with its code; `run` returns 0 and leaves the
/// server's threads alive.
@Command(
        name = "faultline",
        description = "Hyper-V high availability labs on a simulated cluster, and a design advisor.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        scope = ScopeType.INHERIT,
        versionProvider = Main.Version.class)
public final class Main {

    /// The commands, in the order of the help text.
    public static final List<Class<?>> COMMANDS = List.of(
            Run.class,
            PrepareCommand.class,
            BackupCommand.class,
            RestoreCommand.class,
            NewDatabaseCommand.class,
            PasswordCommand.class,
            MoveToPostgresqlCommand.class,
            ImportCommand.class,
            SimulateCommand.class,
            AdviseCommand.class,
            AuditCommand.class,
            WhatIfCommand.class,
            LintCommand.class,
            IncidentCommand.class,
            CommandLine.HelpCommand.class);

    private Main() {}

    public static void main(String... args) {
        StandardOutput.install();
        int code;
        try {
            code = execute(args);
        } catch (VirtualMachineError | LinkageError | AssertionError failure) {
            code = FailureReport.print(failure);
        }
        if (code != 0) {
            System.exit(code);
        }
    }

    /// Runs a command line and returns its exit code.
    static int execute(String... args) {
        // Reading the annotations of a command takes tens of milliseconds, so only the named one is registered.
        List<Class<?>> named = COMMANDS.stream()
                .filter(type -> args.length > 0
                        && type != CommandLine.HelpCommand.class
                        && type.getAnnotation(Command.class).name().equals(args[0]))
                .toList();
        var line = new CommandLine(new Main());
        (named.isEmpty() ? COMMANDS : named).forEach(line::addSubcommand);
        var usage = line.getParameterExceptionHandler();
        line.setParameterExceptionHandler((failure, given) ->
                usage.handleParseException(shortened(DatabaseOption.withoutPassword(failure, given), given), given));
        int code = line.setExecutionExceptionHandler((failure, _, _) -> FailureReport.print(failure))
                .execute(args);
        // A server that cannot write its log goes on serving.
        Optional<String> unwritten = named.equals(List.of(Run.class)) ? Optional.empty() : StandardOutput.findFailure();
        unwritten.ifPresent(reason -> System.err.println("The output is incomplete, because it cannot be written: "
                + reason + ".\nCheck the free disk space, or the program that reads the output."));
        return unwritten.isPresent() ? Answers.UNKNOWN_INPUT : code;
    }

    private static ParameterException shortened(ParameterException failure, String... arguments) {
        String message = String.valueOf(failure.getMessage());
        for (String argument : arguments) {
            message = Excerpt.within(message, argument.substring(argument.indexOf('=') + 1));
        }
        return message.equals(failure.getMessage())
                ? failure
                : new ParameterException(failure.getCommandLine(), message);
    }

    /// The version and commit that the jar's manifest names.
    static final class Version implements IVersionProvider {

        @Override
        public String[] getVersion() {
            var version = Main.class.getPackage().getImplementationVersion();
            return new String[] {"Faultline " + (version == null ? "(development build)" : version)};
        }
    }
}
