package io.faultline.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.console.Reply;
import io.faultline.console.Shell;
import io.faultline.fabric.command.Command;
import io.faultline.grading.Sheet;
import io.faultline.grading.Verdict;
import io.faultline.lab.Mode;
import io.faultline.lab.Sentence;
import io.faultline.lab.Tense;
import io.faultline.lab.TextBlock;
import io.faultline.lab.reader.LabFolder;
import io.faultline.lab.reader.LabLibrary;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A task is not ticked where its title, or the outcome that its text describes, is untrue.
@NullMarked
@Tag("long")
class TickTruthTest {
    /// A statement on how many hosts or votes there are at present, such as "Three nodes remain".
    private static final Pattern COUNT = Pattern.compile(
            "(?i)(^|[.>] ?)(the remaining|both|one|two|three|four|five) (nodes?|hosts?|servers?|votes?) (remains?|now|are|is)\\b");

    static List<String> labs() {
        return Sweep.every(
                4,
                SolutionPlayback.labs(Mode.GUIDED).stream()
                        .filter(lab -> LabLibrary.shipped().lab(lab).hasFabric())
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("labs")
    void anotherObjectThanTheTitleNamesDoesNotPass(String lab) {
        TaskRoute text = TaskRoute.ofText(Play.of(LabLibrary.shipped().lab(lab), 1, Mode.GUIDED));
        TaskRoute solution = solution(text);
        List<String> ticked = new ArrayList<>();
        for (int i = 0; i < text.legs().size(); i++) {
            TaskRoute.Leg leg = text.legs().get(i);
            Stage start = upTo(solution, i).stage();
            int index = i;
            leg.moves().stream()
                    .filter(_ -> text.isOpen(leg, start))
                    .flatMap(move -> Substitution.in(move.text(), start.state()).stream())
                    .filter(change -> change.object()
                            && leg.task().html().contains(change.word())
                            && !leg.task().html().contains(change.replacement()))
                    .filter(change -> passes(
                            text,
                            upTo(solution, index),
                            index,
                            leg.moves().stream().map(move -> change.continueIn(move.text()))))
                    .map(change -> leg.task().html() + " " + change.replacement() + " for " + change.word())
                    .distinct()
                    .forEach(ticked::add);
        }
        assertThat(ticked).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("labs")
    void anOutcomeThatCountsHostsIsNotReachedWithAnotherHostDown(String lab) {
        TaskRoute text = TaskRoute.ofText(Play.of(LabLibrary.shipped().lab(lab), 1, Mode.GUIDED));
        TaskRoute solution = solution(text);
        List<String> ticked = new ArrayList<>();
        for (int i = 0; i < text.legs().size(); i++) {
            TaskRoute.Leg leg = text.legs().get(i);
            Stage start = upTo(solution, i).stage();
            boolean counts = COUNT.matcher(outcome(text.play(), leg.task())).find();
            int index = i;
            start.state().hosts().stream()
                    .filter(host -> host.isRunning() && counts && text.isOpen(leg, start))
                    .map(host -> "Invoke-Fault -PowerLoss " + host.id().name())
                    .filter(fault ->
                            leg.moves().stream().noneMatch(move -> move.text().equals(fault)))
                    .filter(fault -> passes(
                            text,
                            upTo(solution, index),
                            index,
                            Stream.concat(
                                    Stream.of(fault, "Start-Sleep -Seconds 600"),
                                    leg.moves().stream().map(Move::text))))
                    .findFirst()
                    .ifPresent(fault -> ticked.add(leg.task().html() + " " + fault));
        }
        assertThat(ticked).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("labsThatCheckAnOrder")
    void aPreparationThatWasTakenBackDoesNotCount(String lab) {
        TaskRoute text = TaskRoute.ofText(Play.of(LabLibrary.shipped().lab(lab), 1, Mode.GUIDED));
        TaskRoute solution = solution(text);
        List<String> ticked = new ArrayList<>();
        for (int i = 1; i < text.legs().size(); i++) {
            TaskRoute.Leg leg = text.legs().get(i);
            for (int earlier = Math.max(0, i - 2); earlier < i && checksAnOrder(text, leg); earlier++) {
                for (Command inverse : inverses(text, upTo(solution, earlier).stage(), earlier)) {
                    LabRun run = upTo(solution, i);
                    String undo = Shell.print(run.stage().state(), run.now(), inverse);
                    Stream<String> commands = Stream.concat(
                            Stream.of(undo, "Start-Sleep -Seconds 600"),
                            leg.moves().stream().map(Move::text));
                    if (text.isOpen(leg, run.stage()) && passes(text, run, i, commands)) {
                        ticked.add(leg.task().html() + " " + undo);
                    }
                }
            }
        }
        assertThat(ticked).isEmpty();
    }

    static List<String> labsThatCheckAnOrder() {
        return SolutionPlayback.labs(Mode.GUIDED).stream()
                .filter(lab -> LabLibrary.shipped().lab(lab).checks().stream()
                        .anyMatch(check -> check.tense() instanceof Tense.Before))
                .toList();
    }

    private static boolean checksAnOrder(TaskRoute text, TaskRoute.Leg leg) {
        return leg.task().checks().stream()
                .anyMatch(id -> text.play().lab().check(id).orElseThrow().tense() instanceof Tense.Before);
    }

    /// Returns the commands that take back the configuration changes of a task.
    private static List<Command> inverses(TaskRoute text, Stage start, int leg) {
        return text.legs().get(leg).moves().stream()
                .map(move -> Shell.interpret(
                        start.state(), start.now(), move.text(), text.play().consoleOptions()))
                .flatMap(reply -> reply instanceof Reply.Commands given ? given.commands().stream() : Stream.empty())
                .flatMap(command -> InverseCommands.ofConfiguration(command, start.state()).stream())
                .toList();
    }

    private static String outcome(Play play, TextBlock.Task task) {
        var html = new StringBuilder();
        boolean inOutcome = false;
        for (TextBlock block : play.lab().filled(play.variant()).steps().stream()
                .flatMap(step -> step.inMode(Mode.GUIDED).text().stream()
                        .dropWhile(other -> !other.equals(task))
                        .skip(1)
                        .takeWhile(other -> !(other instanceof TextBlock.Task)))
                .toList()) {
            if (block instanceof TextBlock.Outcome(boolean begins)) {
                inOutcome = begins;
            } else if (inOutcome && block instanceof TextBlock.Html prose) {
                html.append(prose.html());
            }
        }
        return html.toString();
    }

    private static TaskRoute solution(TaskRoute text) {
        LabFolder folder = LabLibrary.shipped().folder(text.play().lab().id());
        return TaskRoute.ofSolution(
                text, WayOn.read(folder, "golden.yaml", text.play()).orElseThrow());
    }

    private static LabRun upTo(TaskRoute solution, int leg) {
        LabRun run = LabRun.start(solution.play());
        if (leg > 0) {
            solution.follow(run.stage(), 0, leg - 1, _ -> true, true);
        }
        return run;
    }

    private static boolean passes(TaskRoute text, LabRun run, int index, Stream<String> commands) {
        TaskRoute.Leg leg = text.legs().get(index);
        List<Move.Typed> moves = commands.map(line -> new Move.Typed("test", 0, line, Sentence.of(line)))
                .toList();
        new TaskRoute(text.play(), List.of(new TaskRoute.Leg(leg.task(), moves, leg.waitsBefore(), 0)))
                .follow(run.stage(), 0, 0, _ -> true, true);
        Sheet sheet = run.stage().grader().orElseThrow().sheet();
        return !text.isOpen(leg, run.stage())
                && leg.task().checks().stream()
                        .map(check -> sheet.verdict(check).orElseThrow().state())
                        .noneMatch(state -> state == Verdict.State.FAILED || state == Verdict.State.LAPSED);
    }
}
