package io.faultline.workbench;

import io.faultline.grading.Sheet;
import io.faultline.grading.Verdict;
import io.faultline.lab.Lab;
import io.faultline.workbench.live.LiveAttempt;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.Notice;
import io.faultline.workbench.model.Pace;
import io.faultline.workbench.model.Speed;
import java.time.Duration;
import java.util.List;

/// A learner in front of one attempt, with its clock paused.
final class LabSession {
    static final Lab LAB = OutageLab.withKey(250);

    final AttemptId id;
    private final TestBench bench;
    private final Screen screen = new Screen();

    LabSession(TestBench bench, AttemptId id) {
        this.bench = bench;
        this.id = id;
        var _ = attempt().change(Pace::paused);
        attempt().subscribe(true, screen);
        commit();
    }

    LiveAttempt attempt() {
        return bench.attempt(id);
    }

    LabSession run(String... commands) {
        for (String command : commands) {
            var _ = attempt().enter(command);
        }
        return commit();
    }

    LabSession answer(String check, String value) {
        var _ = attempt().answer(check, value);
        return commit();
    }

    LabSession fastForward(int minutes) {
        var _ = attempt().change(pace -> pace.at(Speed.X60).started());
        bench.pass(Duration.ofSeconds(minutes));
        var _ = attempt().change(Pace::paused);
        return commit();
    }

    LabSession step() {
        var _ = attempt().step();
        return commit();
    }

    /// Completes the first step of [OutageLab].
    LabSession moveVm() {
        return run("Move-ClusterGroup SQL01 -Node HV02").fastForward(2);
    }

    LabSession commit() {
        bench.pass(Duration.ofMillis(200));
        return this;
    }

    BenchView view() {
        return screen.last();
    }

    Sheet sheet() {
        return view().sheet().orElseThrow();
    }

    Verdict verdict(String check) {
        return sheet().verdict(check).orElseThrow();
    }

    List<Notice.Kind> notices() {
        return view().notices().stream().map(Notice::kind).toList();
    }

    List<String> journal() {
        return bench.around.lines().lines(id).stream().map(line -> line.text()).toList();
    }
}
