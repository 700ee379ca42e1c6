package io.faultline.planning.runbook;

import static io.faultline.planning.runbook.PowerShellText.literal;

import io.faultline.fabric.HostId;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.Vm;
import io.faultline.planning.runbook.setup.ManualWork;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// A step before it has run: its text, and the check of the simulated state that decides whether it passed.
public final class StepPlan {

    static final String PROMPT = "Type " + RunbookStep.CONFIRMATION + " to continue";

    /// What the simulated state shows after a step.
    public record Observation(boolean asExpected, String text) {}

    private final String title;
    private final String location;
    private final StepScript script = new StepScript();
    private String instruction = "";
    private String expected = "";
    private String commands = "";
    private String simulatorNote = "";
    private Optional<ManualWork> work = Optional.empty();

    private Supplier<Optional<RunbookStep.SimulatorEvent>> event = Optional::empty;
    private Function<FabricState, Observation> check = _ -> new Observation(true, "");

    public StepPlan(String title, String location) {
        this.title = title;
        this.location = location;
    }

    public static StepPlan manual(String title, String location, String instruction, String expected) {
        StepPlan step = new StepPlan(title, location).note(instruction);
        step.expected = expected;
        return step;
    }

    public StepPlan applying(ManualWork manual) {
        work = Optional.of(manual);
        return this;
    }

    Optional<ManualWork> work() {
        return work;
    }

    public StepPlan note(String text) {
        instruction = (instruction + " " + text).strip();
        return this;
    }

    /// Adds a remark on the simulation, which the operator's copy leaves out.
    public StepPlan inSimulation(String text) {
        simulatorNote = (simulatorNote + " " + text).strip();
        return this;
    }

    /// Says that the simulation starts with the result of this manual step.
    public StepPlan assumedDone() {
        return inSimulation("The simulation assumes that this is done.");
    }

    /// Gives a manual step the commands that the simulator cannot run.
    public StepPlan commands(String text) {
        commands = PowerShellText.qualify(text.strip());
        return this;
    }

    public StepPlan after(String description, String script) {
        event = () -> Optional.of(new RunbookStep.SimulatorEvent(description, script));
        return this;
    }

    /// Runs a loop before the step, in the simulator only. A loop of the step must have the same VMs and columns.
    public StepPlan after(String description, VmLoop loop) {
        event = () -> Optional.of(new RunbookStep.SimulatorEvent(description, script.text(loop)));
        return this;
    }

    /// Adds a statement, unless it is empty.
    public StepPlan run(String statement) {
        if (!statement.isEmpty()) {
            script.add(statement);
        }
        return this;
    }

    public StepPlan set(String variable, Object text) {
        return run("$" + variable + " = " + literal(text));
    }

    public StepPlan hosts(List<HostId> hosts) {
        return run("$hosts = " + PowerShellText.array(hosts));
    }

    /// Sets `$names` to the names of these VMs, which the procedure's list then has.
    public StepPlan names(List<Vm> vms) {
        script.addNames(vms);
        return this;
    }

    public StepPlan forEach(VmLoop loop) {
        script.addLoop(loop);
        return this;
    }

    /// Adds a statement to the step that prepares the procedure's session.
    public StepPlan define(String statement) {
        script.define(statement);
        return this;
    }

    /// Asks for confirmation. All later statements depend on the answer.
    public StepPlan confirm() {
        script.confirm(title);
        return this;
    }

    /// Waits until a condition is true, and stops the step after the time limit.
    public StepPlan waitUntil(String what, String condition, int pollSeconds, Duration limit) {
        return run(SessionFunctions.waitUntil(what, condition, limit) + " -PollSeconds " + pollSeconds);
    }

    /// Expects a condition to hold for all of some hosts, VMs or other items.
    ///
    /// @param plural what the items are
    public <T> StepPlan expect(String result, String plural, List<T> items, BiPredicate<FabricState, T> condition) {
        expected = result;
        check = state -> {
            long count =
                    items.stream().filter(item -> condition.test(state, item)).count();
            return new Observation(
                    count == items.size(), plural + " in this state: " + count + " of " + items.size() + ".");
        };
        return this;
    }

    public StepPlan expect(String result, Predicate<FabricState> condition) {
        expected = result;
        check = state -> condition.test(state)
                ? new Observation(true, "")
                : new Observation(false, "The expected result was not reached.");
        return this;
    }

    public Observation observe(FabricState state) {
        return check.apply(state);
    }

    public Optional<RunbookStep.SimulatorEvent> event() {
        return event.get();
    }

    public String script() {
        return script.write();
    }

    StepScript text() {
        return script;
    }

    public RunbookStep toStep(String number, RunbookStep.Status status, String observed, Optional<Duration> time) {
        return new RunbookStep(
                number,
                title,
                location,
                instruction,
                script(),
                script.asksForConfirmation(),
                event(),
                expected,
                status,
                (observed + " " + simulatorNote).strip(),
                time,
                commands);
    }
}
