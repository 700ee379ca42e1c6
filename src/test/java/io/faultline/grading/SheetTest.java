package io.faultline.grading;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.blueprint.ScriptLine;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.rehearsal.Play;
import io.faultline.rehearsal.Rehearsal;
import io.faultline.testing.DraftLab;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Every screen asks for the sheet with every view. It is worked out when something has changed it.
class SheetTest {
    private static final String OWNER = "{{vms['SQL01'].owner}}.";

    @TempDir
    private Path folder = Path.of("");

    @Test
    void whatIsRememberedIsWhatWouldBeWorkedOutAnew() {
        Play play = play(DraftLab.asking(folder).with("lab.yaml", OWNER, "{{vms['SQL01'].owner}} after {{now}} s."));
        Rehearsal run = Rehearsal.of(play);
        Grader grader = run.stage().grader().orElseThrow();
        for (String line : List.of(
                "Stop-VM WEB02",
                "Move-ClusterVirtualMachineRole SQL01 HV02",
                "Suspend-ClusterNode HV01 -Drain",
                "Stop-VM DC01 -TurnOff")) {
            run.play(ScriptLine.of(line));
            for (int second = 0; second < 40; second++) {
                run.advanceTo(run.now().plusMicros(1_000_000));
                assertRemembered(play.lab(), grader);
            }
            run.stage().answer("essay", "Because of " + line);
            assertRemembered(play.lab(), grader);
        }
        run.stage().handIn();
        assertRemembered(play.lab(), grader);
    }

    private static void assertRemembered(Lab lab, Grader grader) {
        assertThat(grader.sheet()).isEqualTo(Sheet.of(lab, grader, grader.verdicts()));
    }

    @Test
    void timeAloneIsNoWork() {
        Rehearsal run = Rehearsal.of(play(DraftLab.in(folder)));
        Grader grader = run.stage().grader().orElseThrow();
        Sheet before = grader.sheet();
        run.advanceTo(SimTime.ofSeconds(600));
        assertThat(grader.sheet()).isSameAs(before);
    }

    private static Play play(DraftLab draft) {
        return Play.of(draft.library().lab(DraftLab.ID), 1, Mode.GUIDED);
    }
}
