package io.faultline.rehearsal;

import io.faultline.grading.Sheet;
import io.faultline.grading.Verdict;
import io.faultline.lab.Check;
import io.faultline.lab.reader.LabFolder;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Finds out whether the instructions of a guided lab still lead to the goal of a task, and if not, from which earlier
/// moment they do. It works on replays, and is used once.
@NullMarked
public final class DeadEndSearch {
    private final LabFolder folder;
    private final Play play;
    private final TaskRoute text;
    private final Supplier<Stage> here;

    /// How the learner can go on.
    public sealed interface Advice {
        /// The commands of the task reach its goal if they are all run again.
        record Repeat() implements Advice {}

        /// The instructions reach the goal from the moment with this index.
        record GoBack(int moment) implements Advice {}
    }

    /// Creates a search.
    ///
    /// @param folder of the lab, with its solutions
    /// @param here replays the attempt up to the present, anew for each call
    public DeadEndSearch(LabFolder folder, Play play, Supplier<Stage> here) {
        this.folder = folder;
        this.play = play;
        this.text = TaskRoute.ofText(play);
        this.here = here;
    }

    /// Returns how many tasks with actions are finished.
    public long countFinished(Stage stage) {
        return text.legs().stream().filter(leg -> !text.isOpen(leg, stage)).count();
    }

    /// Returns how to reach a task's goal. It is empty if the remaining instructions do, or if that is undecided.
    ///
    /// @param check a check of the task; a failed one stands for its step, and a passed one for all later tasks
    /// @param remaining the commands of its step that the page does not show as run
    /// @param moments replay the attempt up to earlier moments, oldest first
    public Optional<Advice> findWayBack(Check check, List<String> remaining, Supplier<List<Supplier<Stage>>> moments) {
        Stage now = here.get();
        boolean failed = hasFailed(now, check::equals);
        int goal = goalOf(check, failed);
        Optional<LabSolution> reference = WayOn.read(folder, "golden.yaml", play);
        if (goal >= 0
                && reference.isPresent()
                && !failed
                && !text.isOpen(text.legs().get(goal), now)) {
            return lookAhead(countFinished(now), moments.get());
        }
        if (goal < 0 || reference.isEmpty() || (!failed && textLeadsOn(goal, remaining, now))) {
            return Optional.empty();
        }
        if (!failed
                && WayOn.followsASolution(
                        folder, play, here, stage -> !text.isOpen(text.legs().get(goal), stage))) {
            return Optional.empty();
        }
        if (!failed && repetitionLeadsOn(goal, check)) {
            return Optional.of(new Advice.Repeat());
        }
        List<Supplier<Stage>> earlier = moments.get();
        OptionalInt found = searchBack(text, goal, check, failed, earlier);
        if (found.isEmpty()) {
            // The text may leave commands to the learner.
            TaskRoute solution = TaskRoute.ofSolution(text, reference.get());
            if (failed || !solutionLeadsOn(solution, goal)) {
                found = searchBack(solution, goal, check, failed, earlier);
            }
        }
        return found.stream().<Advice>mapToObj(Advice.GoBack::new).findFirst();
    }

    /// Offers the start of the task that was just finished, if the instructions got further from there.
    private Optional<Advice> lookAhead(long finished, List<Supplier<Stage>> moments) {
        int start = moments.size() - 1;
        Supplier<Stage> end = here;
        while (start >= 0 && countFinished(moments.get(start).get()) >= finished) {
            end = moments.get(start--);
        }
        long missed = start < 0 ? 0 : countMissed(end, false);
        long missedBefore = missed == 0 ? 0 : countMissed(moments.get(start), false);
        boolean worse = missedBefore < missed
                && missedBefore < countMissed(end, true)
                && !WayOn.followsASolution(folder, play, here, _ -> true);
        return worse ? Optional.of(new Advice.GoBack(start)) : Optional.empty();
    }

    /// Returns how many tasks stay open when the instructions are followed to the end.
    private long countMissed(Supplier<Stage> from, boolean patient) {
        Stage stage = from.get();
        text.follow(stage, 0, text.legs().size() - 1, _ -> true, patient);
        return text.legs().size() - countFinished(stage);
    }

    private boolean repetitionLeadsOn(int goal, Check check) {
        TaskRoute.Leg leg = text.legs().get(goal);
        Stage stage = here.get();
        return leg.firstOwn() < leg.moves().size()
                && text.follow(stage, goal, goal, i -> i >= leg.firstOwn(), false)
                && !hasFailed(stage, other -> other.step().equals(check.step()));
    }

    private int goalOf(Check check, boolean failed) {
        List<String> wanted = failed
                ? play.lab().checks().stream()
                        .filter(other -> other.step().equals(check.step()))
                        .map(Check::id)
                        .toList()
                : List.of(check.id());
        return IntStream.range(0, text.legs().size())
                .filter(i -> text.legs().get(i).task().checks().stream().anyMatch(wanted::contains))
                .max()
                .orElse(-1);
    }

    private boolean textLeadsOn(int goal, List<String> remaining, Stage now) {
        IntPredicate due =
                i -> remaining.contains(text.legs().get(goal).moves().get(i).text());
        return text.follow(now, goal, goal, due, false)
                || (!remaining.isEmpty() && text.follow(here.get(), goal, goal, due, true));
    }

    /// The learner may have done the first moves already.
    private boolean solutionLeadsOn(TaskRoute solution, int goal) {
        return IntStream.rangeClosed(0, solution.legs().get(goal).moves().size())
                .anyMatch(done -> solution.follow(here.get(), goal, goal, i -> i >= done, false));
    }

    /// Prefers the commands as they are written, and a moment from which no check of the step fails.
    private OptionalInt searchBack(
            TaskRoute route, int goal, Check check, boolean failed, List<Supplier<Stage>> moments) {
        OptionalInt withLoss = OptionalInt.empty();
        for (boolean patient : List.of(false, true)) {
            for (int i = moments.size() - 1; i >= 0; i--) {
                Stage stage = moments.get(i).get();
                if (!route.follow(stage, 0, goal, _ -> true, patient)) {
                    continue;
                }
                if (!hasFailed(stage, other -> other.step().equals(check.step()))) {
                    return OptionalInt.of(i);
                }
                withLoss = failed || withLoss.isPresent() ? withLoss : OptionalInt.of(i);
            }
        }
        return withLoss;
    }

    private boolean hasFailed(Stage stage, Predicate<Check> concerned) {
        Sheet sheet = stage.grader().orElseThrow().sheet();
        return play.lab().checks().stream()
                .filter(check -> check.question().isEmpty() && concerned.test(check))
                .anyMatch(check -> sheet.verdict(check.id())
                        .filter(verdict -> verdict.state() == Verdict.State.FAILED && !verdict.wasUndone())
                        .isPresent());
    }
}
