package io.faultline.console;

import io.faultline.eventlog.WindowsErrors;
import io.faultline.fabric.Refusal;
import io.faultline.fabric.RulesLevel;
import io.faultline.fabric.state.FabricState;

/// How a console runs commands.
///
/// @param strict whether a command fails if Windows would refuse it and the simulator could run it with a warning;
///     it never selects between two results
/// @param windowsOnly whether the console withholds what only the simulator knows, as in an incident
/// @param rules selects the accepted input and the printed values
public record ConsoleOptions(Mode mode, boolean strict, boolean windowsOnly, RulesLevel rules) {

    /// For journals and the faults of labs, in which each line stands for one command.
    public static final ConsoleOptions JOURNAL = new ConsoleOptions(Mode.JOURNAL, false);

    /// For scenario files, menus, scheduled tasks and labs that do not opt in.
    public static final ConsoleOptions DEFAULT = new ConsoleOptions(Mode.SCRIPT, false);

    /// For scenario files with `strict: yes`.
    public static final ConsoleOptions STRICT = new ConsoleOptions(Mode.SCRIPT, true);

    /// For the prompt of the sandbox and of labs with `interactiveConsole`.
    public static final ConsoleOptions INTERACTIVE =
            new ConsoleOptions(Mode.INTERACTIVE, true).withRules(RulesLevel.V6);

    /// What the lines of a console are run for.
    public enum Mode {
        /// Reads canonical command text, which must keep the meaning that it had when it was stored.
        JOURNAL,
        /// Finds the commands that a typed line stands for, without running them.
        ANALYSIS,
        /// Never asks for confirmation, and does not wait for the last command.
        SCRIPT,
        /// Holds the prompt until the last command is done, and asks for confirmation through [ScriptRun#answer].
        INTERACTIVE
    }

    public ConsoleOptions(Mode mode, boolean strict) {
        this(mode, strict, false, RulesLevel.V5);
    }

    /// Returns the options for the prompt of a sandbox, which has had level 6 since before its environment stated one.
    public static ConsoleOptions forSandbox(FabricState state) {
        return state.rules().isBefore(RulesLevel.V7) ? INTERACTIVE : INTERACTIVE.withRules(state.rules());
    }

    public boolean interactive() {
        return mode == Mode.INTERACTIVE;
    }

    public boolean journal() {
        return mode == Mode.JOURNAL;
    }

    /// Whether a cmdlet gives its command even if its object is already in the requested state.
    public boolean verbatim() {
        return mode == Mode.JOURNAL || mode == Mode.ANALYSIS;
    }

    /// Returns options that resolve names in the same way, but give every command without blocking or asking.
    public ConsoleOptions namesOnly() {
        return new ConsoleOptions(Mode.ANALYSIS, strict, windowsOnly, rules);
    }

    public ConsoleOptions withStrict(boolean next) {
        return new ConsoleOptions(mode, next, windowsOnly, rules);
    }

    /// Throws the failure in strict mode, which has no other effect. Cmdlets use `Call.refuseOrWarn`.
    public void failIfStrict(ShellFailure failure) {
        if (strict) {
            throw failure;
        }
    }

    public ConsoleOptions withWindowsOnly(boolean next) {
        return new ConsoleOptions(mode, strict, next, rules);
    }

    public ConsoleOptions withRules(RulesLevel next) {
        return new ConsoleOptions(mode, strict, windowsOnly, next);
    }

    /// Returns the options for the menus and scheduled tasks beside this prompt, which withhold the same.
    public ConsoleOptions unattended() {
        return DEFAULT.withWindowsOnly(windowsOnly).withRules(rules);
    }

    /// Returns an error as this console reports it.
    public Refusal disclose(Refusal error) {
        return windowsOnly ? WindowsErrors.of(error) : error;
    }
}
