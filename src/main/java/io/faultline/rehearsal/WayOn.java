package io.faultline.rehearsal;

import io.faultline.grading.Grader;
import io.faultline.grading.Sheet;
import io.faultline.grading.Verdict;
import io.faultline.lab.Check;
import io.faultline.lab.reader.LabFolder;
import io.faultline.source.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Looks whether somebody can still go on in a lab from where they stand: the right solutions are played on from there.
public final class WayOn {
    private final Play play;
    private final Supplier<Stage> here;

    private WayOn(Play play, Supplier<Stage> here) {
        this.play = play;
        this.here = here;
    }

    /// @param folder of the lab, with its solutions
    /// @param here   the place, anew each time that it is asked for
    /// @return checks of open steps that no right solution earns from there; none where there is no solution to ask
    public static List<String> stuck(LabFolder folder, Play play, Supplier<Stage> here) {
        Sheet now = here.get().grader().orElseThrow().sheet();
        Set<String> open = play.lab().checks().stream()
                .filter(check ->
                        now.open().contains(check.step()) && check.tense().isDeed() && !check.isAcceptance())
                .map(Check::id)
                .filter(check -> isOpen(now, check))
                .collect(Collectors.toCollection(TreeSet::new));
        if (open.isEmpty()) {
            return List.of();
        }
        List<Sheet> ends = folder.list(LabSolution.FOLDER).stream()
                .filter(name -> !name.startsWith("wrong-"))
                .flatMap(name -> new WayOn(play, here).played(folder, name, now.open()).stream())
                .toList();
        return ends.isEmpty()
                ? List.of()
                : open.stream()
                        .filter(check -> ends.stream().allMatch(end -> isOpen(end, check)))
                        .toList();
    }

    /// Returns whether the commands so far are the beginning of a right solution whose rest reaches a goal from here.
    static boolean followsASolution(LabFolder folder, Play play, Supplier<Stage> here, Predicate<Stage> goal) {
        long given = here.get().commandDigest();
        return folder.list(LabSolution.FOLDER).stream()
                .filter(name -> !name.startsWith("wrong-"))
                .flatMap(name -> read(folder, name, play).stream())
                .anyMatch(solution -> {
                    List<Long> digests = new ArrayList<>();
                    try {
                        LabRun.of(play, solution, stage -> digests.add(stage.commandDigest()));
                    } catch (ProblemException ofAnother) {
                        return false;
                    }
                    return IntStream.range(0, solution.moves().size())
                            .filter(next -> digests.get(next) == given)
                            .anyMatch(next -> reaches(LabRun.on(play, here.get()), solution, next, goal));
                });
    }

    private static boolean reaches(LabRun run, LabSolution solution, int next, Predicate<Stage> goal) {
        LabRun before = LabRun.start(run.play()).answering(solution.implied());
        solution.moves().subList(0, next).forEach(before::make);
        run.adoptVariablesOf(before);
        run.answering(solution.implied());
        for (Move move : solution.moves().subList(next, solution.moves().size())) {
            make(run, move);
            if (goal.test(run.stage())) {
                return true;
            }
        }
        return false;
    }

    /// Returns nothing if the file is missing, or is no solution of this revision.
    static Optional<LabSolution> read(LabFolder folder, String name, Play play) {
        try {
            return Optional.of(LabSolution.read(folder, name, play.lab()));
        } catch (ProblemException ofAnother) {
            return Optional.empty();
        }
    }

    private static boolean isOpen(Sheet sheet, String check) {
        return sheet.verdict(check)
                .filter(verdict -> verdict.state() == Verdict.State.OPEN)
                .isPresent();
    }

    /// What comes of the part of a solution that begins where one of these steps opens; nothing when it is no solution
    /// of this revision.
    private Optional<Sheet> played(LabFolder folder, String name, List<String> steps) {
        List<Boolean> opened = new ArrayList<>();
        LabSolution solution;
        try {
            solution = LabSolution.read(folder, name, play.lab());
            LabRun.of(play, solution, stage -> opened.add(isAnyOpen(stage, steps)));
        } catch (ProblemException ofAnother) {
            return Optional.empty();
        }
        LabRun run = LabRun.on(play, here.get()).answering(solution.implied());
        for (int i = opened.indexOf(true); i >= 0 && i < solution.moves().size(); i++) {
            make(run, solution.moves().get(i));
        }
        return Optional.of(run.sheet());
    }

    private static boolean isAnyOpen(Stage stage, List<String> steps) {
        Grader grader = stage.grader().orElseThrow();
        return steps.stream().anyMatch(step -> grader.openedAt(step).isPresent());
    }

    /// A line may be about something that is not there any more; the next one may help all the same.
    private static void make(LabRun run, Move move) {
        try {
            run.make(move);
        } catch (ProblemException notHere) {
            // the next one is tried
        }
    }
}
