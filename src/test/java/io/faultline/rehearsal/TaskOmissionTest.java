package io.faultline.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.faultline.Sweep;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.LabLibrary;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/// In each shipped lab, a task costs its own points and those of the tasks that are declared to need it.
@NullMarked
@Tag("long")
class TaskOmissionTest {
    private static final LabLibrary LABS = LabLibrary.shipped();

    @TestFactory
    Stream<DynamicTest> leavingOutATaskLosesExactlyItsDeclaredDependents() {
        List<Long> seeds = LongStream.rangeClosed(1, Sweep.of(1, 6)).boxed().toList();
        return Sweep.every(3, LABS.ids()).stream()
                .map(id -> dynamicTest(id, () -> {
                    Lab lab = LABS.lab(id);
                    var findings = new Findings(LABS.folder(id));

                    LabLintDependencies.check(
                            lab, LabSolution.read(LABS.folder(id), "golden.yaml", lab), seeds, true, findings);

                    assertThat(findings.all()).isEmpty();
                }));
    }

    @TestFactory
    Stream<DynamicTest> skippingEveryTaskEarnsNothing() {
        return LABS.ids().stream()
                .map(id -> dynamicTest(id, () -> {
                    Lab lab = LABS.lab(id);
                    LabRun run = LabRun.start(Play.of(lab, 1, Mode.EXAM));

                    for (var step : lab.steps()) {
                        lab.checksOf(step).stream().map(Check::id).forEach(run.grader()::skip);
                        if (lab.checksOf(step).stream().noneMatch(Check::isAcceptance)) {
                            assertThat(run.grader().isDone(step.id()))
                                    .as(step.id())
                                    .isTrue();
                        }
                    }
                    run.stage().handIn();

                    assertThat(run.grader().verdicts())
                            .filteredOn(verdict -> verdict.points() > 0)
                            .isEmpty();
                }));
    }
}
