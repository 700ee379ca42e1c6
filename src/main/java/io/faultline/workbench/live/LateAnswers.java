package io.faultline.workbench.live;

import io.faultline.console.Answer;
import io.faultline.console.Rows;
import io.faultline.console.ScriptHost;
import io.faultline.console.ScriptLimits;
import io.faultline.console.ScriptRun;
import io.faultline.console.Variables;
import io.faultline.fabric.command.Command;
import io.faultline.kernel.SimTime;
import io.faultline.workbench.model.Outcome;
import io.faultline.workbench.replay.Run;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// What cmdlets that act still have to show. The prompt is back at once, and the object in its new state comes when the
/// real cmdlet would return with it. It is not written down.
final class LateAnswers {
    /// @param left of what was begun: all before it is over
    private record Due(String line, Answer answer, SimTime until, Deque<Command> left) {
        boolean isOver(Run run) {
            if (until.isAfter(run.now())) {
                while (!left.isEmpty() && !run.stage().isUnderWay(left.element())) {
                    left.remove();
                }
                return left.isEmpty();
            }
            return true;
        }
    }

    private final List<Due> due = new ArrayList<>();

    /// @param line that gives them, as it was typed
    void expect(String line, List<Answer> answers, SimTime now) {
        Answer.together(answers)
                .forEach(answer ->
                        due.add(new Due(line, answer, now.plus(answer.patience()), new ArrayDeque<>(answer.begun()))));
    }

    /// What the first line that has returned by now shows; what is not there any more is not shown.
    ///
    /// @param last line that was typed: the answer of an older one says whose it is
    Optional<Outcome> next(Run run, String last) {
        List<Due> over = due.stream().filter(one -> one.isOver(run)).toList();
        if (over.isEmpty()) {
            return Optional.empty();
        }
        String line = over.getFirst().line();
        List<Due> its = over.stream().filter(one -> one.line().equals(line)).toList();
        due.removeAll(its);
        List<Outcome> shown = new ArrayList<>();
        String asked = its.stream().map(one -> one.answer().line()).distinct().collect(Collectors.joining("; "));
        new ScriptRun(
                        new Variables(
                                ScriptHost.STANDALONE,
                                ScriptLimits.STANDARD,
                                run.stage().consoleOptions().unattended()),
                        asked)
                .next(run.stage().moment()).shown().stream()
                        .filter(reply -> reply instanceof Rows rows && !rows.isEmpty())
                        .map(TypedLine::shown)
                        .forEach(shown::add);
        if (!shown.isEmpty() && !line.equals(last)) {
            shown.addFirst(new Outcome.Told("Done: " + line));
        }
        return shown.isEmpty() ? Optional.empty() : Optional.of(new Outcome.Several(shown));
    }
}
