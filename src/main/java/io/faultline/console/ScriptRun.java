package io.faultline.console;

import io.faultline.console.budget.Budget;
import io.faultline.console.budget.Coroutine;
import io.faultline.console.budget.SizeEstimator;
import io.faultline.console.interpreter.Checker;
import io.faultline.console.interpreter.Evaluator;
import io.faultline.console.interpreter.ScriptPlan;
import io.faultline.console.interpreter.Shown;
import io.faultline.console.interpreter.Told;
import io.faultline.console.shape.CommandTargets;
import io.faultline.console.syntax.Block;
import io.faultline.console.syntax.Syntax;
import io.faultline.fabric.Refusal;
import io.faultline.kernel.SimTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A running line or script. It runs until a cmdlet acts or asks a question, and continues with the state that the
/// simulator has by then.
///
/// A script that must continue after such a step runs as a [Coroutine]. Whoever abandons it must call [#end].
public final class ScriptRun {

    /// The operations that one character costs to parse and check.
    private static final int PARSE = 20;

    /// The operations that it costs to stop for the fabric and go on.
    private static final int RESUME = 200;

    private final Variables variables;
    private final Budget budget;
    private final String text;
    private final Optional<Block> parsed;
    private @Nullable Evaluator evaluator;
    private @Nullable Coroutine coroutine;
    private SimTime begun = SimTime.ZERO;
    private boolean ended;

    /// The limit that the script has exceeded.
    private @Nullable ShellError exceeded;

    /// @param variables remember what it assigns; the next script of the same console has them, too
    public ScriptRun(Variables variables, String text) {
        this(variables, text, Optional.empty());
    }

    ScriptRun(Variables variables, String text, Optional<Block> parsed) {
        this.parsed = parsed;
        this.variables = variables;
        this.text = text;
        this.budget = variables.newBudget();
    }

    /// Whether nothing more comes of it. Call [#refuse] first.
    public boolean isOver() {
        Evaluator running = evaluator;
        if (running != null && running.told().isFinal()) {
            running.told().clear();
            resume(running);
            if (exceeded == null && running.screen().isEmpty()) {
                end();
            }
        }
        return ended;
    }

    /// Ends it here, and releases its thread and its values.
    public void end() {
        Evaluator running = evaluator;
        ended = true;
        evaluator = null;
        if (coroutine != null) {
            variables.keepingPosition(coroutine::cancel);
            coroutine = null;
            variables.host().unregister(this);
        }
        if (running != null) {
            variables.scriptEnded(running);
        }
    }

    /// Stops a waiting script as Ctrl+C does. If it is inside `try` with `finally`, the next steps run those blocks.
    ///
    /// @return whether it has such steps left
    public boolean interrupt() {
        if (evaluator != null && coroutine != null && evaluator.told().interrupt()) {
            return true;
        }
        end();
        return false;
    }

    /// Reports why the simulator refused commands of the last step. They become errors of the cmdlet that gave them.
    public void refuse(List<Refusal> refusals) {
        if (evaluator != null && !refusals.isEmpty()) {
            variables
                    .jobs()
                    .refuse(variables.options().disclose(refusals.getFirst()).text());
            evaluator
                    .told()
                    .refuse(refusals.stream().map(variables.options()::disclose).toList());
        }
    }

    /// Answers the question of the last step. Without a valid answer, the next step asks again.
    ///
    /// @param typed Y, A, N, L or the label of a choice; ? for help; empty for the default
    public void answer(String typed) {
        if (evaluator != null && evaluator.told().offerLine(typed)) {
            return;
        }
        if (evaluator != null && typed.strip().equals("?")) {
            evaluator.told().explainChoices();
        } else if (evaluator != null) {
            Confirmation.Choice.parse(typed).ifPresent(evaluator.told()::choose);
        }
    }

