package io.faultline.rehearsal.incident;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.lab.Hint;
import io.faultline.lab.Lab;
import io.faultline.lab.incident.CauseDetails;
import io.faultline.lab.incident.IncidentCatalog;
import io.faultline.lab.incident.IncidentCause;
import io.faultline.lab.incident.IncidentDraw;
import io.faultline.lab.incident.IncidentTopic;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.rehearsal.Play;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

@Tag("long")
class HintSelectorTest {

    private final LabLibrary library = LabLibrary.shipped();
    private final IncidentCatalog catalog = library.incidents().requireCatalog();

    @Test
    void theHintsOfOneCauseComeBeforeThoseOfTheOther() {
        Play play = play(draw("local-iso", "switch-on-one-node"));
        var run = new IncidentRun(play);
        long events = run.stage().history().count();

        assertThat(readAll(play.lab(), run)).containsExactly(1, 2, 3, 4, 5, 6, 7, 8);
        assertThat(run.stage().history().count()).isEqualTo(events);
        assertThat(run.check().isSolved()).isFalse();
    }

    @Test
    void aRepairAfterTheFirstHintLeadsToTheOtherCause() {
        IncidentDraw draw = draw("local-iso", "switch-on-one-node");
        Play play = play(draw);
        var run = new IncidentRun(play);
        run.stage().hint("incident", 1);
        draw.detailsOf(draw.causes().getFirst()).repair().forEach(run::run);

        assertThat(readAll(play.lab(), run)).containsExactly(5, 6, 7, 8);
    }

    @Test
    void aCloudWitnessCountsAsARepairAlthoughTheEvidenceRemains() {
        IncidentDraw draw = draw("no-witness", "node-without-vote");
        CauseDetails noWitness = draw.detailsOf(catalog.cause("no-witness"));
        Play play = play(draw);
        var run = new IncidentRun(play);
        noWitness.alternatives().getFirst().script().forEach(run::run);

        assertThat(EvidenceOutput.of(noWitness.mainEvidence(), run.stage()).showsCause())
                .isTrue();
        assertThat(readAll(play.lab(), run)).containsExactly(5, 6, 7, 8);
    }

    @Test
    void theOtherRepairMayHaveToWaitForAShutdown() {
        check(draw("destination-memory", "processor-compatibility"));
    }

    @TestFactory
    Stream<DynamicTest> eachPairShowsBothCausesAndSkipsTheRepairedOne() {
        List<IncidentDraw> pairs = catalog.causes().stream()
                .flatMap(cause -> catalog.partnersOf(cause, IncidentTopic.ALL).stream()
                        .filter(other -> other.id().compareTo(cause.id()) > 0)
                        .map(other -> draw(cause.id(), other.id())))
                .toList();
        return Sweep.every(10, pairs).stream().map(draw -> DynamicTest.dynamicTest(draw.toString(), () -> check(draw)));
    }

    private void check(IncidentDraw draw) {
        Play play = play(draw);
        var broken = new IncidentRun(play);
        int first = hintCount(draw, 0);
        List<Integer> all =
                IntStream.rangeClosed(1, first + hintCount(draw, 1)).boxed().toList();
        for (int index = 0; index < 2; index++) {
            CauseDetails details = draw.detailsOf(draw.causes().get(index));
            assertThat(EvidenceOutput.of(details.mainEvidence(), broken.stage()).showsCause())
                    .as("%s: %s", draw, details.mainEvidence().query())
                    .isTrue();
            var run = new IncidentRun(play);
            details.repair().forEach(run::run);
            assertThat(readAll(play.lab(), run))
                    .as("%s, after repair %s", draw, index + 1)
                    .isEqualTo(index == 0 ? all.subList(first, all.size()) : all.subList(0, first));
        }
        assertThat(readAll(play.lab(), broken)).as("%s", draw).isEqualTo(all);
    }

    private static int hintCount(IncidentDraw draw, int cause) {
        return draw.detailsOf(draw.causes().get(cause)).repairHint().isPresent() ? 4 : 3;
    }

    private static List<Integer> readAll(Lab lab, IncidentRun run) {
        List<Integer> numbers = new ArrayList<>();
        for (Optional<Hint> next = HintSelector.next(lab, run.stage());
                next.isPresent();
                next = HintSelector.next(lab, run.stage())) {
            assertThat(run.stage().hint(next.get().step(), next.get().number())).isTrue();
            numbers.add(next.get().number());
        }
        return numbers;
    }

    private IncidentDraw draw(String first, String second) {
        List<IncidentCause> causes = List.of(catalog.cause(first), catalog.cause(second));
        return IncidentDraw.among(IncidentDraw.commonTargets(causes), causes, 1);
    }

    private Play play(IncidentDraw draw) {
        return IncidentRun.playOf(library.lab("incidents-all-hard"), draw);
    }
}
