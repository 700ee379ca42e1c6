package io.faultline.workbench.live;

import io.faultline.console.Answer;
import io.faultline.console.Confirmation;
import io.faultline.console.Reply;
import io.faultline.console.Rows;
import io.faultline.console.ScriptRun;
import io.faultline.console.ScriptStep;
import io.faultline.console.Variables;
import io.faultline.fabric.command.Command;
import io.faultline.fabric.event.Event;
import io.faultline.kernel.SimTime;
import io.faultline.workbench.model.Outcome;
import io.faultline.workbench.model.StorableText;
import io.faultline.workbench.replay.Run;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A line that is being carried out, step by step. Each command goes to the journal as the step gives it, so that a
/// replay needs neither the script nor its variables.
public final class TypedLine {
    /// What a line shows when Ctrl+C has ended it.
    public static final Outcome STOPPED = new Outcome.Told("^C", Outcome.Told.Kind.STOPPED);

    /// Longer input is shortened where it is quoted as the cause of an event.
    private static final int LONGEST_QUOTE = 500;

    private final ScriptRun script;
    private final boolean atPrompt;
    private final String text;
    private final Map<String, String> quotes = new HashMap<>();
    private Awaited awaited = Awaited.NOTHING;
    private List<Answer> answers = List.of();
    private OperationProgress progress = new OperationProgress("", List.of(), SimTime.ZERO);
    private boolean asking;
    private boolean readsLine;
    private String question = "";
    private boolean ended;
    private boolean cleaningUp;
    private int commands;

    TypedLine(Variables variables, String typed) {
        this(variables, typed, false);
    }

    /// @param atPrompt whether the learner entered it, as opposed to a menu or a scheduled task
    TypedLine(Variables variables, String typed, boolean atPrompt) {
        this.atPrompt = atPrompt;
        this.script = new ScriptRun(variables, typed);
        this.text = typed;
    }

    /// Nothing was typed yet.
    static TypedLine none() {
        TypedLine none = new TypedLine(new Variables(), "");
        none.end();
        return none;
    }

    String text() {
        return text;
    }

    boolean isAtPrompt() {
        return atPrompt;
    }

    /// Returns the input to quote for the commands of a cmdlet: the lines that name it, or else all of it.
    String quote(String cmdlet) {
        return quotes.computeIfAbsent(cmdlet, name -> {
            Pattern named = Pattern.compile("(?i)(?<![\\w-])" + Pattern.quote(name) + "(?![\\w-])");
            String lines = Stream.of(text.split("(?<![`|,\\r])\\r?\\n", -1))
                    .filter(line -> name.isEmpty() || named.matcher(line).find())
                    .map(String::strip)
                    .collect(Collectors.joining("\n"));
            String quote = lines.isEmpty() ? text.strip() : lines;
            return StorableText.clean(quote, LONGEST_QUOTE) + (quote.length() > LONGEST_QUOTE ? "…" : "");
        });
    }

    /// Whether its last step asked for a confirmation that has not been answered.
    boolean isAsking() {
        return asking;
    }

    void reply(String answer) {
        asking = false;
        script.answer(answer);
    }

    OperationProgress progress() {
        return progress;
    }

    boolean isOver() {
        return script.isOver();
    }

    /// Counts one more command of this line, and returns how many it has given.
    int countCommand() {
        return ++commands;
    }

    /// What its last step waits for.
    Awaited awaited() {
        return awaited;
    }

    /// What cmdlets of its last step show when they return. One that was refused shows nothing.
    List<Answer> answers() {
        return answers;
    }

    void end() {
        ended = true;
        asking = false;
        script.end();
        awaited = Awaited.NOTHING;
    }

    /// Stops it as Ctrl+C does, which leaves its `finally` blocks to be run.
    void interrupt() {
        cleaningUp = script.interrupt();
        ended = !cleaningUp;
        asking = false;
        awaited = Awaited.NOTHING;
    }

    /// Returns the message of its last confirmation; empty if there is none, or if it takes any text.
    String question() {
        return question;
    }

    /// Whether its question takes any text, and not a choice.
    boolean readsLine() {
        return readsLine;
    }

    /// Whether it was interrupted and runs its `finally` blocks.
    boolean isCleaningUp() {
        return cleaningUp;
    }

    /// @param refused commands that the fabric has said no to
    record Given(Outcome outcome, List<Command> refused) {}

    /// @param give gives commands to the fabric
    Outcome next(Run run, Function<ScriptStep, Given> give) {
        ScriptStep step = script.next(run.stage().moment());
        List<Outcome> outcomes = new ArrayList<>();
        Set<Command> refused = new HashSet<>();
        answers = List.of();
        step.shown().forEach(reply -> outcomes.add(shown(reply)));
        if (!step.commands().isEmpty()) {
            Given done = give.apply(step);
            outcomes.add(step.handlesRefusals() ? withoutRefusals(done.outcome()) : done.outcome());
            refused.addAll(done.refused());
            answers = step.answers().stream()
                    .filter(answer -> !refused.containsAll(answer.begun()))
                    .toList();
            if (done.outcome() instanceof Outcome.Accepted accepted) {
                script.refuse(accepted.refusals().stream()
                        .map(Event.CommandRefused::refusals)
                        .flatMap(List::stream)
                        .toList());
            }
        }
        step.question()
                .ifPresent(question -> outcomes.add(new Outcome.Told(question.text(), Outcome.Told.Kind.QUESTION)));
        asking = step.question().isPresent();
        readsLine = step.question().filter(Confirmation::takesLine).isPresent();
        question = readsLine ? "" : step.question().map(Confirmation::message).orElse("");
        progress = new OperationProgress(step.cmdlet(), step.awaited(), run.now());
        awaited = ended ? Awaited.NOTHING : Awaited.by(step, refused, run.now());
        return outcomes.size() == 1
                ? outcomes.getFirst()
                : outcomes.isEmpty() ? new Outcome.Told("") : new Outcome.Several(outcomes);
    }

    private static Outcome withoutRefusals(Outcome outcome) {
        return outcome instanceof Outcome.Accepted(var canonical, var events, var source)
                ? new Outcome.Accepted(
                        canonical,
                        events.stream()
                                .filter(recorded -> !(recorded.event() instanceof Event.CommandRefused))
                                .toList(),
                        source)
                : outcome;
    }

    static Outcome shown(Reply reply) {
        return switch (reply) {
            case Rows rows when rows.isText() -> new Outcome.Told(rows.text());
            case Rows rows -> new Outcome.Answered(rows);
            case Reply.Text text ->
                new Outcome.Told(text.text(), text.warning() ? Outcome.Told.Kind.WARNING : Outcome.Told.Kind.OUTPUT);
            case Reply.Saved(var name, var text) -> new Outcome.Saved(name, text);
            case Reply.Failed(var error) when error.isStopped() -> STOPPED;
            case Reply.Failed(var error) -> new Outcome.Failed(error);
            case Reply.Commands _ -> throw new IllegalStateException("Commands must be executed, not displayed");
        };
    }
}
