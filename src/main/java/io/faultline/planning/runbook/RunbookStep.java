package io.faultline.planning.runbook;

import io.faultline.advisor.Times;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/// One step of a runbook. Its script needs only what the first steps of its procedure define.
///
/// @param number      such as `2.3`
/// @param location    the host or cluster on which it runs or acts
/// @param instruction what to do or to know; may be empty unless the step is manual
/// @param script      the exact PowerShell text; empty for a manual step
/// @param disruptive  whether the script asks the operator to type [#CONFIRMATION] before it changes anything
/// @param event       what happens in the simulator before the script runs
/// @param observed    what the simulation showed afterwards, or why the step failed, and what the simulator leaves out
/// @param time        the simulated duration of the script; empty if it did not run
/// @param commands    PowerShell text for a manual step, which was not simulated; may be empty
public record RunbookStep(
        String number,
        String title,
        String location,
        String instruction,
        String script,
        boolean disruptive,
        Optional<SimulatorEvent> event,
        String expected,
        Status status,
        String observed,
        Optional<Duration> time,
        String commands) {

    /// The answer that lets a disruptive step continue.
    public static final String CONFIRMATION = "YES";

    /// Supplies a default for the component that the runbooks stored by earlier releases lack.
    public RunbookStep {
        commands = Objects.requireNonNullElse(commands, "");
    }

    RunbookStep withText(String newScript, String newObserved) {
        return new RunbookStep(
                number,
                title,
                location,
                instruction,
                newScript,
                disruptive,
                event,
                expected,
                status,
                newObserved,
                time,
                commands);
    }

    /// Returns whether the script is dot-sourced: it defines functions and variables, and changes nothing on the hosts.
    public boolean definesSession() {
        return script.startsWith(". {");
    }

    /// Returns the script, or the commands of a manual step.
    public String code() {
        return isManual() ? commands : script;
    }

    /// The outcome of a step in the simulator.
    public enum Status {
        PASSED("Passed"),
        FAILED("Failed"),
        /// An earlier step failed.
        NOT_RUN("Not run"),
        MANUAL("Manual");

        private final String title;

        Status(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }

    /// Something that an operator does not type on real hosts, such as the failure of a site.
    ///
    /// @param script console text that causes it in the simulator
    public record SimulatorEvent(String description, String script) {}

    public boolean isManual() {
        return script.isEmpty();
    }

    /// Returns the outcome with its time, such as `Passed in 45 s`.
    public String outcome() {
        String preposition = status == Status.FAILED ? " after " : " in ";
        return status.title() + time.map(length -> preposition + format(length)).orElse("");
    }

    static String format(Duration length) {
        return length.toSeconds() == 0
                ? "less than 1 s"
                : Times.words(Duration.ofSeconds(Math.ceilDiv(length.toMillis(), 1_000)));
    }
}