    /// Goes on until something has to happen, or to the end. Before its first statement the whole is read, and its
    /// cmdlets and parameters are looked up.
    public ScriptStep next(Moment moment) {
        if (ended) {
            return ScriptStep.showing(List.of(), moment);
        }
        Evaluator running = evaluator;
        if (running == null) {
            running = new Evaluator(variables, budget, new Told(moment, CommandFormatter::format));
            try {
                start(running, moment);
            } catch (ShellFailure unreadable) {
                end();
                return ScriptStep.showing(List.of(new Reply.Failed(unreadable.error())), moment);
            }
        } else {
            running.told().begin(moment);
            metered(running, () -> catchUp(moment));
            resume(running);
        }
        return step(running, moment);
    }

    /// Returns the note for the first command that names no cluster or host.
    private Optional<String> targetNote(Block script, Moment moment) {
        if (!variables.explainsMissingTarget()
                || moment.state().directory().session().here() != null) {
            return Optional.empty();
        }
        var missing = CommandTargets.findMissing(script).stream().findFirst();
        variables.setExplainsMissingTarget(missing.isEmpty());
        return missing.map(
                first -> first.advice() + " This simulator runs such commands anyway, and says so only once.");
    }

    private void start(Evaluator running, Moment moment) {
        evaluator = running;
        begun = moment.now();
        variables.scriptStarted(running);
        metered(running, () -> {
            Budget.work((long) PARSE * text.length());
            Block script = parsed.orElseGet(() -> Syntax.read(text));
            Budget.allocate((long) SizeEstimator.SYNTAX_BYTES * text.length());
            ScriptPlan plan = new Checker(variables).plan(script);
            catchUp(moment);
            Optional<String> note = targetNote(script, moment);
            if (plan.suspends() || plan.callsFunctions()) {
                Coroutine created = new Coroutine(() -> metered(running, () -> running.run(script, plan, note)));
                if (plan.suspends()) {
                    running.told().suspendBy(() -> variables.keepingPosition(created::suspend));
                }
                coroutine = created;
                variables.host().register(this);
            } else {
                running.run(script, plan, note);
            }
        });
        if (coroutine != null) {
            resume(running);
        }
    }

    private void catchUp(Moment moment) {
        if (moment.now().compareTo(begun.plus(Budget.TIME)) > 0) {
            throw Budget.late();
        }
        Budget.work(RESUME);
        variables.jobs().look(moment, variables.options());
    }

    private void resume(Evaluator running) {
        if (exceeded == null && coroutine != null && !coroutine.isFinished()) {
            variables.keepingPosition(coroutine::resume);
        } else if (exceeded == null) {
            metered(running, running::finish);
        }
    }

    private void metered(Evaluator running, Runnable part) {
        running.metered(part).ifPresent(error -> exceeded = exceeded == null ? error : exceeded);
    }

    private ScriptStep step(Evaluator running, Moment moment) {
        if (exceeded != null) {
            budget.extendForOutput();
        }
        List<Reply> shown = new ArrayList<>();
        metered(running, () -> format(running, shown));
        if (exceeded != null) {
            variables.failures().add(exceeded);
            if (running.told().hasSkippedFinally()) {
                shown.add(new Reply.Text(
                        "The finally block was not run. Running it after a computation was "
                                + "stopped is not supported in this simulator.",
                        true));
            }
            shown.add(new Reply.Failed(exceeded));
            end();
            return ScriptStep.showing(shown, moment);
        }
        ScriptStep step = running.told().step(shown);
        if (!step.isWaiting() && step.question().isEmpty()) {
            end();
        }
        return step;
    }

    private void format(Evaluator running, List<Reply> shown) {
        for (Reply reply : Shown.of(Budget.hold(running.screen().drain()))) {
            budget.show(
                    reply instanceof Rows rows
                            ? rows.characters()
                            : reply instanceof Reply.Text line ? line.text().length() : 0);
            shown.add(reply);
        }
    }
}
