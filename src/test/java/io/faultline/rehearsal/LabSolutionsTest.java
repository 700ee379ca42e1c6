package io.faultline.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.LabLibrary;
import java.util.LinkedHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// Each solution of each shipped lab earns what it must. `LabLibraryTest` runs the complete lint.
@NullMarked
class LabSolutionsTest {
    private static final LabLibrary LABS = LabLibrary.shipped();

    @TestFactory
    Stream<DynamicTest> correctSolutionsEarnEverythingAndWrongOnesLoseTheirChecks() {
        return LABS.ids().stream()
                .map(id -> dynamicTest(id, () -> {
                    Lab lab = LABS.lab(id);
                    var findings = new Findings(LABS.folder(id));
                    Play play = Play.of(lab, 1, Mode.ASSISTED);
                    var runs = new LinkedHashMap<LabSolution, LabRun>();
                    for (LabSolution solution : LabLint.solutions(LABS.folder(id), lab, findings)) {
                        runs.put(solution, LabRun.of(play, solution, _ -> {}));
                    }

                    new SolutionReview(lab, findings).check(runs);

                    assertThat(findings.all()).isEmpty();
                    assertThat(runs.keySet()).anyMatch(LabSolution::isGolden).anyMatch(LabSolution::isWrong);
                }));
    }
}
