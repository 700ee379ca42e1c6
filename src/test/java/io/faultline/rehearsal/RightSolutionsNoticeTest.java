package io.faultline.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.lab.Check;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.LabFolder;
import io.faultline.lab.reader.LabLibrary;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// No reference or alternative solution is told that it is at a dead end, whenever it asks.
@NullMarked
@Tag("long")
class RightSolutionsNoticeTest {

    static List<Arguments> solutions() {
        return Sweep.every(
                12,
                SolutionPlayback.labs(Mode.GUIDED).stream()
                        .filter(lab -> LabLibrary.shipped().lab(lab).hasFabric())
                        .flatMap(lab -> SolutionPlayback.solutions(lab).stream()
                                .filter(name -> !name.startsWith("wrong-"))
                                .map(name -> Arguments.of(lab, name)))
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("solutions")
    void theSearchIsSilentAfterEveryMove(String id, String name) {
        Play play = Play.of(LabLibrary.shipped().lab(id), 1, Mode.GUIDED);
        LabFolder folder = LabLibrary.shipped().folder(id);
        LabSolution solution = LabSolution.read(folder, name, play.lab());
        TaskRoute text = TaskRoute.ofText(play);
        IntFunction<Supplier<Stage>> after = moves -> () -> {
            LabRun run = LabRun.start(play).answering(solution.implied());
            solution.moves().subList(0, moves).forEach(run::make);
            return run.stage();
        };

        for (int moves = 1; moves < solution.moves().size(); moves++) {
            Stage stage = after.apply(moves).get();
            List<Supplier<Stage>> earlier =
                    IntStream.range(0, moves).mapToObj(after).toList();
            var search = new DeadEndSearch(folder, play, after.apply(moves));
            // The last finished task stands for the look at the later ones.
            int open = (int) text.legs().stream()
                    .takeWhile(leg -> !text.isOpen(leg, stage))
                    .count();
            text.legs().stream().limit(open + 1L).skip(Math.max(0, open - 1)).forEach(leg -> {
                Check check = play.lab().check(leg.task().checks().getFirst()).orElseThrow();
                List<String> commands = leg.moves().stream().map(Move::text).toList();
                assertThat(search.findWayBack(check, commands, () -> earlier))
                        .as("%s after %d moves", check.id(), earlier.size())
                        .isEmpty();
            });
        }
    }
}
