package io.faultline.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.grading.Verdict;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.testing.DraftLab;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Work on a step with `countsFrom` earns its points before the steps between are done.
@Tag("long")
class IndependentStepsTest {
    private static final LabLibrary SHIPPED = LabLibrary.shipped();

    @ParameterizedTest
    @CsvSource({
        "access-denied-0x8009030e, cluster, sign-in, true",
        "leave-the-old-host, broken, first, true",
        "leave-the-old-host, rest, first, true",
        "move-the-disks-while-it-runs, two, copy, true",
        "move-the-disks-while-it-runs, wire, copy, true",
        "move-the-disks-while-it-runs, full, copy, true",
        "old-cpu-new-cpu-other-vendor, mode, newer, true",
        "old-cpu-new-cpu-other-vendor, version, newer, true",
        "redirected, lost, direct, true",
        "old-cpu-new-cpu-other-vendor, joins, newer, false"
    })
    void onlyAnIndependentStepCountsFarAhead(String id, String early, String before, boolean counts) {
        Lab lab = SHIPPED.lab(id);
        Play play = Play.of(lab, 1, Mode.ASSISTED);
        Map<String, List<Move>> moves = referenceMovesByStep(play);
        List<String> order = new ArrayList<>(moves.keySet());
        order.remove(early);
        order.add(order.indexOf(before), early);

        LabRun run = LabRun.start(play);
        order.forEach(step -> moves.getOrDefault(step, List.of()).forEach(run::attempt));

        List<Verdict> lost = lab.checks().stream()
                .filter(check ->
                        check.question().isEmpty() && (counts || check.step().equals(early)))
                .map(check -> run.sheet().verdict(check.id()).orElseThrow())
                .filter(verdict -> !LabRun.isEarned(verdict))
                .toList();
        assertThat(lost.isEmpty()).as("lost: %s", lost).isEqualTo(counts);
    }

    @Test
    void countsFromMustNameAnEarlierStep(@TempDir Path folder) {
        DraftLab draft = DraftLab.in(folder).with("lab.yaml", "needs: [move]", "needs: [move], countsFrom: after");

        assertThatThrownBy(() -> draft.library().lab(DraftLab.ID))
                .hasMessageContainingAll("lab.yaml:", "earlier step", "'after'");
    }

    private static Map<String, List<Move>> referenceMovesByStep(Play play) {
        Lab lab = play.lab();
        LabRun run = LabRun.start(play);
        Map<String, List<Move>> moves = new LinkedHashMap<>();
        String step = "";
        for (Move move :
                LabSolution.read(SHIPPED.folder(lab.id()), "golden.yaml", lab).moves()) {
            if (!move.text().equals("settle")) {
                step = run.sheet().open().stream().findFirst().orElse(step);
            }
            moves.computeIfAbsent(step, _ -> new ArrayList<>()).add(move);
            run.make(move);
        }
        return moves;
    }
}
