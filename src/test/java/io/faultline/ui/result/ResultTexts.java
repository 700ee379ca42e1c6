package io.faultline.ui.result;

import io.faultline.course.AttemptReports;
import io.faultline.course.CourseRoom;
import io.faultline.testing.Screens;
import io.faultline.ui.course.grades.AttemptLabs;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.model.AttemptId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/// Renders result pages without a server.
public final class ResultTexts {

    private ResultTexts() {}

    /// Returns the text of an attempt's result page, as the caller sees it.
    public static String of(CourseRoom room, AttemptId id) {
        Attempt attempt = room.bench.workbench.enter(id);
        attempt.look().join();
        var result = Result.of(attempt, attempt.lab().orElseThrow(), assigned(room, id));
        return Screens.text(new ResultPage(result, () -> {}, Optional.empty(), false));
    }

    /// Returns the text that the page would have if the attempt could no longer be replayed.
    public static String archived(CourseRoom room, AttemptId id) {
        Attempt attempt = room.bench.workbench.enter(id);
        return Screens.text(new ClosedResult(attempt, "Archived.", List.of(), List.of(), assigned(room, id)));
    }

    private static Optional<AssignedResult> assigned(CourseRoom room, AttemptId id) {
        return room.get(AttemptReports.class)
                .find(id)
                .map(report -> new AssignedResult(
                        report,
                        room.get(AttemptLabs.class).of(report.assignment().lab()),
                        new LocalTimes(ZoneOffset.UTC),
                        room.accounts.clock.instant()));
    }
}
