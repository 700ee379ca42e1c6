package io.faultline.cli;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.ScopeType;

/// The main class of the jar. A verb that fails ends the process with its code; `run` returns 0 and leaves the
/// server's threads alive.
@Command(
        name = "faultline",
        description = "Learn Hyper-V high availability by breaking a simulated cluster.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "VERB",
        scope = ScopeType.INHERIT,
        versionProvider = Main.Version.class,
        subcommands = {
            Run.class,
            BackupCommand.class,
            RestoreCommand.class,
            PasswordCommand.class,
            SimulateCommand.class,
            AdviseCommand.class,
            LintCommand.class,
            CommandLine.HelpCommand.class
        })
public final class Main {

    private Main() {}

    public static void main(String... args) {
        // Without a locale, as in a container, Java assumes ASCII, while the reader almost always expects UTF-8.
        if (System.out.charset().equals(StandardCharsets.US_ASCII)) {
            System.setOut(new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8));
        }
        if (System.err.charset().equals(StandardCharsets.US_ASCII)) {
            System.setErr(new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8));
        }
        int code;
        try {
            code = commands().execute(args);
        } catch (VirtualMachineError | LinkageError | AssertionError failure) {
            code = FailureReport.print(failure);
        }
        if (code != 0) {
            System.exit(code);
        }
    }

    /// The whole command line, for [#main] and for tests that ask it without starting a process.
    static CommandLine commands() {
        return new CommandLine(new Main()).setExecutionExceptionHandler((failure, _, _) -> FailureReport.print(failure));
    }

    /// The version and commit that the jar's manifest names.
    static final class Version implements IVersionProvider {

        @Override
        public String[] getVersion() {
            var version = Main.class.getPackage().getImplementationVersion();
            return new String[] {"Faultline " + (version == null ? "from sources" : version)};
        }
    }
}
