package io.faultline.bench;

import io.faultline.bench.learners.Lesson;
import io.faultline.bench.learners.Observed;
import io.faultline.journeys.FaultlineServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.springframework.util.FileSystemUtils;

/// Measures how much the status panels of many sandboxes delay their commands.
@NullMarked
final class SandboxPanelBench {
    private SandboxPanelBench() {}

    /// The time with panels lies between two without, so that warming favors neither.
    static void run(Options options) throws Exception {
        int pages = Math.clamp(options.number("--pages", 200), 2, 1_000);
        Duration length = Duration.ofSeconds(Math.clamp(options.number("--seconds", 80), 10, 600));
        Duration settling = Duration.ofSeconds(10);
        Path data = Files.createTempDirectory("faultline-learners");
        try (FaultlineServer server = FaultlineServer.with(LearnersBench.SERVER, data);
                Lesson lesson = new Lesson(server, 0)) {
            lesson.useSandboxes();
            lesson.fill(pages);
            lesson.observe(length);
            lesson.showPanels(false);
            lesson.observe(settling);
            Observed before = lesson.observe(length.dividedBy(2));
            lesson.showPanels(true);
            lesson.observe(settling);
            Observed with = lesson.observe(length);
            lesson.showPanels(false);
            lesson.observe(settling);
            Observed without = before.and(lesson.observe(length.dividedBy(2)));

            var table = new Table("panel", "lines", "p50, ms", "p95, ms", "unanswered", "server, cores");
            for (Observed seen : List.of(without, with)) {
                table.row(
                        seen.equals(with) ? "open" : "collapsed",
                        seen.answers().length,
                        seen.answerWithin(0.5),
                        seen.answerWithin(0.95),
                        seen.unanswered(),
                        seen.serverCores());
            }
            table.print();
            Goal.atMost(
                    "p95 of a line, with the panel beside without",
                    with.answerWithin(0.95) / without.answerWithin(0.95),
                    1.2);
        } finally {
            FileSystemUtils.deleteRecursively(data);
        }
    }
}
